package org.parasift.io.internal.write;

import java.math.BigDecimal;
import java.math.MathContext;

/** Formats numbers in output records. */
public final class Decimals {
    private Decimals() {}

    /** Formats a probability with six decimals. Avoids {@code String.format}, since it runs for every paragraph. */
    public static String probability(double value) {
        long millionths = Math.round(value * 1_000_000);
        String digits = Long.toString(1_000_000 + millionths % 1_000_000);
        return millionths / 1_000_000 + "." + digits.substring(1);
    }

    /** Formats a number with 15 significant digits. Unlike {@code Double.toString}, this is the same on every JDK. */
    static String precise(double value) {
        return new BigDecimal(value, new MathContext(15)).stripTrailingZeros().toString();
    }
}
