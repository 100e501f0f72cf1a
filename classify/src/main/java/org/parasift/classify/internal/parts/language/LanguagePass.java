package org.parasift.classify.internal.parts.language;

import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.UnitTable;

/** Records the language of an article, how much of it is not English, and whether it was decoded with the wrong charset. */
public final class LanguagePass implements Pass {
    /** The garbled fraction at which an article in another language is unreadable. Its accents are enough. */
    private static final double GARBLED = 0.01;

    /** The same for an article that seems to be English, which the text model can read despite garbled names. */
    private static final double GARBLED_ENGLISH = 0.2;

    private final PreparedText text;
    private final Supplier<String> identify;
    private final EnglishCheck check;

    public LanguagePass(PreparedText text, LanguageDetector detector) {
        this.text = text;
        UnaryOperator<String> identifier = detector.identifier(List.of());
        this.identify = () -> identifier.apply(new String(text.page().chars(), 0, text.length()));
        this.check = detector.englishCheck();
    }

    @Override
    public void run(UnitTable table) {
        char[] chars = text.page().chars();
        LanguageMix mix = check.measure(text.page(), text.length());
        if (Mojibake.isGarbled(chars, 0, text.length(), mix.isEnglish() ? GARBLED_ENGLISH : GARBLED)) {
            table.markGarbled();
            table.setOtherLanguage(true);
            table.setTopic(ArticleTopic.NONE);
            return;
        }
        table.setOtherLanguage(mix.isOther());
        table.setOtherLanguageFraction(mix.otherFraction());
        if (mix.isOther()) {
            table.setLanguage(identify);
        } else if (mix.isEnglish()) {
            table.setLanguage(() -> LanguageDetector.ENGLISH);
        }
    }
}
