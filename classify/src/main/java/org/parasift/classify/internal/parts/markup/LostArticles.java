package org.parasift.classify.internal.parts.markup;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Detects a page of many articles that was cleaned as if it had one. Most of its prose is then removed, in many runs
 * of paragraphs with the same markup. Comments and teasers look similar, but are named as such, linked or short.
 */
public final class LostArticles {
    /** Lengths are in bytes of UTF-8, which measure Chinese and English text about alike. */
    private static final int MIN_PARAGRAPH_BYTES = 80;

    private static final int MIN_ARTICLE_BYTES = 250;
    private static final int MIN_ARTICLES = 4;
    private static final double MIN_DATED_FRACTION = 0.8;

    private static final Set<String> PERIPHERAL_TAGS = Set.of("aside", "nav", "footer", "figcaption");
    private static final Pattern PERIPHERAL_NAME =
            Pattern.compile("(?i)[ck]omm?ent|reply|related|teaser|excerpt|cookie|consent|privacy|aside|caption");
    private static final Pattern YEAR = Pattern.compile("(?<!\\d)(?:19|20)\\d\\d(?!\\d)");

    /**
     * The place of a paragraph in the markup.
     *
     * @param path a hash of the block-level tags that enclose it
     * @param container the index of the element that holds it and its neighbours
     * @param peripheral whether it is in a comment, a teaser or the like
     */
    private record Place(int path, int container, boolean peripheral) {}

    /** Paragraphs in one place, with no heading or date between them. It is {@code dated} if a date precedes it. */
    private record Run(Place place, boolean dated, long removedBytes) {}

    private LostArticles() {}

    /** Returns whether removing the blocks with the given indices loses many articles. */
    public static boolean in(PageTree page, IntPredicate removed) {
        int[] prose = page.blocks().stream().mapToInt(LostArticles::proseBytes).toArray();
        long total = IntStream.of(prose).asLongStream().sum();
        long lost = IntStream.range(0, prose.length)
                .filter(removed)
                .mapToLong(i -> prose[i])
                .sum();
        if (2 * lost <= total) {
            return false;
        }
        // An off-topic story is removed whole, and only dates tell articles from its sections.
        Map<Integer, LongSummaryStatistics> byPath = runs(page, prose, removed).stream()
                .filter(run -> run.dated || lost < total)
                .collect(Collectors.groupingBy(run -> run.place.path, Collectors.summarizingLong(Run::removedBytes)));
        double least = total * (lost < total ? 0.5 : MIN_DATED_FRACTION);
        return byPath.values().stream().anyMatch(runs -> runs.getCount() >= MIN_ARTICLES && runs.getSum() > least);
    }

    /** Returns the length of a block, or 0 if it is not prose. */
    private static int proseBytes(PageTree.Block block) {
        // Most blocks are too short even at three bytes per char.
        boolean mayBeProse = block.link() < 0.5 && 3L * block.text().length() >= MIN_PARAGRAPH_BYTES;
        int bytes = mayBeProse ? utf8Length(block.text()) : 0;
        return bytes < MIN_PARAGRAPH_BYTES ? 0 : bytes;
    }

    /** Counts an unpaired surrogate as the one byte that replaces it. */
    private static int utf8Length(String text) {
        int bytes = text.length();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c >= 0x80 && (!Character.isSurrogate(c) || text.codePointAt(i) != c)) {
                bytes += c < 0x800 ? 1 : 2;
            }
        }
        return bytes;
    }

    /** Returns the runs that lose as much text as a short article has. */
    private static List<Run> runs(PageTree page, int[] prose, IntPredicate removed) {
        List<Place> places = places(page.elements());
        List<Run> runs = new ArrayList<>();
        Place place = places.getFirst();
        boolean dated = false;
        long bytes = 0;
        for (int i = 0; i < prose.length; i++) {
            PageTree.Block block = page.blocks().get(i);
            Place next = places.get(block.element());
            boolean date = prose[i] == 0 && YEAR.matcher(block.text()).find();
            if (date || block.bold() == 1 || !next.equals(place)) {
                if (bytes >= MIN_ARTICLE_BYTES) {
                    runs.add(new Run(place, dated, bytes));
                    dated = false;
                }
                place = next;
                bytes = 0;
            }
            dated |= date;
            bytes += removed.test(i) && !place.peripheral ? prose[i] : 0;
        }
        if (bytes >= MIN_ARTICLE_BYTES) {
            runs.add(new Run(place, dated, bytes));
        }
        return runs;
    }

    /** Returns the place of the text in each element. */
    private static List<Place> places(List<PageTree.Element> elements) {
        List<Place> places = new ArrayList<>(List.of(new Place(0, 0, false)));
        for (PageTree.Element element : elements.subList(1, elements.size())) {
            Place outer = places.get(element.parent());
            boolean peripheral = outer.peripheral
                    || PERIPHERAL_TAGS.contains(element.tag())
                    || PERIPHERAL_NAME.matcher(element.names()).find();
            places.add(
                    element.block()
                            ? new Place(31 * outer.path + element.tag().hashCode(), element.parent(), peripheral)
                            : outer);
        }
        return places;
    }
}
