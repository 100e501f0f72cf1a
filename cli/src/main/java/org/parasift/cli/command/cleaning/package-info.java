/**
 * The commands that apply a model to articles: {@code clean}, {@code templates}, {@code classify}, {@code predict},
 * {@code explain} and {@code restore}. Start with {@link org.parasift.cli.command.cleaning.CleanCommand}, then read
 * {@code CleanRun}, {@code RecordCleaner}, {@code StreamSink} and {@code FolderSink}. The commands build on these packages:
 *
 * <ul>
 *   <li>{@code org.parasift.cli.internal.run}: reading the input and distributing it to threads
 *   <li>{@code org.parasift.cli.internal.folder}: output folders and cleaning in place
 *   <li>{@code org.parasift.cli.internal.recovery}: the log and the rejects
 *   <li>{@code org.parasift.cli.internal.client}: the Python client's protocol
 *   <li>{@code org.parasift.cli.internal.explain}: the text that {@code explain} prints
 * </ul>
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.command.cleaning;

import org.jspecify.annotations.NullMarked;
