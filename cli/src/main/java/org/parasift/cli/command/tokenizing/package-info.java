/**
 * The command {@code tokenize}. Start with {@link org.parasift.cli.command.tokenizing.TokenizeCommand}; {@code TokenRecords} formats
 * each record, by passing its {@code ParagraphTokens} through a {@code TokenFormat} into an {@code OutputBuffer}.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.command.tokenizing;

import org.jspecify.annotations.NullMarked;
