/**
 * Learns and looks up site templates. Internal: may change in any release.
 *
 * <p>{@code TemplateKeys} decides which lines are the same, and {@code TemplateIndex} finds the template of a line.
 * {@code TemplateExtent} rejects a match that may include story text. Learning has four steps, of which Spark replaces the second with its own aggregations:
 *
 * <ol>
 *   <li>{@code ArticleLines} hashes the lines of each article.
 *   <li>{@code LineCounter} adds them up to the {@code LineCounts} of each recurring line.
 *   <li>{@code Candidates} collects these, and an {@code Observation} of each in its {@code ExampleArticles}.
 *   <li>{@code TemplateRule} decides each {@code Candidate}.
 * </ol>
 *
 * <p>{@code TemplatePass} applies the templates, and {@code TemplateSection} stores them.
 */
@NullMarked
package org.parasift.classify.internal.parts.template;

import org.jspecify.annotations.NullMarked;
