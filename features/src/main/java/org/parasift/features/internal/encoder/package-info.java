/**
 * Connects a model to a pretrained sentence encoder, which the optional module {@code parasift-encoder} runs. Internal: may
 * change in any release.
 *
 * <p>Start with {@code SentenceEncoder}. A model file stores its {@code EncoderReference}, and {@code EncoderSearch} finds the
 * folder again. {@code EncoderModule} loads the implementation of {@code EncoderRuntime}.
 */
@NullMarked
package org.parasift.features.internal.encoder;

import org.jspecify.annotations.NullMarked;
