/**
 * Fine-tunes a news model on labelled articles. Start with {@link org.parasift.train.internal.finetune.FineTuner}, which serves
 * {@code train}, {@code adapt} and the labelling page. {@code TuningSteps} has its steps: {@code CorrectionFit} learns the paragraph labels, {@code UnrelatedFit}
 * those that remain, and {@code TopicCorrectionFit} the topic; all use {@code LogisticRegression}, a wrapper around Tribuo's LibLinear trainer.
 * {@code TopicLabels} says which articles are relevant, and {@code TopicFit} whether the filter is corrected or turned off.
 * For {@code TableTuner}, {@code TableArticles} arranges single texts as articles, and {@code SingleTextFit} learns to score such texts with the linear SVM, from {@code SingleTexts} and their {@code SingleTextColumns}.
 */
@NullMarked
package org.parasift.train.internal.finetune;

import org.jspecify.annotations.NullMarked;
