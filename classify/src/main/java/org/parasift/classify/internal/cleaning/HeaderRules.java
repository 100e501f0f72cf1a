package org.parasift.classify.internal.cleaning;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.classifier.ExportedHeader;
import org.parasift.classify.internal.cleaning.PhraseRules.Phrase;

/**
 * Applies phrase rules to what an export has about an article besides its text.
 *
 * <p>Keep and drop phrases apply to a headline that is written above the text, and never change the field {@code title}.
 * The removal log does not list a dropped headline.
 */
record HeaderRules(ExportedHeader header, PhraseRules rules) {
    /**
     * Returns the title without the lines that are dropped, or empty if there is no headline.
     *
     * @param keptByDefault whether a line without a phrase stays
     */
    Optional<String> title(boolean keptByDefault) {
        List<String> headline = header.headline();
        if (headline.isEmpty()) {
            return Optional.empty();
        }
        List<String> kept =
                headline.stream().filter(line -> isKept(line, keptByDefault)).toList();
        return Optional.of(kept.size() == headline.size() ? header.title() : String.join(" ", kept));
    }

    /** Returns the lines that keep phrases match, with the rest of a headline that one of them belongs to. */
    KeptLines keptLines() {
        return rules.keep.isEmpty()
                ? KeptLines.NONE
                : new KeptLines(
                        List.copyOf(kept(header.ruled().above()).values()),
                        List.copyOf(kept(header.ruled().below()).values()));
    }

    /**
     * Extends a keep phrase from one line of the headline to the others, so that the headline stays whole.
     *
     * @param lines lines of the export, which may include the headline
     * @return the keep phrase by line index, for the headline lines that match no phrase themselves
     */
    Map<Integer, Phrase> keeperOfHeadline(List<String> lines) {
        List<Integer> indices = indicesOfHeadline(lines);
        for (int index : indices) {
            Phrase phrase = phraseIn(lines.get(index));
            if (phrase != null && phrase.keep()) {
                return indices.stream()
                        .filter(own -> phraseIn(lines.get(own)) == null)
                        .collect(Collectors.toMap(own -> own, own -> phrase));
            }
        }
        return Map.of();
    }

    /** Returns the kept lines above the text, and among them the other lines of the headline, in the order of the export. */
    List<RuledLine> headlineAndKeptAbove() {
        List<String> headline = header.headline();
        SortedMap<Integer, RuledLine> lines = kept(header.ruled().above());
        List<Integer> indices = indicesOfHeadline(header.ruled().above());
        for (int i = 0; i < headline.size(); i++) {
            int index = indices.isEmpty() ? header.ruled().above().size() + i : indices.get(i);
            String line = headline.get(i);
            lines.putIfAbsent(index, new RuledLine(line, Optional.ofNullable(phraseIn(line))));
        }
        return List.copyOf(lines.values());
    }

    /** Finds the headline. A label such as {@code HEADLINE:} may precede its first line. */
    private List<Integer> indicesOfHeadline(List<String> lines) {
        List<String> headline = header.headline();
        int count = headline.size();
        // A single line could also be the end of a field, as "Ukraine" is of "Voice of Ukraine".
        int first = count == 1 ? lines.indexOf(headline.getFirst()) : -1;
        for (int i = 0; count > 0 && first < 0 && i + count <= lines.size(); i++) {
            if (lines.get(i).endsWith(headline.getFirst())
                    && lines.subList(i + 1, i + count).equals(headline.subList(1, count))) {
                first = i;
            }
        }
        return first < 0
                ? List.of()
                : IntStream.range(first, first + count).boxed().toList();
    }

    /** Returns the kept lines by their index. */
    private SortedMap<Integer, RuledLine> kept(List<String> lines) {
        Map<Integer, Phrase> keeper = keeperOfHeadline(lines);
        SortedMap<Integer, RuledLine> kept = new TreeMap<>();
        for (int i = 0; i < lines.size(); i++) {
            Phrase phrase = keeper.containsKey(i) ? keeper.get(i) : phraseIn(lines.get(i));
            if (phrase != null && phrase.keep()) {
                kept.put(i, new RuledLine(lines.get(i), Optional.of(phrase)));
            }
        }
        return kept;
    }

    private boolean isKept(String line, boolean byDefault) {
        Phrase phrase = phraseIn(line);
        return phrase == null ? byDefault : phrase.keep();
    }

    private @Nullable Phrase phraseIn(String line) {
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
