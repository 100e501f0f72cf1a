/**
 * The base class of the commands, {@link org.parasift.cli.command.options.BaseCommand}, and the options that they share.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.command.options;

import org.jspecify.annotations.NullMarked;
