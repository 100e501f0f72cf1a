/**
 * The options that the command line and the Spark job share: {@link ModelOption} selects the model, and {@link ReadingOptions} the
 * format and columns. {@link OptionValues} converts the values of any option. Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.common.options;

import org.jspecify.annotations.NullMarked;
