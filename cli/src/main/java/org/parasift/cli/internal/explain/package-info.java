/**
 * The text that {@code explain} prints. {@code LabelExplanations} formats its scores with a {@code ContributionList}.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.internal.explain;

import org.jspecify.annotations.NullMarked;
