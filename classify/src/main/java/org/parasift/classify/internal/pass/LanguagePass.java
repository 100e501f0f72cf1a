package org.parasift.classify.internal.pass;

import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.segment.Pass;
import org.parasift.classify.internal.segment.SegmentTable;
import org.parasift.classify.internal.text.LanguageCheck;
import org.parasift.token.Tokens;

/** Records whether an article is in another language than the one that a news model was trained on. */
public final class LanguagePass implements Pass {
    private final PreparedText text;
    private final LanguageCheck check;
    private final Tokens tokens = new Tokens();

    public LanguagePass(PreparedText text, LanguageCheck check) {
        this.text = text;
        this.check = check;
    }

    @Override
    public void run(SegmentTable table) {
        table.setOtherLanguage(check.isUnknown(text.page().chars(), 0, text.length(), tokens));
    }
}
