/**
 * Small programs for the calls of the Python client that no command answers: {@code BuiltInModelWriter}, {@code ManifestEditor}
 * and {@code TextExplainer}.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package org.parasift.cli.internal.client;

import org.jspecify.annotations.NullMarked;
