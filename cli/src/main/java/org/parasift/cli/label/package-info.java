/**
 * Serves the labelling page. {@link LabelServer} authenticates requests, and passes them to
 * {@link org.parasift.train.internal.labelling.LabelApi}. The page consists of the resources {@code label.html}, {@code label.css},
 * {@code label.js} and {@code panel.js}.
 */
@NullMarked
package org.parasift.cli.label;

import org.jspecify.annotations.NullMarked;
