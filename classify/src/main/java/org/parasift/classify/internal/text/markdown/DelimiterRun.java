package org.parasift.classify.internal.text.markdown;

/** A run of asterisks or underscores. Its range shrinks as emphasis uses its characters. */
final class DelimiterRun {
    final char marker;
    final int originalLength;
    final boolean canOpen;
    final boolean canClose;

    /** Whether a character other than whitespace and punctuation precedes the run. */
    final boolean afterWord;

    /** Whether such a character follows it. */
    final boolean beforeWord;

    int start;
    int end;

    /** Creates a run between the code points {@code before} and {@code after}. */
    DelimiterRun(char marker, int start, int end, int before, int after) {
        this.marker = marker;
        this.start = start;
        this.end = end;
        originalLength = end - start;
        boolean afterSpace = Characters.isUnicodeWhitespace(before);
        boolean beforeSpace = Characters.isUnicodeWhitespace(after);
        afterWord = !afterSpace && !Characters.isUnicodePunctuation(before);
        beforeWord = !beforeSpace && !Characters.isUnicodePunctuation(after);
        boolean leftFlanking = !beforeSpace && (beforeWord || !afterWord);
        boolean rightFlanking = !afterSpace && (afterWord || !beforeWord);
        // underscores do not work inside a word      snake_case_name
        canOpen = leftFlanking && (marker == '*' || !afterWord);
        canClose = rightFlanking && (marker == '*' || !beforeWord);
    }

    int length() {
        return end - start;
    }

    /** Returns whether this run can open the emphasis that {@code closer} closes, given the rule of three. */
    boolean opens(DelimiterRun closer) {
        boolean excluded = (canClose || closer.canOpen)
                && (originalLength + closer.originalLength) % 3 == 0
                && originalLength % 3 != 0;
        return canOpen && marker == closer.marker && !excluded;
    }

    /** Uses up {@code count} characters of this run and of {@code closer}, and returns the emphasis between them. */
    Inline pairWith(DelimiterRun closer, int count) {
        Inline emphasis =
                new Inline(Inline.Kind.EMPHASIS, end - count, closer.start + count, end, closer.start, "", -1);
        end -= count;
        closer.start += count;
        return emphasis;
    }
}
