package org.parasift.classify;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.classify.PhraseRules.Phrase;
import org.parasift.classify.internal.text.ExportFields;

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

    /** Returns the lines that keep phrases match. A kept line of the headline brings those that have no phrase. */
    KeptLines keptBy(PhraseRules rules) {
        if (rules.keep.isEmpty()) {
            return KeptLines.NONE;
        }
        boolean keepsHeadline = headline.stream().anyMatch(line -> isKept(line, rules, false));
        Predicate<String> kept = line -> isKept(line, rules, keepsHeadline && headline.contains(line));
        return new KeptLines(
                ruled.above().stream().filter(kept).toList(),
                ruled.below().stream().filter(kept).toList());
    }

    private static boolean isKept(String line, PhraseRules rules, boolean byDefault) {
        Phrase phrase = rules.winners(List.of(line)).get(0);
        return phrase == null ? byDefault : phrase.keep();
    }

    /** The lines that phrases add before and after the cleaned text. */
    record KeptLines(List<String> above, List<String> below) {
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

        private static String paragraphs(List<String> lines) {
            return lines.stream().map(line -> line + "\n").collect(Collectors.joining("\n"));
        }
    }
}
