/**
 * The protocol of the Python client, which sends its calls as JSON records to one {@code clean} process. Start with
 * {@link org.parasift.cli.internal.client.ClientRequest}; {@code ClientBatches} collects the warnings for each batch of articles.
 * {@code BuiltInModelWriter}, {@code ManifestEditor} and {@code TextExplainer} are small programs for the calls that no
 * command answers.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.internal.client;

import org.jspecify.annotations.NullMarked;
