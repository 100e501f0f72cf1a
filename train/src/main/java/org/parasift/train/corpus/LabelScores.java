package org.parasift.train.corpus;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.internal.text.SeveralLabels;

/**
 * A label cell that is a dictionary with a score from 0 to 1 for each label.
 *
 * <pre>
 * {"sport": 1.0, "business": 0.0}      JSON, spaCy's cats, a Parquet struct
 * {'sport': True, 'business': False}   Python
 * {sport=1, business=0}                a map of Java or DuckDB; also with : or -&gt;
 * [{"key": "sport", "value": 1.0}]     a Parquet map
 * [('sport', 1.0)]                     the same, as pandas prints it
 * </pre>
 *
 * @param scores the score of each label, in the order written; NaN if it is null
 */
record LabelScores(Map<String, Double> scores) {
    /** The score from which a label applies. */
    static final double THRESHOLD = 0.5;

    /** How far the sum of rounded probabilities may be from 1. */
    private static final double ROUNDING = 0.02;

    private static final String STRING = "u?'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"";
    private static final String ATOM = "(?:" + STRING + "|[\\w.+-]++)";

    /** A literal, which may be in a constructor such as {@code np.float32(1.0)}. */
    private static final String SCALAR = "\\s*+([\\w.]++\\(" + ATOM + "\\)|" + ATOM + ")\\s*+";

    private static final Pattern MEMBER = entry(SCALAR + ":" + SCALAR);
    private static final Pattern BARE_MEMBER = entry("((?:[^,:='\"{}-]++|-(?!>))++)(?::|=>?|->)" + SCALAR);
    private static final Pattern PAIR = entry("[(\\[](?=\\s*+u?['\"])" + SCALAR + "," + SCALAR + "[)\\]]");
    private static final Pattern MAP_ENTRY =
            entry("\\{\\s*+['\"]key['\"]\\s*+:" + SCALAR + ",\\s*+['\"]value['\"]\\s*+:" + SCALAR + "}");

    /** A quoted key and a colon, which no list begins with. */
    private static final Pattern QUOTED_KEY = Pattern.compile("\\{\\s*+(?:[\\w.]++\\()?(?:" + STRING + ")\\)?\\s*+:");

    /** Python's subclasses of dict, and spaCy's annotation around its categories. */
    private static final Pattern WRAPPER = Pattern.compile(
            "(?:OrderedDict|Counter|defaultdict)\\((?:<class '\\w++'>, )?(.*)\\)"
                    + "|\\{\\s*+['\"]cats['\"]\\s*+:\\s*+(\\{[^{}]*+})\\s*+}",
            Pattern.DOTALL);

