/**
 * The labelling page. {@link LabelServer} authenticates requests, {@link LabelApi} handles them, {@link Labelling} holds the
 * articles and {@link LabelFile} saves their labels. {@code SiteTraining} adapts the model in the background. The page consists
 * of the resources {@code label.html}, {@code label.css} and {@code label.js}.
 */
@NullMarked
package org.parasift.cli.label;

import org.jspecify.annotations.NullMarked;
