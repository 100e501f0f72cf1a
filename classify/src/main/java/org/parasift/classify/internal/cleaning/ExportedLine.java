package org.parasift.classify.internal.cleaning;

import org.parasift.classify.Verdict;

/**
 * The prediction for a headline or field of an exported article, which is not a paragraph of its text.
 *
 * @param text the line
 * @param verdict its prediction. The index continues those of the article's paragraphs. The range is empty, and lies at
 *     the start or the end of the original text.
 * @param rule the rule that decided it, such as {@code phrase: load date} or {@code headline of a press export}
 */
public record ExportedLine(String text, Verdict verdict, String rule) {}
