/**
 * Trains models from labelled data. Start with {@link org.parasift.train.Training}, which returns a {@link
 * org.parasift.train.TrainingResult}.
 *
 * <p>{@code internal.run.Route} selects the method, and {@code Routes} runs it:
 *
 * <ul>
 *   <li>{@link org.parasift.train.TrainRun} trains from scratch. {@code Candidates} lists the settings, {@link
 *       org.parasift.train.Choice} selects among them, and {@code LinearTraining} cross-validates, calibrates and fits.
 *   <li>{@link org.parasift.train.FineTuneRun} fine-tunes on articles ({@code train.finetune}), and {@code TableRun} on
 *       single texts.
 *   <li>{@link org.parasift.train.MultiLabelRun} trains with several labels per text.
 *   <li>{@link org.parasift.train.TribuoRun} trains a model that stays in Tribuo's format.
 * </ul>
 */
@NullMarked
package org.parasift.train;

import org.jspecify.annotations.NullMarked;
