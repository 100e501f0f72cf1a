/**
 * Reads and generates the training data that only the built-in model uses. Internal: may change in any release.
 *
 * <p>Start with {@code Stage}, which lists the cached steps of training; {@code StageCodecs} stores their results. The
 * other classes supply the rows of three stages:
 *
 * <ul>
 *   <li>Data: {@code WebPages} labels the lines of web pages.
 *   <li>Second stage: {@code ContextTable} holds the rows, including those of {@code SyntheticLayouts},
 *       {@code SyntheticPages} and {@code SyntheticDamage}. The last applies {@code StoryDefects}, {@code StoryPassages}
 *       and {@code AddedBoilerplate} to a {@code DraftArticle}.
 *   <li>Other languages: {@code OtherLanguageData} reads the texts, {@code SyntheticScrapes} generates more, and
 *       {@code WordingTraining} fits a score for their wording.
 * </ul>
 *
 * <p>This package does not use {@code org.parasift.train.news}, whose {@code BuiltInStages} runs the stages.
 */
@NullMarked
package org.parasift.train.news.internal.builtin;

import org.jspecify.annotations.NullMarked;
