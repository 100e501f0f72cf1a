/**
 * Reads the records of JSON and JSON Lines. Internal: may change in any release.
 *
 * <p>Start with {@code JsonReader}. {@code JsonSequence} steps through the objects of a stream, and {@code JsonNesting}
 * finds the articles inside a wrapper.
 */
@NullMarked
package org.parasift.io.internal.objects;

import org.jspecify.annotations.NullMarked;
