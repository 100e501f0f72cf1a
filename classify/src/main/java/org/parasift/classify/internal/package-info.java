/**
 * Implements the API in layers, each of which uses only those after it. Internal: may change in any release.
 *
 * <ol>
 *   <li>{@code cleaning} turns predictions into a cleaned text.
 *   <li>{@code classifier} runs a model on an article or a text.
 *   <li>{@code model} has the kinds of model, which assemble their passes, and reads and writes them.
 *   <li>{@code legacy} has the parts and passes of the tree models of old releases.
 *   <li>{@code pipeline} runs the passes of a prediction in order, and makes the decisions.
 *   <li>{@code parts} has the parts of a model, such as the network, each with its weights and passes.
 *   <li>{@code unit} has the table that the passes read and write.
 *   <li>{@code score} computes and explains the scores of units.
 *   <li>{@code format} encodes the sections of a model file.
 *   <li>{@code math}, {@code text} and {@code file} are tools that know no model.
 * </ol>
 *
 * <p>To follow a prediction, start at {@code pipeline.Passes}. Each layer names its entry point and a reading order.
 */
@NullMarked
package org.parasift.classify.internal;

import org.jspecify.annotations.NullMarked;
