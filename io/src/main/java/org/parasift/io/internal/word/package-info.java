/**
 * Reads the paragraphs of Word and RTF files. Internal: may change in any release.
 *
 * <p>Start with {@code WordFile}. It hands the document to {@code WordBody} or {@code RtfFile}, which both collect their
 * paragraphs in {@code WordText}.
 */
@NullMarked
package org.parasift.io.internal.word;

import org.jspecify.annotations.NullMarked;
