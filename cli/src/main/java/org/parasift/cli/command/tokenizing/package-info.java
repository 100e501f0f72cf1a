/**
 * The command {@code tokenize}. Start with {@link org.parasift.cli.command.tokenizing.TokenizeCommand}; {@code TokenRecords} formats
 * its output.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.command.tokenizing;

import org.jspecify.annotations.NullMarked;
