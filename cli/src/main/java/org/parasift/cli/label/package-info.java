/**
 * The labelling page. {@link LabelServer} authenticates requests, {@link LabelApi} handles them, {@link Labelling} holds the
 * articles and {@link LabelFile} saves their labels. {@code SiteTraining} adapts the model in the background.
 * {@link ModelSaving} saves it, and {@code CleaningChanges} finds what it changes. The page consists of the resources
 * {@code label.html}, {@code label.css}, {@code label.js} and {@code panel.js}.
 */
@NullMarked
package org.parasift.cli.label;

import org.jspecify.annotations.NullMarked;
