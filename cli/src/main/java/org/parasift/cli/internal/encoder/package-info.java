/** Reports the work of a sentence encoder; see {@code EncoderMessages}. Internal: may change in any release. */
@NullMarked
package org.parasift.cli.internal.encoder;

import org.jspecify.annotations.NullMarked;
