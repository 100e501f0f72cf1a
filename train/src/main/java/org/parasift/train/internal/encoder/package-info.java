/** Lists the settings to try with a sentence encoder; see {@code EncoderCandidates}. Internal: may change in any release. */
@NullMarked
package org.parasift.train.internal.encoder;

import org.jspecify.annotations.NullMarked;
