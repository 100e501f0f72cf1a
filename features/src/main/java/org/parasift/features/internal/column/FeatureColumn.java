package org.parasift.features.internal.column;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.parasift.token.Token;
import org.parasift.token.Tokenizer;

/**
 * A column of the user's table whose cells become features. Immutable.
 *
 * <pre>
 * categories  Sport        column:desk=sport 1
 * text        Late goal    column:title:late 0.71, column:title:goal 0.71
 * numbers     15           column:price=15 1, column:price 0.25, column:price~10 0.5, column:price~20 0.5
 * any kind    (blank)      column:desk is missing 1
 * </pre>
 *
 * <p>A number is placed between two knots, here 10 and 20 of 10, 20 and 90. Its rank lets a linear model learn a trend, and the
 * knots a curve, whatever the unit and the outliers. Its exact value counts only if it recurs, as codes do.
 *
 * @param name the name in the header
 * @param knots for numbers, two or more ascending quantiles of the training values; otherwise empty
 */
public record FeatureColumn(String name, Kind kind, List<Double> knots) {
    /** Starts the name of each feature. */
    public static final String PREFIX = "column:";

    private static final int MAX_KNOTS = 9;

    /** A column in which fewer rows have a value that three rows share is text, if its cells have several words. */
    private static final double MIN_RECURRING = 0.8;

    /** What the cells hold. */
    public enum Kind {
        CATEGORIES,
        TEXT,
        NUMBERS,
        /** Numbers in which {@code 1,200} is 1.2. */
        COMMA_NUMBERS;

        public boolean isNumeric() {
            return this == NUMBERS || this == COMMA_NUMBERS;
        }
    }

    /** Throws {@link IllegalArgumentException} if the name is blank, or the knots do not suit the kind. */
    public FeatureColumn {
        List<Double> copy = List.copyOf(knots);
        boolean ascend = IntStream.range(1, copy.size()).allMatch(i -> copy.get(i - 1) < copy.get(i))
                && copy.stream().allMatch(Double::isFinite);
        if (name.isBlank() || !ascend || (kind.isNumeric() ? copy.size() < 2 : !copy.isEmpty())) {
            throw new IllegalArgumentException("column '" + name + "' with the knots " + copy
                    + " (expected a name and, only for numbers, two or more ascending knots)");
        }
        knots = copy;
    }

    /** Learns the kind of a column from its cells in the training rows. Their labels play no part. */
    public static FeatureColumn learn(String name, List<String> cells) {
        List<String> values =
                cells.stream().map(Cells::normalize).filter(v -> !v.isEmpty()).toList();
        boolean decimalComma = values.stream().anyMatch(Cells::provesDecimalComma);
        double[] numbers = values.stream()
                .flatMapToDouble(value -> Cells.number(value, decimalComma).stream())
                .toArray();
        double[] distinct = DoubleStream.of(numbers).distinct().sorted().toArray();
        if (2 * numbers.length > values.size() && distinct.length > 2) {
            return new FeatureColumn(name, decimalComma ? Kind.COMMA_NUMBERS : Kind.NUMBERS, knots(distinct));
        }
        return new FeatureColumn(name, isText(values) ? Kind.TEXT : Kind.CATEGORIES, List.of());
    }

    private static List<Double> knots(double[] distinct) {
        int count = Math.min(MAX_KNOTS, distinct.length);
        return IntStream.range(0, count)
                .mapToObj(i -> distinct[(int) ((i + 0.5) * distinct.length / count)])
                .toList();
    }

    private static boolean isText(List<String> values) {
        Map<String, Long> counts =
                values.stream().collect(Collectors.groupingBy(value -> value, Collectors.counting()));
        long recurring = counts.values().stream()
                .filter(count -> count >= 3)
                .mapToLong(Long::longValue)
                .sum();
        return recurring < MIN_RECURRING * values.size()
                && values.stream().anyMatch(value -> words(value).size() > 1);
    }

    private static List<String> words(String value) {
        return Tokenizer.standard().tokenize(value).stream()
                .map(Token::text)
                .distinct()
                .toList();
    }

    /** Finds the cell of a column among a record's fields. Case and punctuation count only if a name matches exactly. */
    public static Optional<String> find(String name, Map<String, String> fields) {
        String exact = fields.get(name);
        if (exact != null) {
            return Optional.of(exact);
        }
        String plain = Cells.plainName(name);
        List<String> alike = fields.keySet().stream()
                .filter(other -> !plain.isEmpty() && Cells.plainName(other).equals(plain))
                .toList();
        return alike.size() == 1 ? Optional.ofNullable(fields.get(alike.getFirst())) : Optional.empty();
    }

    /** Passes on the name and the value of each feature of a cell. No value is negative. */
    public void features(String cell, ObjDoubleConsumer<String> into) {
        String value = Cells.normalize(cell);
        String stem = PREFIX + name;
        if (value.isEmpty()) {
            into.accept(stem + " is missing", 1);
        } else if (kind == Kind.TEXT) {
            List<String> words = words(value);
            words.forEach(word -> into.accept(stem + ":" + word, 1 / Math.sqrt(words.size())));
        } else {
            boolean decimalComma = kind == Kind.COMMA_NUMBERS;
            into.accept(stem + "=" + Cells.category(value, decimalComma), 1);
            OptionalDouble number = kind.isNumeric() ? Cells.number(value, decimalComma) : OptionalDouble.empty();
            number.ifPresent(own -> position(own, stem, into));
        }
    }

    private void position(double number, String stem, ObjDoubleConsumer<String> into) {
        int found = Collections.binarySearch(knots, number);
        int below = Math.clamp(found >= 0 ? found : -found - 2, 0, knots.size() - 2);
        double fraction = Math.clamp((number - knots.get(below)) / (knots.get(below + 1) - knots.get(below)), 0, 1);
        if (below + fraction > 0) {
            into.accept(stem, (below + fraction) / (knots.size() - 1));
        }
        if (fraction < 1) {
            into.accept(stem + "~" + shown(knots.get(below)), 1 - fraction);
        }
        if (fraction > 0) {
            into.accept(stem + "~" + shown(knots.get(below + 1)), fraction);
        }
    }

    /** Writes a knot so that it is parsed to the same number. */
    public static String shown(double knot) {
        return BigDecimal.valueOf(knot).stripTrailingZeros().toPlainString();
    }
}
