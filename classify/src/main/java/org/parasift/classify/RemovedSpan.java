package org.parasift.classify;

/**
 * A removed paragraph, together with the line breaks removed with it.
 *
 * @param verdict the prediction for the paragraph
 * @param start the offset in the original text, in UTF-16 code units
 * @param end the end offset, exclusive
 * @param text the removed text
 * @param reason a readable phrase, such as {@code repeats earlier text} or {@code phrase: sign up}
 */
public record RemovedSpan(Verdict verdict, int start, int end, String text, String reason) {}
