/** The hand-set numbers that a model stores for its passes. {@code PassSetting} lists them, and {@code PassSettings} holds their values. */
@NullMarked
package org.parasift.classify.internal.settings;

import org.jspecify.annotations.NullMarked;
