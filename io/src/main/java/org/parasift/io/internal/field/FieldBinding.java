package org.parasift.io.internal.field;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * Finds the text in records that have the same fields, whatever their format. A reader gives it the names once, and then the
 * values of each record by their index. Immutable.
 */
public final class FieldBinding {
    /** Prodigy's verdict on a suggested label. */
    private static final String ANSWER = "answer";

    /** A member that reports a failed request, as its plain name and its value. */
    private static final Pattern FAILURE =
            Pattern.compile("(?is)(?:code|status|statuscode)=(?:[45]\\d\\d(?:\\.0)?|error|fail)|(?:success|ok)=false");

    /** The values of a member {@code error} that report no error, in lower case and with only their letters and digits. */
    private static final Pattern NO_ERROR = Pattern.compile(
            "0*|2000?|f|false|n|no|na|nan|nil|null|undefined|empty|ok|okay"
                    + "|success(?:ful)?|(?:err(?:or)?)?none|noerr(?:ors?)?(?:found|occurred|reported|detected)?|notapplicable");

    /** What says nothing in such a value: the names in an object, and punctuation. */
    private static final Pattern ERROR_SYNTAX = Pattern.compile("[\"']\\w++[\"']\\s*+:|[^\\p{L}\\p{N},]");

    private final FieldNames fields;
    private final List<String> names;
    private final int first;

    /** Chooses the text of each record; null if it is in the same field in all. */
    private final @Nullable TextField choice;

    /** The fields that may hold the whole text, of which the chosen one has only a part. */
    private final int[] wholes;

    private final int answer;
    private final int teaser;

    private FieldBinding(FieldNames fields, List<List<String>> paths, int first, @Nullable TextField ranking) {
        this.fields = fields;
        this.names = paths.stream().map(path -> String.join(".", path)).toList();
        this.first = first;
        this.choice = ranking != null && ranking.choices().size() > 1 ? ranking : null;
        this.wholes = IntStream.range(0, ranking == null || first < 0 ? 0 : names.size())
                .filter(i -> paths.get(i).size() <= paths.get(first).size())
                .filter(i -> Teaser.mayHoldWhole(paths.get(i).getLast()))
                .toArray();
        this.answer = fields.isWanted(Field.LABEL) ? names.indexOf(ANSWER) : -1;
        this.teaser = fields.isWanted(Field.TEASER) && first >= 0 ? names.indexOf(fields.name(Field.TEASER)) : -1;
    }

    /** Binds the columns of a table, in which {@link FieldNames} has found the {@code text} column, or -1. */
    public static FieldBinding ofColumns(FieldNames fields, List<String> header, int text) {
        TextField ranking = text < 0 || fields.isNamed(Field.TEXT) ? null : TextField.ofColumns(header);
        return new FieldBinding(fields, header.stream().map(List::of).toList(), text, ranking);
    }

    /**
     * Binds nested fields, each given as the names that lead to it.
     *
     * @throws MalformedDataException if two fields have an equal claim to be the text
     */
    static FieldBinding ofPaths(FieldNames fields, List<List<String>> paths) {
        TextField ranking = fields.isNamed(Field.TEXT) ? null : new TextField(paths);
        return new FieldBinding(
                fields, paths, ranking == null ? fields.findNamedText(paths) : ranking.first(), ranking);
    }

    /** Returns whether a field with this name can affect a binding. A reader of nested fields may leave out the others. */
    static boolean matters(FieldNames fields, String name) {
        if (TextField.VALUES.contains(name) || (name.equals(ANSWER) && fields.isWanted(Field.LABEL))) {
            return true;
        }
        return fields.isNamed(Field.TEXT)
                ? Field.plain(fields.name(Field.TEXT)).endsWith(Field.plain(name))
                : Teaser.mayHoldWhole(name) || Field.plain(name).endsWith("text");
    }

    /** Returns whether the text may be in another field from record to record. */
    public boolean varies() {
        return choice != null || teaser >= 0;
    }

    /** Returns the index of the field that holds the text of a record, or -1 if none can. */
    public int text(IntFunction<String> values) {
        if (teaser >= 0 && TextField.isEmpty(values.apply(first)) && !TextField.isEmpty(values.apply(teaser))) {
            return teaser;
        }
        return choice == null ? first : choice.choose(values);
    }

    /** Returns the error of a row that is an error response among the articles of a web service. */
    public Optional<Problem> error(int text, IntFunction<String> values) {
        return choice == null
                ? Optional.empty()
                : error(fields, List.of(names.get(text)), values.apply(text), names, values);
    }

    /**
     * Returns the error of a record whose text is only the message of a failed request. Labelled records are never responses.
     *
     * @param names the names of the record's top-level fields
     * @param values returns the value of one of these
     */
    static Optional<Problem> error(
            FieldNames fields, List<String> path, String text, List<String> names, IntFunction<String> values) {
        if (!TextField.isMessage(TextField.telling(path))
                || fields.isNamed(Field.TEXT)
                || fields.isWanted(Field.LABEL)) {
            return Optional.empty();
        }
        boolean failed = IntStream.range(0, names.size())
                .filter(i -> !TextField.isEmpty(values.apply(i)))
                .anyMatch(i -> reportsFailure(Field.plain(names.get(i)), values.apply(i)));
        Phrase remedy =
                Phrase.naming(Setting.TEXT_FIELD, String.join(".", path)).plus(" reads it as one");
        return failed
                ? Optional.of(Problem.of("an error response", "an article, not " + quote(text))
                        .withRemedy(remedy))
                : Optional.empty();
    }

    private static boolean reportsFailure(String name, String value) {
        if (!name.equals("error")) {
            return FAILURE.matcher(name + "=" + value).matches();
        }
        String parts = ERROR_SYNTAX.matcher(value).replaceAll("").toLowerCase(Locale.ROOT);
        return !Stream.of(parts.split(",", -1)).allMatch(NO_ERROR.asMatchPredicate());
    }

    /**
     * Checks the fields that were not requested but change the meaning of those that were. It removes a label that was not
     * accepted, and warns of a much longer text.
     *
     * @param record the requested fields
     * @param found their names in the file
     * @return the warning, if there is one
     */
    public Optional<Problem> check(Map<Field, String> record, Map<Field, String> found, IntFunction<String> values) {
        String verdict = answer < 0 || ANSWER.equals(found.get(Field.LABEL)) ? "" : values.apply(answer);
        if (verdict.equals("reject") || verdict.equals("ignore")) {
            record.remove(Field.LABEL);
            return Optional.of(Problem.of("the label is not used, because Prodigy's answer is " + quote(verdict)));
        }
        String text = record.get(Field.TEXT);
        for (int whole : wholes) {
            String name = names.get(whole);
            if (text != null
                    && whole != first
                    && !found.containsValue(name)
                    && !FieldNames.numbersParagraphs(found)
                    && whole != text(values)
                    && new Teaser(text, name, values.apply(whole)).isPossible()) {
                return Optional.of(Problem.of("the text may be a snippet, because " + quote(name) + " is much longer")
                        .withRemedy(Phrase.naming(Setting.TEXT_COLUMN, name).plus(" reads that instead")));
            }
        }
        return Optional.empty();
    }
}
