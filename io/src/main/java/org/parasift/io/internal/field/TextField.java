package org.parasift.io.internal.field;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import org.parasift.io.internal.json.NestedFields;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Chooses the field that holds a record's text if the user names none: the nearest field with the name of a text that
 * is not empty. JSON, tables and Parquet share this rule. Immutable.
 *
 * <p>A field is nearer the fewer objects enclose it, so what a crawler adds about a page never displaces the page. An
 * object with the name of a text does not count, and one named {@code metadata} counts twice. Among equally near fields,
 * the names of {@link Field#TEXT} come first, then the only name that ends like one, then those of page formats.
 *
 * <pre>
 * {"markdown": "A", "changeTracking": {"diff": {"text": "…"}}}      A
 * {"html": "", "markdown": {"raw_markdown": "A"}}                   A
 * </pre>
 */
public final class TextField {
    /** Fields that hold the value of their enclosing object, as written by WordPress, Drupal and XML converters. */
    public static final Set<String> VALUES =
            Set.of("rendered", "value", "#text", "_text", "$t", "__cdata", "$", "blocks", "sections");

    /** The formats in which crawlers deliver a page, the most complete first. */
    private static final List<String> FORMATS = List.of(
            "markdown", "rawmarkdown", "pagecontent", "markdownwithcitations", "fitmarkdown", "rawhtml", "cleanedhtml");

    private static final String MESSAGE = "message";

    /** A guessed field that is shorter than this, such as {@code alt_text}, yields to a longer page format. */
    private static final int SHORT_GUESS = 200;

    private static final Pattern EMPTY = Pattern.compile("\\s*+(?:NA|NaN|nan|None|null|NULL|\\\\N)?\\s*+");
    private static final Pattern SERIALIZED = Pattern.compile("\\s*+(?:\\[\\s*+[\\[\\]{\"']|\\{)");

    private enum Kind {
        KNOWN,
        GUESSED,
        FORMAT
    }

    private record Candidate(int index, String name, int distance, Kind kind, int depth, int rank) {}

    private static final Comparator<Candidate> ORDER = Comparator.comparingInt(Candidate::distance)
            .thenComparing(Candidate::kind)
            .thenComparingInt(Candidate::depth)
            .thenComparingInt(Candidate::rank);

    private final List<List<String>> paths;

    /** The first choice, followed by the fields that replace it where it is empty. */
    private final List<Candidate> candidates;

    /**
     * Ranks the fields of a record, each given as the names that lead to it.
     *
     * @throws MalformedDataException if two fields have an equal claim
     */
    TextField(List<List<String>> paths) {
        this.paths = paths;
        List<Candidate> ranked = rank();
        if (ranked.size() > 1 && ORDER.compare(ranked.get(0), ranked.get(1)) == 0) {
            throw Field.TEXT.ambiguous(shown(ranked.get(0).index), shown(ranked.get(1).index));
        }
        this.candidates = ranked.stream()
                .filter(other -> other.index == ranked.get(0).index || mayReplace(other, ranked.get(0)))
                .toList();
    }

    /** Ranks the columns of a table. A flattened record names them by their paths, as in {@code data.markdown}. */
    static TextField ofColumns(List<String> names) {
        return new TextField(names.stream()
                .map(name -> isName(name) ? List.of(name) : List.of(name.split("\\.", -1)))
                .toList());
    }

    private List<Candidate> rank() {
        List<Candidate> ranked = new ArrayList<>();
        List<Candidate> guesses = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            List<String> path = paths.get(i);
            String written = telling(path);
            String name = Field.plain(written);
            if (isKnown(name) && !isPlace(path)) {
                int rank = written.equals(Field.TEXT.usual())
                        ? -2
                        : Field.TEXT.others().indexOf(name);
                ranked.add(new Candidate(i, name, distance(path), Kind.KNOWN, path.size(), rank));
            } else if (FORMATS.contains(name)) {
                ranked.add(new Candidate(i, name, distance(path), Kind.FORMAT, 0, FORMATS.indexOf(name)));
            } else if (endsLikeText(name)) {
                guesses.add(new Candidate(i, name, distance(path), Kind.GUESSED, 0, 0));
            }
        }
        ranked.sort(ORDER);
        // A guess competes only with a page format that is just as near.
        if (!ranked.isEmpty()) {
            guesses.removeIf(guess -> guess.distance != ranked.getFirst().distance);
        }
        boolean isOnlyGuess = guesses.size() == 1
                && ranked.stream().noneMatch(other -> other.kind == Kind.FORMAT && endsLikeText(other.name));
        ranked.addAll(isOnlyGuess ? guesses : List.of());
        ranked.sort(ORDER);
        return ranked;
    }

    private static boolean endsLikeText(String name) {
        return name.endsWith("text") || name.endsWith("body") || name.endsWith("content");
    }

    /** Returns the last meaningful name on a path, such as {@code content} in {@code content.rendered}. */
    static String telling(List<String> path) {
        int last = path.size() - 1;
        return path.get(last > 0 && VALUES.contains(path.get(last)) ? last - 1 : last);
    }

    /** Returns whether a field identifies the article or paragraph, and so cannot hold the text. */
    private boolean isPlace(List<String> path) {
        List<String> place = List.of(Field.ARTICLE.usual(), Field.PARAGRAPH.usual());
        return place.contains(Field.plain(telling(path)))
                && paths.stream()
                        .filter(other -> other.size() == path.size())
                        .map(other -> Field.plain(telling(other)))
                        .toList()
                        .containsAll(place);
    }

    private static int distance(List<String> path) {
        return path.subList(0, path.size() - 1).stream()
                .mapToInt(object -> isName(object) ? 0 : NestedFields.isMetadata(object) ? 2 : 1)
                .sum();
    }

    /**
     * Only a format of the page is known to hold the same text; {@code content} beside an empty {@code body} may be a type. The
     * field {@code text} is never replaced, because it is the one that the default option names.
     */
    private static boolean mayReplace(Candidate other, Candidate first) {
        if (first.name.equals(MESSAGE)) {
            return other.kind != Kind.GUESSED && !other.name.equals(MESSAGE);
        }
        boolean requested = first.name.equals(Field.TEXT.usual()) && first.depth == 1;
        return !requested && isPage(other) && (other.distance == first.distance || isPage(first));
    }

    private static boolean isPage(Candidate candidate) {
        return candidate.kind == Kind.FORMAT || candidate.name.equals("html");
    }

    private String shown(int index) {
        return String.join(".", paths.get(index));
    }

    /** Returns the index of the first choice, or -1 if no field has the name of a text. */
    int first() {
        return candidates.isEmpty() ? -1 : candidates.getFirst().index;
    }

    /** Returns the indexes of all fields that {@link #choose} can return. */
    List<Integer> choices() {
        return candidates.stream().map(Candidate::index).toList();
    }

    /** Returns the index of the first field whose value is a text, or else {@link #first}. */
    int choose(IntFunction<String> values) {
        for (int i = 0; candidates.size() > 1 && i < candidates.size(); i++) {
            Candidate candidate = candidates.get(i);
            String value = values.apply(candidate.index);
            if (!isEmpty(value) && !(isGuess(candidate) && isWrongGuess(value, values))) {
                return candidate.index;
            }
        }
        return first();
    }

    /**
     * A name says little about a field in another object than the page, such as {@code links.text} beside {@code
     * data.markdown}. HTML does not count as that page, because even an empty one is longer than a short story.
     */
    private boolean isGuess(Candidate candidate) {
        return candidate.kind == Kind.GUESSED
                || (candidate.distance > 0
                        && !isPage(candidate)
                        && candidates.stream()
                                .filter(other -> other.kind == Kind.FORMAT && !other.name.endsWith("html"))
                                .anyMatch(other -> !objects(other).equals(objects(candidate))));
    }

    /** Returns the enclosing objects that count for a field's distance. */
    private List<String> objects(Candidate candidate) {
        List<String> path = paths.get(candidate.index);
        return path.subList(0, path.size() - 1).stream()
                .filter(object -> !isName(object))
                .toList();
    }

    private boolean isWrongGuess(String value, IntFunction<String> values) {
        return SERIALIZED.matcher(value).lookingAt()
                || (value.length() < SHORT_GUESS
                        && candidates.stream()
                                .anyMatch(other -> values.apply(other.index).length() > 2 * value.length()));
    }

    /** Returns whether a value is blank, or stands for a missing value. */
    static boolean isEmpty(String value) {
        return EMPTY.matcher(value).matches();
    }

    /** Returns whether a field with this name is a text, unless a better one is beside it. */
    public static boolean isName(String name) {
        return isKnown(name) || isFormat(name);
    }

    /** Returns whether a name is one of {@link Field#TEXT}. */
    public static boolean isKnown(String name) {
        String plain = Field.plain(name);
        return plain.equals(Field.TEXT.usual()) || Field.TEXT.others().contains(plain);
    }

    /** Returns whether a name is that of a page format, such as {@code markdown}. */
    public static boolean isFormat(String name) {
        return FORMATS.contains(Field.plain(name));
    }

    /** Returns whether a name may also be that of the status message of a web service. */
    static boolean isMessage(String name) {
        return Field.plain(name).equals(MESSAGE);
    }
}
