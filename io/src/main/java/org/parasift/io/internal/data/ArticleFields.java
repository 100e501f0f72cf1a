package org.parasift.io.internal.data;

import static org.parasift.io.internal.data.MalformedDataException.quote;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decides whether a file's records are paragraphs of articles or separate texts, for every format and command. Not thread-safe.
 *
 * <pre>
 * article, paragraph             paragraphs; the first record decides
 * article or doc_id, no number   paragraphs if the names recur and the texts are short lines
 * url or title, and position     the same, if each name counts its positions from the start
 * url, title or id, no number    separate texts; refused if most rows are short lines that share a name
 * </pre>
 *
 * <p>The decision depends only on the first records, and never on when they arrive. Only records that may still become paragraphs
 * {@linkplain #isPending must be held}, so a client that sends a URL or an id gets each answer at once.
 */
final class ArticleFields {
    /** The number of records that decide, unless their texts exceed {@link #SAMPLE_CHARS}. */
    static final int SAMPLE_ROWS = 1000;

    private static final int SAMPLE_CHARS = 1 << 20;

    /** A longer line is more likely an article that has lost its line breaks. */
    private static final int LONGEST_PARAGRAPH = 1000;

    /** A longer value in a column named {@code paragraph} is a text. */
    private static final int LONGEST_NUMBER = 40;

    /** Up to this fraction of repeats, names identify records, and some were collected twice. */
    private static final double FEW_REPEATS = 0.05;

    /** From this fraction of repeats, a generic number may count paragraphs. */
    private static final double MANY_REPEATS = 0.2;

    /** From this fraction of repeats, duplicates no longer explain them. */
    private static final double MOSTLY_REPEATS = 0.5;

    /** From this fraction, nor do the ranks in a list of links. */
    private static final double REPEATS_BEYOND_RANKS = 0.6;

    /** From this fraction, hundreds of rows share a value, which is then their site or source. */
    private static final double TOO_MANY_REPEATS = 0.995;

    private static final Pattern TITLE = Pattern.compile(".*(?:title|headline)");

    private static final Pattern LINK = Pattern.compile(".*(?:url|link|uri|title|headline)");

    /** Column names that refer to one article. Whole articles can share the others, such as a title or a {@code story_id}. */
    private static final Pattern ARTICLE_NAME =
            Pattern.compile("(?:article|doc)(?!.*(?:url|link|uri|title|headline)).*");

    private enum State {
        /** No record has been usable so far. */
        UNKNOWN,
        /** The sample decides between paragraphs and separate texts. */
        PENDING,
        /** The records are separate texts, unless the sample shows that they are ambiguous. */
        WATCHED,
        AMBIGUOUS,
        SEPARATE,
        NUMBERED,
        IN_FILE_ORDER
    }

    private final RecordOptions options;
    private final FieldNames fields;
    private final Notices notices;
    private final Map<Field, String> names = new EnumMap<>(Field.class);
    private final RepeatedNames articles;
    private final RepeatedNames ids;
    private State state = State.UNKNOWN;
    private Optional<Ambiguity> ambiguity = Optional.empty();

    /** Whether there is a number that may as well be a rank or row number, as {@code position} often is. */
    private boolean hasGenericNumber;

    private long rows;
    private long chars;
    private long singleLines;
    private long shortLines;

    ArticleFields(RecordOptions options, Notices notices) {
        this.options = options;
        this.fields = options.fields();
        this.notices = notices;
        // Labelled near-copies must not end up in different folds unnoticed.
        this.articles = new RepeatedNames(!isLabelled());
        this.ids = new RepeatedNames(!isLabelled());
    }

    /**
     * Examines the next record. The names are the file's own field names.
     *
     * @throws MalformedDataException if the record completes a sample that is ambiguous
     */
    void see(Map<Field, String> fileNames, DataRecord record) {
        if (state == State.UNKNOWN && isUsable(fileNames, record)) {
            names.putAll(fileNames);
            begin(record);
        }
        if (isSampling()) {
            count(record);
            if (rows >= SAMPLE_ROWS || chars > SAMPLE_CHARS) {
                closeSample();
            }
        }
    }

    /** A blank or broken row may lack the number that the other rows have. */
    private boolean isUsable(Map<Field, String> fileNames, DataRecord record) {
        return fileNames.containsKey(Field.PARAGRAPH)
                ? record.value(Field.PARAGRAPH).isPresent()
                : record.wrong().isEmpty();
    }

    private void begin(DataRecord first) {
        boolean isEnabled = fields.isWanted(Field.ARTICLE) && !fields.isAbsent(Field.ARTICLE) && !options.apart();
        if (!isEnabled || !names.containsKey(Field.ARTICLE)) {
            enter(isEnabled && names.containsKey(Field.ID) ? State.WATCHED : State.SEPARATE);
            return;
        }
        boolean isNumbered = hasNumber(first);
        hasGenericNumber = isNumbered
                && !isRequested()
                && !fields.isNamed(Field.PARAGRAPH)
                && FieldNames.isGeneric(name(Field.PARAGRAPH));
        if (isNumbered && !hasGenericNumber) {
            enter(State.NUMBERED);
            return;
        }
        String text = first.text(Field.TEXT).strip();
        boolean mayBeParagraph = isLabelled() || (hasGenericNumber ? isSingleLine(text) : isShortLine(text));
        boolean mayJoin = isRequested() || (mayBeParagraph && (hasGenericNumber || namesOneArticle()));
        enter(mayJoin ? State.PENDING : State.WATCHED);
    }

    /** An alternative name counts only if the first record has a number in it. */
    private boolean hasNumber(DataRecord first) {
        if (!names.containsKey(Field.PARAGRAPH)) {
            return false;
        }
        String value = first.text(Field.PARAGRAPH);
        if (fields.isNamed(Field.PARAGRAPH)) {
            return true;
        }
        boolean isExact = fields.notice(Field.PARAGRAPH, name(Field.PARAGRAPH)).isEmpty();
        return isExact ? value.length() <= LONGEST_NUMBER : ArticleRows.number(value) >= 0;
    }

    private void count(DataRecord record) {
        String text = record.text(Field.TEXT).strip();
        rows++;
        chars += text.length();
        singleLines += isSingleLine(text) ? 1 : 0;
        shortLines += isShortLine(text) ? 1 : 0;
        if (!text.isEmpty() || isRequested()) {
            articles.add(record.text(Field.ARTICLE), record);
            ids.add(record.text(Field.ID), record);
        }
    }

    /** Decides from the records so far, although more follow. Labelled data may be shuffled, so it is watched to its end. */
    void closeSample() {
        // The rows of the articles that the user asked for may lie far apart.
        boolean mayRecurLater = isPending() && isRequested() && !articles.anyRecurs() && !articles.hasGaps();
        if (mayRecurLater && hasMostly(shortLines) && !isLabelled()) {
            enter(State.IN_FILE_ORDER);
        } else if (!isLabelled()) {
            end();
        } else if (isPending() && !mayRecurLater) {
            enter(layout());
        }
    }

    /**
     * Decides at the end of the file.
     *
     * @throws MalformedDataException if the records are ambiguous
     */
    void end() {
        if (state == State.PENDING) {
            enter(layout());
        }
        if (state == State.WATCHED) {
            ambiguity = ambiguousField()
                    .map(field -> new Ambiguity(
                            field, name(field), hasMostly(singleLines), resemblesParagraphs(), ambiguous(field)));
            state = ambiguity.isPresent() && options.refusesAmbiguous() ? State.AMBIGUOUS : State.SEPARATE;
            if (state == State.AMBIGUOUS) {
                throw ambiguity.orElseThrow().refusal();
            }
        }
    }

    /** Returns the state that the sample calls for. */
    private State layout() {
        if (isRequested()) {
            return articles.anyRecurs() || articles.hasGaps() ? State.IN_FILE_ORDER : State.SEPARATE;
        }
        if (hasGenericNumber) {
            boolean recurs = articles.fraction() >= MANY_REPEATS || articles.isSparse();
            boolean counts = namesOneArticle() || (articles.isNumbered() && (!mayBeRank() || articles.startsAgain()));
            return recurs && counts && hasMostly(singleLines) ? State.NUMBERED : State.WATCHED;
        }
        boolean isClear = !articles.hasOnlyCategories() && !articles.hasGaps();
        return isClear && resemblesParagraphs() ? State.IN_FILE_ORDER : State.WATCHED;
    }

    private boolean resemblesParagraphs() {
        boolean recurs = articles.fraction() > (hasGenericNumber ? MANY_REPEATS : FEW_REPEATS) || articles.isSparse();
        return namesOneArticle() && recurs && hasMostly(shortLines);
    }

    /** Returns the field by which the records so far may or may not be paragraphs, if any. */
    private Optional<Field> ambiguousField() {
        // Long lines with one article's name may be its sections, or its versions. Texts of several lines
        // have their own context, so for them only the folds are at stake.
        boolean mayBeSections = namesOneArticle() && (isLabelled() || hasMostly(singleLines));
        boolean mayBeParts = hasMostly(shortLines) || mayBeSections;
        if (resemblesParagraphs() || (mayBeParts && mostlyRecur(articles) && !isPlaceholderTitle())) {
            return Optional.of(Field.ARTICLE);
        }
        return Optional.of(Field.ID).filter(id -> hasMostly(shortLines) && mostlyRecur(ids));
    }

    private boolean mostlyRecur(RepeatedNames values) {
        double least = mayBeRank() ? REPEATS_BEYOND_RANKS : MOSTLY_REPEATS;
        boolean recur = values.fraction() >= least && values.fraction() < TOO_MANY_REPEATS && values.repeats() > 1;
        return recur && !values.hasOnlyCategories();
    }

    /** Search results and front pages list an article at several positions. */
    private boolean mayBeRank() {
        return hasGenericNumber
                && LINK.matcher(FieldNames.plain(name(Field.ARTICLE))).matches();
    }

    private boolean isPlaceholderTitle() {
        return articles.isConstant()
                && TITLE.matcher(FieldNames.plain(name(Field.ARTICLE))).matches();
    }

    private MalformedDataException ambiguous(Field field) {
        RepeatedNames values = field == Field.ID ? ids : articles;
        String column = quote(name(field));
        String found = values.example().isEmpty()
                ? "rows with and without a value in " + column
                : "rows that share a value in " + column + ", such as " + quote(values.example());
        String option = Field.ARTICLE.option();
        // The default name is no request by itself, if the table has a number that is of no use.
        boolean needsOrder = name(field).equals(Field.ARTICLE.usual()) && names.containsKey(Field.PARAGRAPH);
        String joining = option + " " + column + (needsOrder ? " " + Field.PARAGRAPH.option() + " \"\"" : "");
        return new MalformedDataException(
                values.line(),
                found + ", may be paragraphs of one article or separate texts",
                joining + " to join them, or " + option + " \"\" to keep them separate");
    }

    /** Changes the state, and reports the alternative names that it makes final. */
    private void enter(State next) {
        state = next;
        // Standalone labelled texts are not named by their id.
        List<Field> used = switch (next) {
            case NUMBERED -> List.of(Field.ARTICLE, Field.PARAGRAPH);
            case IN_FILE_ORDER -> List.of(Field.ARTICLE);
            case WATCHED, SEPARATE -> isLabelled() ? List.of() : List.of(Field.ID);
            case UNKNOWN, PENDING, AMBIGUOUS -> List.of();
        };
        for (Field field : used) {
            if (names.containsKey(field)) {
                fields.notice(field, name(field)).ifPresent(notice -> notices.add(notice, options.name()));
            }
        }
    }

    /** Returns whether the user said that rows are paragraphs, by naming their article or asking for file order. */
    private boolean isRequested() {
        return fields.isNamed(Field.ARTICLE) || fields.isAbsent(Field.PARAGRAPH);
    }

    private boolean namesOneArticle() {
        return ARTICLE_NAME.matcher(FieldNames.plain(name(Field.ARTICLE))).matches();
    }

    private boolean isLabelled() {
        return fields.isWanted(Field.LABEL);
    }

    private String name(Field field) {
        return names.getOrDefault(field, "");
    }

    private boolean hasMostly(long count) {
        return 2 * count >= rows;
    }

    private static boolean isSingleLine(String text) {
        return text.indexOf('\n') < 0;
    }

    private static boolean isShortLine(String text) {
        return text.length() <= LONGEST_PARAGRAPH && isSingleLine(text);
    }

    /** Returns whether the records so far must be held, because later ones decide whether they are paragraphs. */
    boolean isPending() {
        return state == State.PENDING;
    }

    /** Returns whether later records can still change the decision, or lead to a refusal. */
    boolean isSampling() {
        return state == State.PENDING || state == State.WATCHED;
    }

    /** Returns whether the file would be refused if it ended here. */
    boolean seemsAmbiguous() {
        return state == State.WATCHED
                && options.refusesAmbiguous()
                && ambiguousField().isPresent();
    }

    /** Returns what the decision left unclear, if anything. */
    Optional<Ambiguity> ambiguity() {
        return ambiguity;
    }

    boolean isDecided() {
        return state != State.UNKNOWN && !isSampling();
    }

    boolean isAmbiguous() {
        return state == State.AMBIGUOUS;
    }

    /** Returns whether the article name of the next record is of no use. */
    boolean isSeparate() {
        return state == State.SEPARATE || (state == State.WATCHED && !names.containsKey(Field.ARTICLE));
    }

    /** Returns whether the records are paragraphs. */
    boolean inArticles() {
        return state == State.NUMBERED || state == State.IN_FILE_ORDER;
    }

    /** Returns a record with the position that {@link ArticleRows} needs, if the file gives none. */
    DataRecord withPosition(DataRecord record) {
        if (state != State.IN_FILE_ORDER) {
            return record;
        }
        Map<Field, String> values = new EnumMap<>(Field.class);
        values.putAll(record.values());
        values.put(Field.PARAGRAPH, ArticleRows.NEXT);
        return new DataRecord(record.line(), record.number(), values, record.wrong(), record.json(), record.source());
    }
}
