package org.parasift.classify.internal.parts.language;

/** The amounts of English and of other languages in a text, in {@linkplain Letters letters}. Reusable. */
public final class LanguageMix {
    int english;
    int other;

    /** Names, menus and other text that gives no evidence. */
    int unclear;

    LanguageMix() {}

    void clear() {
        english = 0;
        other = 0;
        unclear = 0;
    }

    /** Returns the fraction of the text that is not English. Unclear text counts as English, with half the weight. */
    public double otherFraction() {
        return other == 0 ? 0 : other / (other + english + unclear / 2.0);
    }

    /** Returns whether most of the text is in another language; false if it is too short to tell. */
    public boolean isOther() {
        return otherFraction() > 0.5;
    }

    /** Returns whether there is evidence that the text is English. */
    public boolean isEnglish() {
        return english > other;
    }
}
