/**
 * What {@code Training} shares with the command line: the {@code TrainingOptions}, the {@code Route} that they select,
 * and the {@code RunDetails} with the {@code Outcome}, which {@code TrainingOutput} writes. Internal: may change in any release.
 */
@NullMarked
package org.parasift.train.internal.run;

import org.jspecify.annotations.NullMarked;
