package org.parasift.classify.internal.pass;

import org.parasift.classify.internal.language.LanguageDetector;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.SegmentTable;
import org.parasift.token.Tokens;

/** Records whether an article is in another language than the one that a news model was trained on. */
public final class LanguagePass implements Pass {
    private final PreparedText text;
    private final LanguageDetector check;
    private final Tokens tokens = new Tokens();

    public LanguagePass(PreparedText text, LanguageDetector check) {
        this.text = text;
        this.check = check;
    }

    @Override
    public void run(SegmentTable table) {
        char[] chars = text.page().chars();
        boolean other = check.isOtherLanguage(chars, 0, text.length(), tokens);
        table.setOtherLanguage(other);
        table.setLanguage(other ? check.identify(new String(chars, 0, text.length())) : LanguageDetector.ENGLISH);
    }
}
