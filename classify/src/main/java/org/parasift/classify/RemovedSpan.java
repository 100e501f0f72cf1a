package org.parasift.classify;

/**
 * A removed paragraph or segment, together with the line breaks or spaces removed with it.
 *
 * @param verdict the prediction; for a segment, its {@link Verdict#paragraph()} covers only part of the paragraph
 * @param start the offset in the original text, in UTF-16 code units
 * @param end the end offset, exclusive
 * @param text the removed text
 * @param reason a readable phrase, such as {@code repeats earlier text} or {@code phrase: sign up}
 */
public record RemovedSpan(Verdict verdict, int start, int end, String text, String reason) {}
