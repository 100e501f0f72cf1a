/**
 * Handles plain text, Markdown and HTML by rule, without a model. Internal: may change in any release.
 *
 * <p>The subpackages are independent tools. Start with the one that you need:
 *
 * <ul>
 *   <li>{@code lines.Layout} finds the paragraphs of an article, and the form of each line.
 *   <li>{@code units.UnitLayout} relates the units that a model scores to these lines.
 *   <li>{@code markdown.Markdown} reads Markdown, and {@code html.HtmlStrings} recognizes HTML.
 *   <li>{@code cut.ParagraphCuts} removes the dropped text.
 *   <li>{@code site.ArticleSite} names the site of an article.
 *   <li>{@code duplicate.DuplicateIndex} finds near-duplicates.
 *   <li>{@code export.ExportFields} holds what the readers of press exports share with the cleaner.
 * </ul>
 *
 * <p>This package has their smallest helpers. {@code Punctuation}, {@code SentenceEnds}, {@code JoinedWords}, {@code Entities}
 * and {@code StyledLetters} read characters, {@code GuardedPattern} and {@code Copies} search, and {@code Resources} loads word
 * lists.
 */
@NullMarked
package org.parasift.classify.internal.text;

import org.jspecify.annotations.NullMarked;
