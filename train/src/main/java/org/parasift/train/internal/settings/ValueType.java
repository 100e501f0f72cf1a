package org.parasift.train.internal.settings;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.parasift.classify.internal.parts.network.NetworkSection;

/**
 * The values that a setting accepts. The last word of a key selects its type, so a new setting needs no declaration in
 * code.
 *
 * @param expected describes the valid values, for messages
 * @param normalizer returns the canonical spelling of a valid value, so that {@code 0.50} and {@code .5} are the same
 */
record ValueType(String expected, Function<String, Optional<String>> normalizer) {

    static ValueType of(String key) {
        return switch (key) {
            case "network.epochs" -> wholeNumberFrom(1);
            case "network.table-size" -> multiple(1, 1 << 22);
            case "network.embedding-size" -> multiple(16, 128);
            case "network.vector-size" -> multiple(32, 192);
            case "network.state-size" -> multiple(2, NetworkSection.MAX_WIDTH);
            case "network.depth" -> multiple(1, NetworkSection.MAX_DEPTH);
            default -> ofLastWord(key);
        };
    }

    private static ValueType multiple(int step, int max) {
        String kind = step == 1 ? "a whole number" : "a multiple of " + step;
        ValueType range = wholeNumber(kind + ", from " + step + " to " + max, step, max);
        return new ValueType(
                range.expected,
                value -> range.normalizer.apply(value).filter(number -> Long.parseLong(number) % step == 0));
    }

    private static ValueType ofLastWord(String key) {
        String lastWord = key.substring(Math.max(key.lastIndexOf('.'), key.lastIndexOf('-')) + 1);
        return switch (lastWord) {
            case "seed" -> wholeNumber("a whole number", Long.MIN_VALUE, Long.MAX_VALUE);
            case "folds" -> wholeNumberFrom(2);
            case "rounds", "depth", "size", "interval" -> wholeNumberFrom(1);
            case "articles", "paragraphs", "sentences", "lines", "characters" -> wholeNumberFrom(1);
            case "count", "epochs" -> wholeNumberFrom(0);
            case "weight", "lambda", "scale", "bonus", "penalty" -> number("a number, 0 or more", x -> x >= 0);
            case "rate", "factor", "cost", "exponent", "idf" -> number("a number above 0", x -> x > 0);
            case "probability", "fraction", "threshold" -> number("a number from 0 to 1", x -> x >= 0 && x <= 1);
            case "subsample" -> number("a number above 0, up to 1", x -> x > 0 && x <= 1);
            case "recall" -> number("a number above 0 and below 1", x -> x > 0 && x < 1);
            case "offset", "margin" -> number("a number", x -> true);
            case "retrain" ->
                new ValueType("true or false", value -> Optional.of(value).filter(Set.of("true", "false")::contains));
            case "languages" -> list("two-letter language codes", code -> code.matches("[a-z]{2}"));
            default -> throw new IllegalArgumentException("the last word of the setting " + key + " names no type");
        };
    }

    /** Splits a comma-separated list. */
    static List<String> items(String value) {
        if (value.isEmpty()) {
            return List.of();
        }
        return Stream.of(value.split(",", -1)).map(String::strip).toList();
    }

    private static ValueType wholeNumberFrom(int min) {
        return wholeNumber("a whole number, " + min + " or more", min, Integer.MAX_VALUE);
    }

    private static ValueType wholeNumber(String expected, long min, long max) {
        return new ValueType(expected, value -> {
            try {
                return Optional.of(Long.parseLong(value))
                        .filter(number -> number >= min && number <= max)
                        .map(String::valueOf);
            } catch (NumberFormatException e) {
                return Optional.empty();
            }
        });
    }

    private static ValueType number(String expected, DoublePredicate valid) {
        return new ValueType(expected, value -> {
            try {
                // Unlike Double.parseDouble, BigDecimal rejects NaN and suffixes such as 1f.
                return Optional.of(new BigDecimal(value).doubleValue())
                        .filter(number -> Float.isFinite(number.floatValue()) && valid.test(number))
                        .map(number ->
                                BigDecimal.valueOf(number).stripTrailingZeros().toPlainString());
            } catch (NumberFormatException e) {
                return Optional.empty();
            }
        });
    }

    private static ValueType list(String choices, Predicate<String> valid) {
        return new ValueType("a comma-separated list of " + choices, value -> {
            List<String> items = items(value).stream().distinct().sorted().toList();
            return Optional.of(String.join(", ", items))
                    .filter(list -> items.stream().allMatch(valid));
        });
    }
}
