/**
 * Scores pitches and paragraphs on another topic. Internal to Parasift, and may change in any release.
 *
 * <p>Start with {@link org.parasift.classify.internal.parts.unrelated.UnrelatedModel}. Its {@code ContentWeights} score what the
 * {@code ParagraphWords} say. {@code StoryInputs} compares a paragraph with its article, and a {@code Regression} turns the
 * resulting {@code Inputs} into the log-odds of spam. The {@code WordingModel} does the same for English
 * {@code WordPairs}, with {@code StoryPitches} in place of {@code StoryInputs}. The {@code OffTopicModel}
 * reads both the words and the pairs of a paragraph without an article. {@code TaughtSpam} finds the spam rows of a user's
 * tables by their {@code RowHashes}.
 *
 * <p>{@code UnrelatedPass} applies the model to an article, through an {@code UnrelatedScorer}. {@code Readings} describes its
 * suspects to the safeguards. {@code SingleParagraphPass} and {@code OffTopicPass} apply it to a paragraph without an article.
 */
@NullMarked
package org.parasift.classify.internal.parts.unrelated;

import org.jspecify.annotations.NullMarked;
