package org.parasift.io.fuzz;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.TextDecoder;

/** Valid UTF-8 is unchanged; invalid bytes are rejected, or replaced and counted. */
class CharsetFuzzTest {
    @FuzzTest
    void decode(byte[] bytes) {
        TextDecoder lenient = TextDecoder.replacing();
        String replaced = lenient.decodeFile(bytes, Optional.empty());
        if (replaced.indexOf('\0') >= 0) {
            throw new AssertionError("NUL in a text");
        }
        try {
            String text = new TextDecoder(Optional.empty(), false).decodeFile(bytes, Optional.empty());
            if (!text.equals(replaced) || lenient.replaced() > 0) {
                throw new AssertionError("a text, but " + lenient.replaced() + " replaced");
            }
        } catch (MalformedDataException e) {
            if (lenient.replaced() == 0) {
                throw new AssertionError("refused, but nothing replaced", e);
            }
        }
        String utf8 = new String(bytes, StandardCharsets.UTF_8);
        boolean valid = Arrays.equals(utf8.getBytes(StandardCharsets.UTF_8), bytes) && utf8.indexOf('\0') < 0;
        if (valid && !replaced.equals(utf8.startsWith("\uFEFF") ? utf8.substring(1) : utf8)) {
            throw new AssertionError("valid UTF-8 was changed");
        }
    }
}
