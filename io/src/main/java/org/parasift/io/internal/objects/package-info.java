/**
 * Reads the records of JSON and JSON Lines. Internal: may change in any release.
 *
 * <p>Start with {@code JsonReader}. {@code JsonSequence} steps through the objects of a stream, with a {@code JsonCursor}
 * for the text between them. {@code JsonWrappers} decides which objects are wrappers, and {@code JsonNesting} finds the articles
 * inside one. {@code ObjectRecords} turns the other objects into records, whose parts of the file come from {@code JsonExcerpts}.
 */
@NullMarked
package org.parasift.io.internal.objects;

import org.jspecify.annotations.NullMarked;
