package org.parasift.io.internal.columns;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.Teaser;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;

/**
 * Compares the column that a name selects for the text with the other columns. It is replaced only if it cannot have been
 * meant; where it may have been, a warning names the others.
 *
 * <pre>
 * article: doc7    sentence: Talks resume.     sentence: ids yield to a column with the name of a text
 * text: Talks r…   body: Talks resume today.   body: a teaser yields to its article
 * text: A-17       title: Talks resume.        text, with a warning: the codes may be what is to be classified
 * text: (empty)    title: Talks resume.        text, with a warning: a title is no substitute for a missing article
 * </pre>
 *
 * <p>A column with an alternative name also yields if it repeats a passage over several rows, or has only a word or two per row.
 */
final class TextColumn {
    /** Fewer rows, as at the start of a stream, say little about a column unless its name agrees. */
    static final int ENOUGH_ROWS = 5;

    private static final FieldNames DEFAULT_NAMES = new FieldNames(Map.of(Field.TEXT, Field.TEXT.usual()));

    /** Names that as often belong to the id or the context of a text. */
    private static final Set<String> CONTEXTS = Set.of("article", "story", "document", "paragraph");

    private static final Set<String> PARTS = Set.of("paragraph", "sentence");

    private final ColumnSurvey survey;
    private final ColumnProfile named;
    private final ColumnRequest request;
    private final boolean isGiven;

    /** Whether only an alternative name selects the column. */
    private final boolean isLoose;

    /**
     * The column to read instead.
     *
     * @param isEvidentAtOnce whether the first record of a stream is enough to show it
     * @param isOfTeaser whether the replaced column has teasers, which are read where the new column is empty
     */
    record Replacement(ColumnProfile column, Problem note, boolean isEvidentAtOnce, boolean isOfTeaser) {}

    TextColumn(ColumnSurvey survey, ColumnProfile named, ColumnRequest request, boolean isRecorded) {
        this.survey = survey;
        this.named = named;
        this.request = request;
        this.isGiven = request.given().contains(Field.TEXT);
        this.isLoose = !isGiven && !isRecorded && !isDefault(named);
    }

    /** Returns the column to read instead, if any. */
    Optional<Replacement> replacement() {
        boolean namesArticles = isLoose
                && request.given().contains(Field.ARTICLE)
                && survey.column(request.columns().getOrDefault(Field.ARTICLE, ""))
                        .equals(Optional.of(named));
        String reason = !named.holdsTexts()
                ? named.contents().phrase
                : namesArticles
                        ? "names the articles"
                        : named.isProse() ? "repeats its values" : "has only a word or two per row";
        List<ColumnProfile> rivals = isGiven ? List.of() : rivals();
        return rivals.stream()
                .filter(this::yieldsTo)
                .findFirst()
                .or(() -> rivals.stream().filter(_ -> namesArticles).findFirst())
                // A client may send an empty or numeric text first. In the layout of news-please, text is always null.
                .map(rival -> replace(
                        rival,
                        reason,
                        isLoose || isDefault(rival) || rival.name().equals("maintext")))
                .or(() -> wholes().stream().filter(this::isTeaserOf).findFirst().map(this::replaceTeaser));
    }

    private Replacement replace(ColumnProfile better, String reason, boolean isEvidentAtOnce) {
        List<ColumnProfile> others = rivals().stream()
                .filter(rival -> !rival.equals(better) && !isDefault(better))
                .filter(rival -> request.isLabelled() || isStory(rival) || !hasTextName(better))
                .toList();
        String note = "the text is read from " + quote(better.name()) + ", because " + quote(named.name()) + " "
                + reason + (others.isEmpty() ? "" : "; it could also be in " + ColumnSurvey.names(others));
        return new Replacement(better, Problem.of(note).see(Setting.TEXT_COLUMN), isEvidentAtOnce, false);
    }

    private Replacement replaceTeaser(ColumnProfile whole) {
        return new Replacement(whole, replace(whole, "holds teasers", true).note(), true, true);
    }

    /** Returns the other columns that can be the text, the most likely first. */
    private List<ColumnProfile> rivals() {
        Optional<ColumnProfile> label = survey.find(Field.LABEL, request.columns());
        List<ColumnProfile> others = survey.columns().stream()
                .filter(column -> !column.equals(named) && !label.equals(Optional.of(column)))
                .toList();
        return ColumnCandidates.texts(others, survey.rows()).stream()
                .filter(ColumnProfile::holdsTexts)
                .sorted(Comparator.comparing((ColumnProfile column) -> !isDefault(column))
                        .thenComparing(column -> !hasTextName(column)))
                .toList();
    }

    private boolean yieldsTo(ColumnProfile rival) {
        boolean isEvident = rival.isProse() && survey.rows() >= ENOUGH_ROWS;
        return switch (named.contents()) {
            case NOTHING -> isStory(rival);
            case NUMBERS -> hasTextName(rival) || isEvident;
            case IDS -> hasTextName(named) && (hasTextName(rival) || (isLoose && isEvident));
            case TEXTS -> isLoose && rival.isProse() && (isAttributeOf(rival) || isContextOf(rival));
        };
    }

