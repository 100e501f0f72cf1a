package org.parasift.classify;

import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.score.ScoredParagraph;
import org.parasift.classify.internal.text.LanguageCheck;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.text.LineForm;
import org.parasift.text.Paragraph;
import org.parasift.token.Tokens;

/** Withdraws the prediction for a paragraph in another language than the rest of its article, such as a quotation. */
final class LanguageRescorer implements Rescorer {
    /** Shorter paragraphs may be names or menus. */
    private static final int MIN_LENGTH = 60;

    private final LanguageCheck language;
    private final Tokens tokens = new Tokens();

    private final boolean overridesTopic;
    private @Nullable Layout measured;
    private boolean largelyForeign;

    /** Unless {@code overridesTopic}, a quotation is dropped along with its off-topic article. */
    LanguageRescorer(LanguageCheck language, boolean overridesTopic) {
        this.overridesTopic = overridesTopic;
        this.language = language;
    }

    @Override
    public @Nullable ParagraphPredictor rescore(ParagraphPredictor whole, ParagraphResult result) {
        ScoredParagraph paragraph = whole.paragraph();
        if (!overridesTopic && whole.isOffTopic() && !isLargelyForeign(paragraph)) {
            return null;
        }
        // The letters of a line of links may be those of URLs.
        if (paragraph.end() - paragraph.start() >= MIN_LENGTH
                && paragraph.form() != LineForm.LINKS
                && language.isUnknown(paragraph.page.chars(), paragraph.start(), paragraph.end(), tokens)) {
            result.setUnknownLanguage();
        }
        return null;
    }

    /** Tests whether a third of the prose is in another language, in which case the English topic score is unreliable. */
    @SuppressWarnings("ReferenceEquality") // a cache check
    private boolean isLargelyForeign(ScoredParagraph text) {
        if (text.prepared != null && text.prepared != measured) {
            long prose = 0;
            long foreign = 0;
            for (Paragraph line : text.prepared.article().paragraphs()) {
                if (line.length() >= MIN_LENGTH) {
                    prose += line.length();
                    foreign +=
                            language.isUnknown(text.page.chars(), line.start(), line.end(), tokens) ? line.length() : 0;
                }
            }
            measured = text.prepared;
            largelyForeign = 3 * foreign >= prose;
        }
        return text.prepared == null || largelyForeign;
    }
}
