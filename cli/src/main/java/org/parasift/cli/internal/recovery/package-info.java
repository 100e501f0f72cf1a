/**
 * The log and the rejects of {@code clean}, from which removed text can be recovered. Start with
 * {@link org.parasift.cli.internal.recovery.RecoveryFiles}, which completes both before an input is replaced. {@code InPlaceLog} names and
 * checks the log of such a run. {@code Rejects} writes one file, or a {@code RejectsFolder}.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.internal.recovery;

import org.jspecify.annotations.NullMarked;
