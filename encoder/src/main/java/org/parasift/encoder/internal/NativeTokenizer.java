package org.parasift.encoder.internal;

import ai.djl.huggingface.tokenizers.jni.TokenizersLibrary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Tokenizes with Hugging Face's library, through DJL's JNI binding. Thread-safe.
 *
 * <p>DJL's own {@code HuggingFaceTokenizer} sends telemetry and may download native code, unless settings of the whole JVM
 * forbid it. It is therefore not used, and the POM excludes the jar that has that code. The binding can also fetch a
 * tokenizer by name, with {@code createTokenizer}, which must never be called.
 */
final class NativeTokenizer {
    private static final TokenizersLibrary LIBRARY = TokenizersLibrary.LIB;

    /** The library reads a whole text before it truncates, at some 100 bytes per char. So a text is first cut to this length per token. */
    private static final int MAX_CHARS_PER_TOKEN = 64;

    private final Path file;
    private final long handle;
    private final long maxChars;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Tokens(long[] ids, long[] types, boolean isTruncated) {}

    NativeTokenizer(Path file, int maxTokens) {
        this.file = file;
        this.maxChars = (long) MAX_CHARS_PER_TOKEN * maxTokens;
        try {
            handle = LIBRARY.createTokenizerFromString(Files.readString(file));
        } catch (IOException | RuntimeException e) {
            throw Failures.damaged(file, String.valueOf(e.getMessage()), e);
        }
        LIBRARY.disablePadding(handle);
        LIBRARY.setTruncation(handle, maxTokens, "LONGEST_FIRST", 0);
    }

    Tokens tokenize(String text) {
        String start = text.substring(0, (int) Math.min(text.length(), maxChars));
        // The library cannot decode an unpaired surrogate.
        String valid = new String(start.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
        long encoding;
        try {
            encoding = LIBRARY.encode(handle, valid, true);
        } catch (RuntimeException e) {
            throw Failures.damaged(file, String.valueOf(e.getMessage()), e);
        }
        try {
            boolean isTruncated = start.length() < text.length() || LIBRARY.getOverflowCount(encoding) > 0;
            return new Tokens(LIBRARY.getTokenIds(encoding), LIBRARY.getTypeIds(encoding), isTruncated);
        } finally {
            LIBRARY.deleteEncoding(encoding);
        }
    }
}
