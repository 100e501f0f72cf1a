/**
 * What all benchmark commands share: {@link BaseCommand} prints messages and checks options, and {@link Reports} writes
 * the results.
 */
@NullMarked
package org.parasift.bench.command;

import org.jspecify.annotations.NullMarked;
