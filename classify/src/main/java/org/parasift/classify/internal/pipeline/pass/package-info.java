/**
 * Contains the passes of a prediction, one per class. Internal: may change in any release.
 *
 * <p>They run in this order:
 *
 * <ol>
 *   <li>{@code UnitLayoutPass}; for a general text classifier, {@code LinePass}
 *   <li>{@code LanguagePass}
 *   <li>{@code NetworkPass}
 *   <li>{@code TopicPass}
 *   <li>{@code PredictionPass}
 *   <li>the rescoring passes: {@code CaptionPass}, {@code OwnHeadlinePass}, {@code SingleParagraphPass},
 *       {@code UnrelatedPass}, {@code ForeignParagraphPass}, {@code ErrorPagePass}, {@code RepeatPass}, {@code EndingPass} and
 *       {@code SingleTextPass}
 *   <li>{@code DecisionPass} and {@code ShortItemPass}
 *   <li>{@code TemplatePass}
 *   <li>{@code LineResultPass}
 * </ol>
 */
@NullMarked
package org.parasift.classify.internal.pipeline.pass;

import org.jspecify.annotations.NullMarked;