    /** Recognizes a word that names or describes a text, as in {@code article: Reuters} or {@code content: news}. */
    private boolean isAttributeOf(ColumnProfile rival) {
        if (named.isProse() || named.kind() != ValueKind.WORDS) {
            return false;
        }
        boolean isConstant = named.distinct() == 1 && survey.rows() >= ENOUGH_ROWS;
        return repeatsMore(named, rival)
                ? hasTextName(rival) || isConstant
                : hasTextName(rival) && isNamed(named, CONTEXTS);
    }

    /** Recognizes an article that is repeated for each of its sentences. */
    private boolean isContextOf(ColumnProfile rival) {
        return repeatsMore(named, rival)
                && !isNamed(named, Set.of("sentence"))
                && (isNamed(rival, PARTS)
                        || survey.fraction(rival, named, (part, whole) -> !part.isEmpty() && whole.contains(part))
                                >= 0.75);
    }

    /** Returns the columns that may hold the articles of which this one has only teasers, with markup last. */
    List<ColumnProfile> wholes() {
        return survey.columns().stream()
                .filter(column -> request.readsArticles() && !isGiven && !column.equals(named))
                .filter(column -> Teaser.mayHoldWhole(nameBeside(column)))
                .sorted(Comparator.comparing(
                        column -> FieldNames.plain(column.name()).contains("html")))
                .toList();
    }

    /** A short story may be the same in both columns. In a table with labels, a summary is not replaced, because it is what was labelled. */
    private boolean isTeaserOf(ColumnProfile whole) {
        boolean mayBeSummary = survey.column(Field.LABEL.usual()).isEmpty();
        double teasers = survey.fraction(named, whole, (text, other) -> {
            Teaser pair = new Teaser(text, nameBeside(whole), other);
            return pair.isCut() || (mayBeSummary && pair.isSummary());
        });
        return teasers > 0
                && !repeatsMore(whole, named)
                && teasers + survey.fraction(named, whole, String::equals) > 0.5;
    }

    /** Returns a path without the objects that it shares with that of the named column. */
    private String nameBeside(ColumnProfile other) {
        String objects = named.name().substring(0, named.name().lastIndexOf('.') + 1);
        return other.name().substring(other.name().startsWith(objects) ? objects.length() : 0);
    }

    /** Returns whether a single row suggests a {@link #replacement}. A title does not, because any client may send one. */
    boolean isDoubtful() {
        return !isGiven
                && rivals().stream()
                        .filter(rival -> rival.isProse()
                                && !FieldNames.plain(rival.name()).matches(".*(?:title|headline)"))
                        .anyMatch(rival -> switch (named.contents()) {
                            case NOTHING -> false;
                            case NUMBERS -> true;
                            case IDS -> isLoose;
                            case TEXTS -> isLoose && (!named.isProse() || isNamed(rival, PARTS));
                        });
    }

    /** Returns whether a model should record the column, which is so if no record has its text in another field. */
    boolean isWorthRecording() {
        return request.isLabelled()
                && isLoose
                && hasTextName(named)
                && named.kind() == ValueKind.WORDS
                && (named.filled() == survey.rows() || survey.columns().size() == 2);
    }

    /** Warns if the column holds no texts, or names the others that fit as well. */
    Optional<Problem> warning() {
        List<ColumnProfile> others = rivals().stream()
                .filter(rival -> !named.holdsTexts() || fitsAsWell(rival))
                .toList();
        if (others.isEmpty()) {
            return Optional.of(Problem.of(named.warning("column " + quote(named.name())))
                            .see(Setting.TEXT_COLUMN))
                    .filter(_ -> !named.holdsTexts() && survey.rows() >= ENOUGH_ROWS);
        }
        String start = named.holdsTexts()
                ? "the text could also be in "
                : named.warning("column " + quote(named.name())) + "; the text may be in ";
        return Optional.of(Problem.of(start + ColumnSurvey.names(others)).see(Setting.TEXT_COLUMN));
    }

    /** Any text may be the one that was labelled, but other commands expect a title beside the text. */
    private boolean fitsAsWell(ColumnProfile rival) {
        if (isGiven || (named.isProse() && !rival.isProse())) {
            return false;
        }
        boolean isWeak = (!named.isProse() && repeatsMore(named, rival)) || 2 * named.filled() < rival.filled();
        return isLoose
                ? request.isLabelled() || isStory(rival) || (isWeak && rival.isProse())
                : isDefault(rival) || (isWeak && isStory(rival));
    }

    private static boolean repeatsMore(ColumnProfile column, ColumnProfile other) {
        return column.rowsPerValue() >= 1.5 * other.rowsPerValue();
    }

    /** A record without a text often has the page that had none, or the message of a failed request. */
    private static boolean isStory(ColumnProfile column) {
        String name = FieldNames.plain(column.name());
        return hasTextName(column) && column.isProse() && !name.contains("html") && !name.equals("message");
    }

    private static boolean isDefault(ColumnProfile column) {
        return isNamed(column, Set.of(Field.TEXT.usual()));
    }

    /** Returns whether a column is named {@code text}, or has one of the alternative names. */
    static boolean hasTextName(ColumnProfile column) {
        return DEFAULT_NAMES.isTextName(column.name());
    }

    private static boolean isNamed(ColumnProfile column, Set<String> names) {
        return names.contains(FieldNames.plain(column.name()));
    }
}
