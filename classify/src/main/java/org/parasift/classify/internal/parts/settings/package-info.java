/**
 * The settings that a model stores. {@code PassSetting} lists the hand-set numbers of its passes, {@code PassSettings} holds
 * their values, and {@code DropLabelRequirement} says whether it may clean.
 */
@NullMarked
package org.parasift.classify.internal.parts.settings;

import org.jspecify.annotations.NullMarked;
