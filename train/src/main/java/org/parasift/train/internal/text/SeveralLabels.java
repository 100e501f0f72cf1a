package org.parasift.train.internal.text;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.text.ParagraphSplitter;

/**
 * Detects and splits cells that hold several labels. Lists such as {@code ['a', 'b']} always do. A cell with a separator does only if
 * the other labels say so, because {@code Sci/Tech}, {@code food, drink} and {@code FOOD#PRICE} are single labels.
 */
public final class SeveralLabels {
    private static final String QUOTED = "u?'([^']*+)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"";

    /** The group of {@link #QUOTED} that matches a string in double quotes. */
    private static final int DOUBLE_QUOTED = 2;

    /** The group of {@link #ELEMENT} that matches a word without quotes. */
    private static final int UNQUOTED = 4;

    private static final Set<String> EMPTY_LISTS = Set.of("()", "set()", "c()", "character(0)");
    private static final Set<String> NULLS = Set.of("None", "nan", "NaN", "null", "NULL");
    private static final Pattern NESTED = Pattern.compile("\\[\\s*+(?:[\\[{]|\\(\\s*+['\"0-9])");
    private static final Pattern FLAG = Pattern.compile("(?i)[01](?:\\.0*+)?|true|false");
    private static final String FAST_TEXT_PREFIX = "__label__";

    /** Brackets around something that is neither quoted nor a number. */
    private static final Pattern BARE = Pattern.compile("(?s)[\\[{]\\s*+(?!u?'|\"|-?[0-9][0-9.]*+[\\s,\\]}]).*");

    private static final String CHOICES = "\\{\\s*+['\"]choices['\"]\\s*+:\\s*+\\[(.*)]\\s*+}";
    private static final Pattern CHOICE_LIST = Pattern.compile(CHOICES, Pattern.DOTALL);

    /** Lists as Label Studio, Python, NumPy, JSON, PostgreSQL and R write them. */
    private static final Pattern LIST =
            Pattern.compile(CHOICES + "|\\[(.*)]|\\{(.*)}|c?\\((\\s*+['\"].*)\\)", Pattern.DOTALL);

    private static final Pattern ELEMENT = Pattern.compile(QUOTED + "|(-?[0-9][0-9.]*+)(?=[\\s,]|$)|([^\\s,][^,]*+)");
    private static final Pattern FAST_TEXT = Pattern.compile("__label__\\S.*__label__\\S");

    private static final Pattern STRONG = Pattern.compile("[;|#\\t\\r\\n]");
    private static final Pattern COMMON = Pattern.compile("[;|,]");
    private static final Pattern WEAK = Pattern.compile("[/+&]");

    /** Loaded only if a label has an escape. */
    private static final class Json {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }

    private SeveralLabels() {}

    /** Returns the label of a list with one element, an empty string for an empty list, and any other cell unchanged. */
    public static String unwrap(String cell) {
        return elements(cell)
                .filter(labels -> labels.size() < 2)
                .map(labels -> String.join("", labels))
                .orElse(cell);
    }

    /** Returns a test for whether a label combines several, judging by all distinct labels. */
    public static Predicate<String> among(Iterable<String> all) {
        Set<String> whole = new HashSet<>();
        Map<String, Integer> labelsWith = new HashMap<>();
        for (String label : all) {
            whole.add(label.toLowerCase(Locale.ROOT));
            parts(COMMON, label).forEach(part -> labelsWith.merge(part, 1, Integer::sum));
        }
        return label -> {
            Set<String> strong = parts(STRONG, label);
            Set<String> common = parts(COMMON, label);
            Set<String> weak = parts(WEAK, label);
            return elements(label).filter(list -> list.size() > 1).isPresent()
                    || FAST_TEXT.matcher(label).lookingAt()
                    || (strong.size() > 1 && strong.stream().anyMatch(whole::contains))
                    || (common.size() > 1 && common.stream().allMatch(part -> labelsWith.getOrDefault(part, 0) > 1))
                    || (weak.size() > 1 && whole.containsAll(weak));
        };
    }

