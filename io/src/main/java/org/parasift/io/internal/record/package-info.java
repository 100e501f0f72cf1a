/**
 * The records of tables and JSON. Internal: may change in any release.
 *
 * <p>Every {@code DataReader} returns {@code DataRecord}s. Each has the chosen fields, and a {@code SourceRecord} with
 * all others. A {@code RowExcerpt} or {@code JsonExcerpt} is the record's part of its file, which writers copy with
 * edits. {@code ArticleFields} decides whether records are paragraphs, and {@code ArticleRows} groups them.
 */
@NullMarked
package org.parasift.io.internal.record;

import org.jspecify.annotations.NullMarked;
