/**
 * Contains the passes of a prediction, one per class. Internal: may change in any release.
 *
 * <p>They run in this order:
 *
 * <ol>
 *   <li>{@code UnitLayoutPass}; for other models, {@code LayoutPass} or {@code LinePass}
 *   <li>{@code LanguagePass}
 *   <li>{@code ScoringPass}; for a network, {@code NetworkPass}
 *   <li>{@code PiecePass}
 *   <li>{@code TopicPass}
 *   <li>{@code PredictionPass}
 *   <li>the rescoring passes: {@code ForeignParagraphPass}, {@code ErrorPagePass}, {@code StorySentencePass},
 *       {@code LongParagraphPass}, {@code EnglishParagraphPass} and {@code RepeatPass}
 *   <li>{@code DecisionPass}
 *   <li>{@code TemplatePass}
 *   <li>{@code LineResultPass}
 * </ol>
 */
@NullMarked
package org.parasift.classify.internal.pass;

import org.jspecify.annotations.NullMarked;
