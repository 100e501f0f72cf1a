/**
 * Implements the API in layers, each of which uses only those after it. Internal: may change in any release.
 *
 * <ol>
 *   <li>{@code cleaning} turns predictions into a cleaned text.
 *   <li>{@code classifier} runs a model on an article or a text.
 *   <li>{@code model.file} reads and writes whole models.
 *   <li>{@code legacy} has the tree models of old releases. Only the file reader names it.
 *   <li>{@code model} has the other kinds of model.
 *   <li>{@code pipeline} has the passes of a prediction, and their safeguards.
 *   <li>{@code parts} has the learned parts of a model, such as the network.
 *   <li>{@code format} encodes the sections of a model file.
 *   <li>{@code math}, {@code text} and {@code file} are tools that know no model.
 * </ol>
 *
 * <p>To follow a prediction, start at {@code pipeline.Passes}. Each layer names its entry point and a reading order.
 */
@NullMarked
package org.parasift.classify.internal;

import org.jspecify.annotations.NullMarked;
