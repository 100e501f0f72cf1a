/**
 * Trains models from labelled data. {@link org.parasift.train.TrainRun} trains a linear model from scratch: it reads and splits
 * the data ({@code train.corpus}), cross-validates ({@code LinearTraining}, {@code train.eval}), fits on all rows
 * ({@code train.fit}) and writes the model with its manifest ({@code TrainingOutput}). {@link org.parasift.train.FineTuneRun} compares that model with a
 * fine-tuned one ({@code train.finetune}). {@link org.parasift.train.Choice} selects among trainers and recipes, and
 * {@code CalibrationChoice} among calibration methods.
 *
 * <p>{@link org.parasift.train.SingleLabelRun} trains a text classifier with the default settings. {@link
 * org.parasift.train.MultiLabelRun} trains one with several labels per text: {@code MultiLabelValidation} cross-validates
 * it, and {@code MultiLabelCalibration} selects its thresholds.
 */
@NullMarked
package org.parasift.train;

import org.jspecify.annotations.NullMarked;
