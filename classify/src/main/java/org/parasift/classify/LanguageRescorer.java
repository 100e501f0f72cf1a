package org.parasift.classify;

import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.LanguageCheck;
import org.parasift.classify.internal.text.LineForm;
import org.parasift.token.Tokens;

/** Withdraws the prediction for a paragraph in another language than the rest of its article, such as a quotation. */
final class LanguageRescorer implements Rescorer {
    /** Shorter paragraphs may be names or menus. */
    private static final int MIN_LENGTH = 60;

    private final LanguageCheck language;
    private final Tokens tokens = new Tokens();

    LanguageRescorer(LanguageCheck language) {
        this.language = language;
    }

    @Override
    public FixedRule rule() {
        return FixedRule.FOREIGN_PARAGRAPH;
    }

    @Override
    public @Nullable ParagraphPredictor rescore(ParagraphPredictor whole, ParagraphResult result) {
        ScoredParagraph paragraph = whole.paragraph();
        // The letters of a line of links may be those of URLs.
        if (paragraph.end() - paragraph.start() >= MIN_LENGTH
                && paragraph.form() != LineForm.LINKS
                && language.isUnknown(paragraph.page.chars(), paragraph.start(), paragraph.end(), tokens)) {
            result.setUnknownLanguage();
        }
        return null;
    }
}
