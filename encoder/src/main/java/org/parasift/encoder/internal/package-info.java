/**
 * Runs pretrained sentence encoders with ONNX Runtime and Hugging Face's tokenizers. Internal: may change in any release.
 *
 * <p>Start with {@code OnnxEncoders}, the service that the other modules load. {@code EncoderFolder} finds and hashes the files,
 * including the {@code WeightFiles} of the graph. {@code EncoderSettings} and {@code TransformerConfig} read their configuration.
 * {@code OnnxEncoder} encodes texts with {@code NativeTokenizer} and {@code Pooling}.
 * {@code NativeLibraries} loads the native code.
 */
@NullMarked
package org.parasift.encoder.internal;

import org.jspecify.annotations.NullMarked;
