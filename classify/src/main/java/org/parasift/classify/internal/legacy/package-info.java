/**
 * Predicts with tree models, as the built-in models of releases up to 0.5.0 do. A network uses only {@code
 * ScoringPass}, and only if its file has trees for other languages. Internal: may change in any release.
 *
 * <p>Start with {@code model.NewsTreeEngine}, which lists the passes of each {@code Generation}. {@code ScoringPass}
 * scores English text with a {@code TreeScorer}, whose two stages {@code ContextScorer} runs, and other text with a
 * {@code LanguageNeutralScorer}. {@code PiecePass} corrects the scores of the segments of a line, here called pieces.
 * {@code StorySentencePass}, {@code LongParagraphPass} and {@code EnglishParagraphPass} revise the predictions. Older models
 * also need these:
 *
 * <ul>
 *   <li>Format versions 1 and 2: {@code LegacyLayout} finds the units of an article, and {@code TreeTopicPass} takes the
 *       topic from an output of the paragraph trees. In version 2, {@code LineFormWeights} adjusts the scores.
 *   <li>Format version 5: whole lines are classified first. {@code SegmentAnalyzer} then divides those that are kept,
 *       with {@code LineDivider} and {@code PieceDecisions}, and classifies their pieces as a second article.
 *   <li>Releases up to 0.3.0: {@code StrictStorySentences} serves a second stage without {@code VoiceColumns}.
 * </ul>
 *
 * <p>Tree models have all the rules for text in {@code FixedRule}. One without the section {@code LGID} identifies 50 languages by
 * rules. It protects mixed and wrongly decoded text, but does not remove English lines from articles in other languages.
 *
 * <p>These steps adjust a score before the topic and fine-tuning do. They use sections of the model file, which
 * docs/internals/model-format.md describes:
 *
 * <ol>
 *   <li>In a text of two or more paragraphs, {@code CTXT} replaces the scores for boilerplate and for text from unrelated
 *       articles.
 *   <li>With {@code LINE} and no {@code site-memory} in the recipe, a stored line adds 2.1 to the boilerplate score. Its key
 *       starts from {@code key("line:")}, with one step per token hash, or {@code key("0")} for a number. Per-site keys are
 *       {@code step(line, key("site:" + name))}, with the name in lower case or empty.
 *   <li>Models with {@code CTXT} score Markdown without its syntax. Unless its trees have the {@code LayoutColumns}, they add
 *       the fixed weights in {@code LineForm}, except in hard-wrapped text.
 * </ol>
 *
 * <p>A stored fine-tuning corrects the higher of the two scores, and shifts the other by the same amount. It can change the
 * decisions of the topic filter.
 *
 * <p>The design has these reasons:
 *
 * <ul>
 *   <li>Boilerplate and unrelated text have separate ensembles. A shared one is less accurate.
 *   <li>Unrelated text is detected in runs of up to four paragraphs, by the rare words, names and meaning they share
 *       with the rest of the article. {@code RunSmoothing} uses a run's minimum score, because the mean loses story
 *       text.
 *   <li>A second stage sees the scores of all paragraphs. About 80% of a whole page is boilerplate, but only 10% to 35%
 *       of an extracted article, and the first stage cannot tell which it has.
 *   <li>Article analyses run through one megamorphic call in {@code Page}. The JIT otherwise compiles each of them again
 *       into every caller.
 *   <li>Stacked inputs are out-of-fold. Word scores and the lexicon used in training have not seen the row's site or
 *       article; otherwise the trees would trust them too much.
 * </ul>
 *
 * <p>Stored models depend on their exact behaviour, so do not change it. Only the engines and the file reader use this package.
 */
@NullMarked
package org.parasift.classify.internal.legacy;

import org.jspecify.annotations.NullMarked;
