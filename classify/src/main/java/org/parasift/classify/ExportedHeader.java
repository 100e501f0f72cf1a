package org.parasift.classify;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.PhraseRules.Phrase;
import org.parasift.classify.internal.text.export.ExportFields;

/**
 * What an export has about an article besides its text. Only phrase rules read it.
 *
 * @param title the headline in one line
 * @param headline the lines of the headline
 * @param fields the other lines, such as the source and the index fields
 * @param ruled the lines and labels to which keep and drop phrases apply
 */
record ExportedHeader(String title, List<String> headline, String fields, ExportFields ruled) {
    static final ExportedHeader NONE = new ExportedHeader("", List.of(), "", ExportFields.NONE);

    ExportedHeader {
        headline = List.copyOf(headline);
    }

    static ExportedHeader of(WebPage page) {
        return new ExportedHeader(
                page.metadata().title(),
                page.tree().titles(),
                page.tree().description(),
                ExportFields.decode(page.tree().body()));
    }

    /**
     * Returns the title without the lines that are dropped, or empty if there is no headline.
     *
     * @param keptByDefault whether a line without a phrase stays
     */
    Optional<String> titleAfter(PhraseRules rules, boolean keptByDefault) {
        if (headline.isEmpty()) {
            return Optional.empty();
        }
        List<String> kept = headline.stream()
                .filter(line -> isKept(line, rules, keptByDefault))
                .toList();
        return Optional.of(kept.size() == headline.size() ? title : String.join(" ", kept));
    }

    /** Returns the lines that keep phrases match, with the rest of a headline that one of them belongs to. */
    KeptLines keptBy(PhraseRules rules) {
        return rules.keep.isEmpty()
                ? KeptLines.NONE
                : new KeptLines(
                        List.copyOf(kept(ruled.above(), rules).values()),
                        List.copyOf(kept(ruled.below(), rules).values()));
    }

    /**
     * Extends a keep phrase from one line of the headline to the others, so that the headline stays whole.
     *
     * @param lines lines of the export, which may include the headline
     * @return the keep phrase by line index, for the headline lines that match no phrase themselves
     */
    Map<Integer, Phrase> keeperOfHeadline(List<String> lines, PhraseRules rules) {
        List<Integer> indices = indicesOfHeadline(lines);
        for (int index : indices) {
            Phrase phrase = phraseIn(lines.get(index), rules);
            if (phrase != null && phrase.keep()) {
                return indices.stream()
                        .filter(own -> phraseIn(lines.get(own), rules) == null)
                        .collect(Collectors.toMap(own -> own, own -> phrase));
            }
        }
        return Map.of();
    }

    /** Returns the kept lines above the text, and among them the other lines of the headline, in the order of the export. */
    List<RuledLine> headlineAndKeptAbove(PhraseRules rules) {
        SortedMap<Integer, RuledLine> lines = kept(ruled.above(), rules);
        List<Integer> indices = indicesOfHeadline(ruled.above());
        for (int i = 0; i < headline.size(); i++) {
            int index = indices.isEmpty() ? ruled.above().size() + i : indices.get(i);
            String line = headline.get(i);
            lines.putIfAbsent(index, new RuledLine(line, Optional.ofNullable(phraseIn(line, rules))));
        }
        return List.copyOf(lines.values());
    }

    /** Finds the headline. A label such as {@code HEADLINE:} may precede its first line. */
    private List<Integer> indicesOfHeadline(List<String> lines) {
        int count = headline.size();
        // A single line could also be the end of a field, as "Ukraine" is of "Voice of Ukraine".
        int first = count == 1 ? lines.indexOf(headline.get(0)) : -1;
        for (int i = 0; count > 0 && first < 0 && i + count <= lines.size(); i++) {
            if (lines.get(i).endsWith(headline.get(0))
                    && lines.subList(i + 1, i + count).equals(headline.subList(1, count))) {
                first = i;
            }
        }
        return first < 0
                ? List.of()
                : IntStream.range(first, first + count).boxed().toList();
    }

    /** Returns the kept lines by their index. */
    private SortedMap<Integer, RuledLine> kept(List<String> lines, PhraseRules rules) {
        Map<Integer, Phrase> keeper = keeperOfHeadline(lines, rules);
        SortedMap<Integer, RuledLine> kept = new TreeMap<>();
        for (int i = 0; i < lines.size(); i++) {
            Phrase phrase = keeper.containsKey(i) ? keeper.get(i) : phraseIn(lines.get(i), rules);
            if (phrase != null && phrase.keep()) {
                kept.put(i, new RuledLine(lines.get(i), Optional.of(phrase)));
            }
        }
        return kept;
    }

    private static boolean isKept(String line, PhraseRules rules, boolean byDefault) {
        Phrase phrase = phraseIn(line, rules);
        return phrase == null ? byDefault : phrase.keep();
    }

    private static @Nullable Phrase phraseIn(String line, PhraseRules rules) {
        return rules.winners(List.of(line)).get(0);
    }

    /** A line that the text lacks, and the phrase that decides it. */
    record RuledLine(String text, Optional<Phrase> phrase) {}

    /** The lines that phrases add before and after the cleaned text. */
    record KeptLines(List<RuledLine> above, List<RuledLine> below) {
        static final KeptLines NONE = new KeptLines(List.of(), List.of());

        boolean isEmpty() {
            return above.isEmpty() && below.isEmpty();
        }

        /** Returns a text between these lines, each of which is a paragraph. */
        String around(String text) {
            if (isEmpty()) {
                return text;
            }
            return Stream.of(paragraphs(above), text, paragraphs(below))
                    .filter(part -> !part.isEmpty())
                    .map(part -> part.endsWith("\n") ? part : part + "\n")
                    .collect(Collectors.joining("\n"));
        }

        private static String paragraphs(List<RuledLine> lines) {
            return lines.stream().map(line -> line.text + "\n").collect(Collectors.joining("\n"));
        }
    }
}
