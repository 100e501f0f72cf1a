/**
 * Turns files into text, and reports their faults. Internal: may change in any release.
 *
 * <p>Read {@code Decompression}, {@code EncodedInput}, {@code ByteWindow} and {@code TextDecoder}, in the order in which
 * bytes pass them. A fault is a {@code MalformedDataException}, and {@code Notices} collects the warnings. Output goes
 * through {@code CompressedOutput} and {@code AtomicFile}.
 */
@NullMarked
package org.parasift.io.internal.stream;

import org.jspecify.annotations.NullMarked;
