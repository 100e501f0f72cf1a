package org.parasift.classify.internal.pipeline;

import org.parasift.classify.internal.parts.markup.MarkupScorer;
import org.parasift.text.Article;

/**
 * A web page with the results of a markup model. Immutable.
 *
 * @param article the page's text, with one paragraph per block
 * @param declaredLanguage the language that the page declares, or an empty string
 * @param scorer the scores of the blocks
 */
public record ScoredPage(Article article, String declaredLanguage, MarkupScorer scorer) {}