    /**
     * Returns the distinct labels of a cell in multi-label data. A list gives its elements as they are, and any other
     * cell is split at the separator.
     */
    public static Set<String> split(String cell, String separator) {
        Stream<String> labels = labelsOf(cell, separator);
        return labels.map(ParagraphSplitter::trim)
                .filter(label -> !label.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Stream<String> labelsOf(String cell, String separator) {
        if (EMPTY_LISTS.contains(cell)) {
            return Stream.empty();
        }
        Optional<String> contents = listContents(cell);
        if (contents.isEmpty()) {
            return separated(cell, separator);
        }
        List<String> labels = new ArrayList<>();
        for (Matcher element = ELEMENT.matcher(contents.get()); element.find(); ) {
            if (element.group(UNQUOTED) == null) {
                labels.add(unescape(element));
            } else {
                separated(element.group(), separator)
                        .filter(label -> !NULLS.contains(label.strip()))
                        .forEach(labels::add);
            }
        }
        return labels.stream();
    }

    /** Returns whether a cell is a list of objects, lists or tuples, whose elements are not labels. */
    public static boolean isNested(String cell) {
        return cell.startsWith("[") && NESTED.matcher(cell).lookingAt();
    }

    /** Returns the number of flags in a cell such as {@code [0, 1, 1]}, or 0 for any other cell. */
    public static int countFlags(String cell) {
        List<String> values = listContents(cell).stream()
                .flatMap(contents -> Stream.of(contents.strip().split("[\\s,]++", -1)))
                .toList();
        return values.stream().allMatch(value -> FLAG.matcher(value).matches()) ? values.size() : 0;
    }

    private static Stream<String> separated(String cell, String separator) {
        String delimiter = cell.startsWith(FAST_TEXT_PREFIX) ? FAST_TEXT_PREFIX : separator;
        return Stream.of(cell.split(Pattern.quote(delimiter), -1));
    }

    /** Returns whether a cell is written as a list. */
    public static boolean isList(String cell) {
        return listContents(cell).isPresent();
    }

    /** Returns whether a cell is Label Studio's object around a list of labels. */
    public static boolean isChoices(String cell) {
        return CHOICE_LIST.matcher(cell).matches();
    }

    /** Returns the distinct elements of a list. One bare word in brackets, such as {@code [deleted]}, is not a list. */
    private static Optional<Set<String>> elements(String cell) {
        return list(cell)
                .filter(elements -> elements.size() != 1 || !BARE.matcher(cell).matches());
    }

    private static Optional<Set<String>> list(String cell) {
        return sequence(cell).map(LinkedHashSet::new);
    }

    /** Returns the elements of a list in order, with their repetitions. */
    public static Optional<List<String>> sequence(String cell) {
        return listContents(cell).map(contents -> {
            List<String> elements = new ArrayList<>();
            for (Matcher element = ELEMENT.matcher(contents); element.find(); ) {
                elements.add(unescape(element).strip());
            }
            return elements;
        });
    }

    /** Returns the text between the brackets of a list. */
    private static Optional<String> listContents(String cell) {
        Matcher list = cell.isEmpty() || "]})".indexOf(cell.charAt(cell.length() - 1)) < 0 ? null : LIST.matcher(cell);
        return list != null && list.matches() ? Optional.of(matched(list)) : Optional.empty();
    }

    /** Returns the text of an element, and decodes the escapes of JSON in one that has double quotes. */
    private static String unescape(Matcher element) {
        if (element.group(DOUBLE_QUOTED) == null || !element.group().contains("\\")) {
            return matched(element);
        }
        try {
            return Json.MAPPER.readValue(element.group(), String.class);
        } catch (JsonProcessingException e) {
            return matched(element); // the backslash is not an escape of JSON, so it is part of the label
        }
    }

    /** Returns the group of the alternative that matched. */
    private static String matched(Matcher alternatives) {
        int group = 1;
        while (alternatives.group(group) == null) {
            group++;
        }
        return alternatives.group(group);
    }

    private static Set<String> parts(Pattern separator, String label) {
        Set<String> parts = new HashSet<>();
        for (String part : separator.split(label.toLowerCase(Locale.ROOT), -1)) {
            parts.add(part.strip());
        }
        parts.remove("");
        return parts;
    }
}
