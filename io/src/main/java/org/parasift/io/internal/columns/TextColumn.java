package org.parasift.io.internal.columns;

import static org.parasift.io.internal.data.MalformedDataException.quote;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.parasift.io.internal.data.Field;
import org.parasift.io.internal.data.FieldNames;

/**
 * Compares the column that a name selects for the text with the other columns. It is replaced only if it cannot have been
 * meant; where it may have been, a note names the others.
 *
 * <pre>
 * article: doc7    sentence: Talks resume.     sentence: ids yield to a column with the name of a text
 * text: A-17       title: Talks resume.        text, with a note: the codes may be what is to be classified
 * text: (empty)    title: Talks resume.        text, with a note: a title is no substitute for a missing article
 * </pre>
 *
 * <p>A column yields to a clearly better one if it is empty, or holds numbers, ids, dates or URLs. One with an
 * alternative name also yields if it repeats a passage over several rows, or has only a word or two per row.
 */
final class TextColumn {
    /** Fewer rows, as at the start of a stream, say little about a column unless its name agrees. */
    static final int ENOUGH_ROWS = 5;

    private static final FieldNames DEFAULT_NAMES = new FieldNames(Map.of(Field.TEXT, Field.TEXT.usual()));

    /** Names that as often belong to the id or the context of a text. */
    private static final Set<String> WHOLES = Set.of("article", "story", "document", "paragraph");

    private static final Set<String> PARTS = Set.of("paragraph", "sentence");

    private static final Pattern TITLE = Pattern.compile(".*(?:title|headline)");

    /** How the column was selected. */
    enum Claim {
        /** By an option. */
        GIVEN,
        /** By the name {@code text}, or that of a model's training run. */
        EXACT,
        /** By an alternative name. */
        LOOSE
    }

    private final ColumnSurvey survey;
    private final ColumnProfile named;
    private final Claim claim;

    /** The other columns that can be the text, the most likely first. */
    private final List<ColumnProfile> rivals;

    /** Judges the column {@code named}. Those that are {@code taken} by other fields are not its rivals. */
    TextColumn(ColumnSurvey survey, ColumnProfile named, Claim claim, List<ColumnProfile> taken) {
        this.survey = survey;
        this.named = named;
        this.claim = claim;
        this.rivals = ColumnCandidates.texts(
                        survey.columns().stream()
                                .filter(column -> !column.equals(named) && !taken.contains(column))
                                .toList(),
                        survey.rows())
                .stream()
                .filter(column -> column.contents() == Contents.TEXTS)
                .sorted(Comparator.comparing((ColumnProfile column) -> !isDefault(column))
                        .thenComparing(column -> !hasTextName(column)))
                .toList();
    }

    /** Returns whether a column is named {@code text}. */
    static boolean isDefault(ColumnProfile column) {
        return FieldNames.plain(column.name()).equals(Field.TEXT.usual());
    }

    /** Returns whether a column is named {@code text}, or has one of the alternative names. */
    static boolean hasTextName(ColumnProfile column) {
        return DEFAULT_NAMES.isTextName(column.name());
    }

    /** Returns the column to read instead, if any. */
    Optional<ColumnProfile> replacement() {
        return claim == Claim.GIVEN
                ? Optional.empty()
                : rivals.stream().filter(this::yieldsTo).findFirst();
    }

    /** Returns whether a single row suggests a {@link #replacement}. A title does not, because any client may send one. */
    boolean isDoubtful() {
        return claim != Claim.GIVEN && rivals.stream().anyMatch(this::mayYieldTo);
    }

    private boolean mayYieldTo(ColumnProfile rival) {
        boolean mayBeText = rival.isProse()
                && !TITLE.matcher(FieldNames.plain(rival.name())).matches();
        return yieldsTo(rival)
                || switch (named.contents()) {
                    case NOTHING -> false;
                    case NUMBERS -> mayBeText;
                    case IDS -> claim == Claim.LOOSE && mayBeText;
                    case TEXTS -> claim == Claim.LOOSE && mayBeText && (!named.isProse() || isNamed(rival, PARTS));
                };
    }

