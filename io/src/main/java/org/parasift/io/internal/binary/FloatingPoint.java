package org.parasift.io.internal.binary;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.FloatNode;
import java.math.BigDecimal;

/** Converts a floating-point number to the shortest decimal that identifies it, such as {@code 2.3} or {@code 20240117}. */
public final class FloatingPoint {
    /** Numbers outside this range keep their exponent, which would otherwise become a long run of zeros. */
    private static final double MIN_PLAIN = 1e-20;

    private static final double MAX_PLAIN = 1e21;

    private FloatingPoint() {}

    public static JsonNode of(double value) {
        return isPlain(value) ? decimal(String.valueOf(value)) : DoubleNode.valueOf(value);
    }

    public static JsonNode of(float value) {
        return isPlain(value) ? decimal(String.valueOf(value)) : FloatNode.valueOf(value);
    }

    private static boolean isPlain(double value) {
        return value == 0 || (Math.abs(value) >= MIN_PLAIN && Math.abs(value) < MAX_PLAIN);
    }

    private static JsonNode decimal(String digits) {
        return DecimalNode.valueOf(new BigDecimal(digits).stripTrailingZeros());
    }
}