    private static final Pattern NUMBER = Pattern.compile("[-+]?(?:\\d++\\.?\\d*+|\\.\\d++)(?:e[-+]?\\d++)?");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u\\p{XDigit}{4}|x\\p{XDigit}{2}|.)");

    /** The key and value of an entry, without quotes. */
    private record Entry(String key, String value) {
        /** Returns the value as a number, NaN for a null, or empty if it is neither. */
        Optional<Double> number() {
            String word = value.toLowerCase(Locale.ROOT);
            return switch (word) {
                case "true", "yes", "np.true_" -> Optional.of(1.0);
                case "false", "no", "np.false_" -> Optional.of(0.0);
                case "null", "none", "nan" -> Optional.of(Double.NaN);
                default -> NUMBER.matcher(word).matches() ? Optional.of(Double.valueOf(word)) : Optional.empty();
            };
        }

        boolean hasScore() {
            return number().filter(n -> n.isNaN() || (n >= 0 && n <= 1)).isPresent();
        }
    }

    /**
     * Reads a cell, or returns empty if it is not a dictionary.
     *
     * @throws MalformedDataException if it is a dictionary of something other than scores
     */
    static Optional<LabelScores> parse(String written, long line) {
        if (!written.endsWith("}") && !written.endsWith("]") && !written.endsWith(")") && !written.startsWith("{")) {
            return Optional.empty();
        }
        Matcher wrapper = WRAPPER.matcher(written);
        String cell = wrapper.matches() ? wrapper.group(wrapper.group(1) == null ? 2 : 1) : written;
        if (cell.equals("{}") && wrapper.matches()) {
            return Optional.of(new LabelScores(Map.of()));
        }
        boolean quotedKey = QUOTED_KEY.matcher(cell).lookingAt() && !SeveralLabels.isChoices(cell);
        List<Entry> entries = quotedKey ? entries(cell, "{}", MEMBER) : otherEntries(cell);
        if (entries.isEmpty() && !quotedKey) {
            return Optional.empty();
        }
        Optional<Entry> wrong =
                entries.stream().filter(entry -> !entry.hasScore()).findFirst();
        if (entries.isEmpty() || wrong.isPresent()) {
            String cause = wrong.map(entry -> "the value " + quote(entry.value) + " for " + quote(entry.key))
                    .orElse("a nested or malformed value");
            throw new MalformedDataException(
                    line,
                    "a dictionary of labels with " + cause + ", " + quote(written),
                    "a score from 0 to 1, true or false for each label");
        }
        Map<String, Double> scores = new LinkedHashMap<>();
        entries.forEach(entry -> scores.put(entry.key, entry.number().orElseThrow()));
        return Optional.of(new LabelScores(scores));
    }

    /** Returns the labels that reach the {@link #THRESHOLD}. */
    List<String> positive() {
        return from(THRESHOLD);
    }

    /** Like {@link #positive}, but of probabilities that sum to 1 the highest applies, however low it is. */
    List<String> exclusive() {
        double sum = scores.values().stream().mapToDouble(Double::doubleValue).sum();
        return Math.abs(sum - 1) <= ROUNDING ? from(Collections.max(scores.values())) : positive();
    }

    /** Returns whether any score lies between 0 and 1. */
    boolean isFractional() {
        return scores.values().stream().anyMatch(score -> score > 0 && score < 1);
    }

    /** Returns whether there are labels, and all their scores are null. */
    boolean isUnknown() {
        return !scores.isEmpty() && scores.values().stream().allMatch(score -> score.isNaN());
    }

    private List<String> from(double threshold) {
        return scores.entrySet().stream()
                .filter(entry -> entry.getValue() >= threshold)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the entries of the forms that resemble lists, or none if the cell is a list or a plain label. */
    private static List<Entry> otherEntries(String cell) {
        if (cell.startsWith("[")) {
            List<Entry> pairs = entries(cell, "[]", PAIR);
            List<Entry> entries = pairs.isEmpty() ? entries(cell, "[]", MAP_ENTRY) : pairs;
            return areNumbers(entries) ? entries : List.of();
        }
        List<Entry> entries = entries(cell, "{}", BARE_MEMBER);
        // PostgreSQL writes no spaces outside quotes, and {stars:5,size:2} and {level:1} are its lists.
        boolean list = cell.indexOf(' ') < 0
                && (!entries.stream().allMatch(Entry::hasScore)
                        || entries.stream().map(Entry::key).distinct().count() < entries.size()
                        || (entries.size() == 1 && cell.indexOf(':') >= 0));
        return list ? List.of() : entries;
    }

    private static boolean areNumbers(List<Entry> entries) {
        return entries.stream().allMatch(entry -> entry.number().isPresent());
    }

    /** Returns the entries between two brackets, or none unless they fill the cell. */
    private static List<Entry> entries(String cell, String brackets, Pattern form) {
        if (!cell.startsWith(brackets.substring(0, 1)) || !cell.endsWith(brackets.substring(1))) {
            return List.of();
        }
        String contents = cell.substring(1, cell.length() - 1);
        List<Entry> entries = new ArrayList<>();
        Matcher entry = form.matcher(contents);
        int end = 0;
        while (entry.region(end, contents.length()).lookingAt()) {
            entries.add(new Entry(text(entry.group(1)), text(entry.group(2))));
            end = entry.end();
        }
        return end == contents.length() ? entries : List.of();
    }

    /** Returns a literal without its constructor, quotes and escapes. */
    private static String text(String literal) {
        String atom = literal.replaceFirst("(?s)^(?:np\\.|numpy\\.|Decimal)\\w*+\\((.*)\\)$", "$1");
        boolean quoted = atom.endsWith("'") || atom.endsWith("\"");
        return ParagraphSplitter.trim(
                quoted
                        ? ESCAPE.matcher(atom.substring(atom.startsWith("u") ? 2 : 1, atom.length() - 1))
                                .replaceAll(LabelScores::unescape)
                        : atom);
    }

    private static String unescape(MatchResult escape) {
        String code = escape.group().substring(1);
        int control = "bfnrt".indexOf(code);
        return Matcher.quoteReplacement(
                code.length() > 1
                        ? Character.toString(Integer.parseInt(code.substring(1), 16))
                        : control >= 0 ? "\b\f\n\r\t".substring(control, control + 1) : code);
    }

    /** Compiles the form of an entry, whose groups are its key and value. NumPy separates entries without commas. */
    private static Pattern entry(String form) {
        return Pattern.compile("\\s*+" + form + "\\s*+,?\\s*+");
    }
}
