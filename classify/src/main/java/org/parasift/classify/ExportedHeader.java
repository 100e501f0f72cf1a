package org.parasift.classify;

import java.util.List;
import java.util.Optional;
import org.parasift.classify.PhraseRules.Phrase;

/**
 * What an export has about an article besides its text. Only phrase rules read it.
 *
 * @param title the headline in one line
 * @param headline the lines of the headline
 * @param fields the other lines, such as the source and the index fields
 */
record ExportedHeader(String title, List<String> headline, String fields) {
    static final ExportedHeader NONE = new ExportedHeader("", List.of(), "");

    ExportedHeader {
        headline = List.copyOf(headline);
    }

    static ExportedHeader of(WebPage page) {
        return new ExportedHeader(
                page.metadata().title(), page.tree().titles(), page.tree().description());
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
                .filter(line -> phraseIn(line, rules).map(Phrase::keep).orElse(keptByDefault))
                .toList();
        return Optional.of(kept.size() == headline.size() ? title : String.join(" ", kept));
    }

    private static Optional<Phrase> phraseIn(String line, PhraseRules rules) {
        return Optional.ofNullable(rules.winners(List.of(line)).get(0));
    }
}