    /** Returns the most likely of the other columns. */
    Optional<ColumnProfile> bestRival() {
        return rivals.stream().findFirst();
    }

    private boolean yieldsTo(ColumnProfile rival) {
        boolean isEvident = rival.isProse() && hasEnoughRows();
        return switch (named.contents()) {
            case NOTHING -> isStory(rival);
            case NUMBERS -> hasTextName(rival) || isEvident;
            case IDS -> hasTextName(named) && (hasTextName(rival) || (claim == Claim.LOOSE && isEvident));
            case TEXTS -> claim == Claim.LOOSE && rival.isProse() && (isAttributeOf(rival) || isContextOf(rival));
        };
    }

    private boolean hasEnoughRows() {
        return survey.rows() >= ENOUGH_ROWS;
    }

    /** A record without a text often has the page that had none, or the message of a failed request. */
    private static boolean isStory(ColumnProfile column) {
        String name = FieldNames.plain(column.name());
        return hasTextName(column) && column.isProse() && !name.contains("html") && !name.equals("message");
    }

    /** Recognizes a word that names or describes a text, as in {@code article: Reuters} or {@code content: news}. */
    private boolean isAttributeOf(ColumnProfile rival) {
        if (named.isProse() || named.kind() != ValueKind.WORDS) {
            return false;
        }
        boolean isConstant = named.distinct() == 1 && hasEnoughRows();
        return variesMore(rival) ? hasTextName(rival) || isConstant : hasTextName(rival) && isNamed(named, WHOLES);
    }

    /** Recognizes an article that is repeated for each of its sentences. */
    private boolean isContextOf(ColumnProfile rival) {
        return variesMore(rival)
                && !FieldNames.plain(named.name()).equals("sentence")
                && (isNamed(rival, PARTS) || survey.isPartOf(rival, named));
    }

    private boolean variesMore(ColumnProfile rival) {
        return named.rowsPerValue() >= 1.5 * rival.rowsPerValue();
    }

    private static boolean isNamed(ColumnProfile column, Set<String> names) {
        return names.contains(FieldNames.plain(column.name()));
    }

    /** Explains why another column is read, and names those that fit as well as that one. */
    String noteOnReading(ColumnProfile replacement, boolean labelled) {
        String reason = named.contents() != Contents.TEXTS
                ? named.contents().phrase()
                : named.isProse() ? "repeats its values" : "has only a word or two per row";
        List<ColumnProfile> others = rivals.stream()
                .filter(rival -> !rival.name().equals(replacement.name()) && !isDefault(replacement))
                .filter(rival -> labelled || isStory(rival) || !hasTextName(replacement))
                .toList();
        return "the text is read from " + quote(replacement.name()) + ", because " + quote(named.name()) + " " + reason
                + (others.isEmpty() ? "" : "; it could also be in " + ColumnSurvey.names(others))
                + " (see --text-column)";
    }

    /**
     * Warns if the column holds no texts, or names the others that fit as well.
     *
     * @param labelled whether any text may be the one that was labelled; other commands expect a title beside the text
     */
    Optional<String> noteOnKeeping(boolean labelled) {
        if (named.contents() != Contents.TEXTS) {
            String others = rivals.isEmpty() ? "" : "; the text may be in " + ColumnSurvey.names(rivals);
            return Optional.of("column " + quote(named.name()) + " "
                            + named.contents().finding() + others + " (see --text-column)")
                    .filter(note -> hasEnoughRows() || !rivals.isEmpty());
        }
        List<ColumnProfile> others =
                rivals.stream().filter(rival -> fitsAsWell(rival, labelled)).toList();
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of("the text could also be in " + ColumnSurvey.names(others) + " (see --text-column)");
    }

    private boolean fitsAsWell(ColumnProfile rival, boolean labelled) {
        if (claim == Claim.GIVEN || (named.isProse() && !rival.isProse())) {
            return false;
        }
        boolean isDoubtful = (!named.isProse() && variesMore(rival)) || 2 * named.filled() < rival.filled();
        if (claim == Claim.EXACT) {
            return isDefault(rival) || (isDoubtful && isStory(rival));
        }
        return labelled || isStory(rival) || (isDoubtful && rival.isProse());
    }
}
