package org.parasift.io.internal.record;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;

/**
 * Decides whether a file's records are paragraphs or separate texts, for every format and command. Not thread-safe.
 *
 * <ol>
 *   <li>Rows that name the same article are joined: by their paragraph numbers, or else if they are adjacent short lines with an
 *       article id.
 *   <li>Rows with different URLs or titles are never joined.
 *   <li>If most rows share a name but cannot be joined, the user is asked. Naming the article column joins them in any case.
 * </ol>
 *
 * <p>The decision depends only on the first records, and never on when they arrive. Only records that may still become paragraphs
 * {@linkplain #isPending must be held}, so a client that sends a URL or an id gets each answer at once.
 */
public final class ArticleFields {
    /** The number of records that decide, unless their texts exceed {@link #SAMPLE_CHARS}. */
    static final int SAMPLE_ROWS = 1000;

    private static final int SAMPLE_CHARS = 1 << 20;

    /** More rows than wait for the rest of their articles at any time. */
    private static final long REMEMBERED_ROWS =
            Math.min(100_000, Runtime.getRuntime().maxMemory() / 6000);

    /** A longer line is more likely an article that has lost its line breaks. */
    private static final int LONGEST_PARAGRAPH = 1000;

    /** Few articles have so many paragraphs. */
    private static final int MOST_PARAGRAPHS = 200;

    /** A longer value in a column named {@code paragraph} is a text. */
    private static final int LONGEST_NUMBER = 40;

    /** Up to this fraction of repeats, names identify records, and some were collected twice. */
    private static final double FEW_REPEATS = 0.05;

    /** Column names that refer to one article. Whole articles can share the others, such as a title or a {@code story_id}. */
    private static final Pattern ARTICLE_ID = Pattern.compile("(?:article|doc)(?!.*(?:url|link|uri|title|headline)).*");

    /** Column names for the page of a result list, on which a position is that of an article. */
    private static final Pattern LIST_PAGE = Pattern.compile("page(?:number|no|nr|num|index|idx|position|pos|order)");

    private static final Pattern TITLE = Pattern.compile(".*(?:title|headline)");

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
    private final boolean isLabelled;
    private final ArticleNames joined;
    private final Map<Field, String> names = new EnumMap<>(Field.class);
    private SharedNames articles;
    private final SharedNames ids;
    private State state = State.UNKNOWN;
    private Optional<Ambiguity> ambiguity = Optional.empty();

    /** Whether there is a number that is known to count paragraphs. */
    private boolean isNumbered;

    /** Whether there is a number that may as well be a rank or row number, as {@code position} often is. */
    private boolean hasPosition;

    private long rows;
    private long chars;
    private long singleLines;
    private long shortLines;

    ArticleFields(RecordOptions options, Notices notices) {
        this(options, notices, new ArticleNames(isLabelled(options) ? Integer.MAX_VALUE : REMEMBERED_ROWS));
    }

    private ArticleFields(RecordOptions options, Notices notices, ArticleNames joined) {
        this.options = options;
        this.fields = options.fields();
        this.notices = notices;
        this.isLabelled = isLabelled(options);
        this.joined = joined;
        this.articles = new SharedNames(false, isLabelled);
        this.ids = new SharedNames(false, isLabelled);
    }

    private static boolean isLabelled(RecordOptions options) {
        return options.fields().isWanted(Field.LABEL);
    }

    /** Starts the decision for a sheet, whose articles may continue those of the sheets before it. */
    public ArticleFields forSheet(RecordOptions sheet) {
        return new ArticleFields(sheet, notices, joined);
    }

    /**
     * Examines the next record. The names are the file's own field names.
     *
     * @throws MalformedDataException if the record completes a sample that is ambiguous
     */
    void see(Map<Field, String> fileNames, DataRecord record) {
        // A blank or broken row may lack the number that the other rows have.
        boolean isUsable = fileNames.containsKey(Field.PARAGRAPH)
                ? record.value(Field.PARAGRAPH).isPresent()
                : record.problem().isEmpty();
        if (state == State.UNKNOWN && isUsable) {
            names.putAll(fileNames);
            enter(begin(record));
        }
        if (!isSampling()) {
            return;
        }
        String text = record.text(Field.TEXT).strip();
        rows++;
        chars += text.length();
        singleLines += isSingleLine(text) ? 1 : 0;
        shortLines += isShortLine(text) ? 1 : 0;
        if (!text.isEmpty() || isRequested()) {
            PageIdentity page = page(record);
            articles.add(record.text(Field.ARTICLE), page, record);
            ids.add(record.text(Field.ID), page, record);
        }
        if (rows >= SAMPLE_ROWS || chars > SAMPLE_CHARS) {
            closeSample();
        }
    }

    /** Returns the state that the first record calls for. */
    private State begin(DataRecord first) {
        boolean isEnabled = fields.isWanted(Field.ARTICLE) && !fields.isAbsent(Field.ARTICLE) && !options.apart();
        if (!isEnabled || !names.containsKey(Field.ARTICLE)) {
            return isEnabled && names.containsKey(Field.ID) ? State.WATCHED : State.SEPARATE;
        }
        boolean hasNumber = names.containsKey(Field.PARAGRAPH) && isNumber(first.text(Field.PARAGRAPH));
        isNumbered = hasNumber
                && (isRequested() || fields.isNamed(Field.PARAGRAPH) || !FieldNames.isGeneric(name(Field.PARAGRAPH)));
        hasPosition = hasNumber && !isNumbered && !isNamedLike(LIST_PAGE);
        articles = new SharedNames(isArticleId(), isLabelled);
        String text = first.text(Field.TEXT).strip();
        boolean mayJoin = (hasPosition && (isLabelled || isSingleLine(text)))
                || (isArticleId() && (isLabelled || isShortLine(text)));
        return isNumbered || isRequested() || mayJoin ? State.PENDING : State.WATCHED;
    }

    /** A column with an alternative name counts only if it has a number. */
    private boolean isNumber(String value) {
        boolean isExact = fields.notice(Field.PARAGRAPH, name(Field.PARAGRAPH)).isEmpty();
        return fields.isNamed(Field.PARAGRAPH)
                || (isExact ? value.length() <= LONGEST_NUMBER : ArticleRows.number(value) >= 0);
    }

    /** Decides from the records so far, although more follow. Labelled data may be shuffled, so it is watched to its end. */
    void closeSample() {
        // The rows of the articles that the user asked for may lie far apart.
        boolean mayRecurLater = isPending() && layout() == State.SEPARATE;
        if (isLabelled) {
            if (isPending() && !mayRecurLater) {
                enter(layout());
            }
        } else if (mayRecurLater && hasMostly(shortLines)) {
            enter(State.IN_FILE_ORDER);
        } else {
            end();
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
            boolean isRefused = seemsAmbiguous();
            ambiguity = findAmbiguity();
            state = isRefused ? State.AMBIGUOUS : State.SEPARATE;
            if (isRefused) {
                throw ambiguity.orElseThrow().refusal();
            }
            if (!isLabelled && options.refusesAmbiguous() && ambiguity.isPresent()) {
                warn(
                        articles.conflict
                                .map(column -> "differ in " + quote(column))
                                .orElse("may be separate texts"),
                        Phrase.of(options.name()));
            }
        }
    }

    /** Returns the state that the sample calls for. */
    private State layout() {
        if (isNumbered) {
            return 2 * articles.agreeing >= articles.shared ? State.NUMBERED : State.WATCHED;
        }
        if (isRequested()) {
            boolean recurs = articles.shared + articles.copies > 0 || (articles.rows > 0 && articles.unnamed > 0);
            return recurs ? State.IN_FILE_ORDER : State.SEPARATE;
        }
        boolean counts = articles.areNumbered() || (isArticleId() && articles.isMost(articles.agreeing));
        if (hasPosition && counts && hasMostly(singleLines)) {
            return State.NUMBERED;
        }
        boolean comeInRuns = isSome(articles.adjacent) && 2 * articles.adjacent > articles.agreeing;
        return isArticleId() && comeInRuns && hasMostly(shortLines) && !isUnclearWhichRows()
                ? State.IN_FILE_ORDER
                : State.WATCHED;
    }

    private boolean isUnclearWhichRows() {
        return articles.hasOnlyWords || articles.unnamed > 0;
    }

    private Optional<Ambiguity> findAmbiguity() {
        return ambiguity(Field.ARTICLE, articles, isArticleId()).or(() -> ambiguity(Field.ID, ids, false));
    }

    private Optional<Ambiguity> ambiguity(Field field, SharedNames values, boolean isId) {
        // Long lines with one article's id may be its sections. Texts of several lines have their own context.
        boolean mayBeParts = isId ? hasMostly(singleLines) : hasMostly(shortLines) && !isSource(field, values);
        // Search results and front pages list a URL at several positions.
        boolean mayBeParagraphs = mayBeParts && values.isMost(hasPosition && !isId ? values.adjacent : values.agreeing);
        boolean isNotable = isId
                ? isSome(values.shared) && (isLabelled || hasMostly(shortLines))
                : isLabelled && mayBeParts && values.isMost(values.shared);
        if (!mayBeParagraphs && !isNotable) {
            return Optional.empty();
        }
        String column = quote(name(field));
        String found = values.example.isEmpty()
                ? "rows with and without a value in " + column
                : "rows that share a value in " + column + ", such as " + quote(values.example);
        Phrase choice = option(values.conflict.filter(_ -> !isId).orElse(name(field)))
                .plus(" to join them, or ")
                .plus(Phrase.naming(Setting.ARTICLE_COLUMN, ""))
                .plus(" to keep them separate");
        Problem problem = Problem.of(found + ", may be paragraphs of one article or separate texts")
                .withRemedy(Phrase.of("use ").plus(choice));
        MalformedDataException refusal = new MalformedDataException(values.exampleLine, problem);
        boolean isUnclear = isId && mayBeParagraphs && hasMostly(shortLines) && isUnclearWhichRows();
        return Optional.of(new Ambiguity(field, name(field), mayBeParagraphs, isUnclear, refusal));
    }

    /** Returns whether a name is that of a site or a placeholder, because hundreds of rows have it, or it is the only title. */
    private boolean isSource(Field field, SharedNames values) {
        boolean isOnlyTitle = field == Field.ARTICLE && values.names() == 1 && isNamedLike(TITLE);
        return isOnlyTitle || values.rows >= (long) MOST_PARAGRAPHS * values.names();
    }

    /** Returns the options that join the rows with the same value in a column. */
    private Phrase option(String column) {
        // For labelled data, the default name is a request only if the numbers are ignored.
        boolean needsOrder = column.equals(Field.ARTICLE.usual())
                && names.containsKey(Field.PARAGRAPH)
                && (isLabelled || !isNumbered);
        Phrase article = Phrase.naming(Setting.ARTICLE_COLUMN, column);
        return needsOrder ? Phrase.together(List.of(article, Phrase.naming(Setting.PARAGRAPH_COLUMN, ""))) : article;
    }

    private void warn(String cause, Phrase place) {
        String column = name(Field.ARTICLE);
        Problem problem =
                Problem.of("rows that share a value in " + quote(column) + " but " + cause + " are not joined");
        notices.add(problem.withRemedy(option(column).plus(" joins them")), place);
    }

    /** Changes the state, and reports the alternative names that it makes final. */
    private void enter(State next) {
        state = next;
        // Standalone labelled texts are not named by their id.
        List<Field> used = switch (next) {
            case NUMBERED -> List.of(Field.ARTICLE, Field.PARAGRAPH);
            case IN_FILE_ORDER -> List.of(Field.ARTICLE);
            case WATCHED, SEPARATE -> isLabelled ? List.of() : List.of(Field.ID);
            case UNKNOWN, PENDING, AMBIGUOUS -> List.of();
        };
        for (Field field : used) {
            if (names.containsKey(field)) {
                fields.notice(field, name(field)).ifPresent(notice -> notices.add(notice, options.name()));
            }
        }
    }

    /** Returns a paragraph with the article and position that {@link ArticleRows} needs, and any other record as it is. */
    DataRecord place(DataRecord record) {
        if (!inArticles()) {
            return record;
        }
        boolean byNumber = state == State.NUMBERED;
        return joined.assign(
                record,
                page(record),
                byNumber,
                !byNumber && !isRequested(),
                cause -> warn(cause, options.place(record.line())));
    }

    private PageIdentity page(DataRecord record) {
        return isRequested() ? PageIdentity.NONE : PageIdentity.of(record);
    }

    /** Returns whether the user said that rows are paragraphs, by naming their article or asking for file order. */
    private boolean isRequested() {
        return options.namesArticle() || fields.isNamed(Field.ARTICLE) || fields.isAbsent(Field.PARAGRAPH);
    }

    private boolean isArticleId() {
        return isNumbered || isNamedLike(ARTICLE_ID);
    }

    private boolean isNamedLike(Pattern pattern) {
        return pattern.matcher(FieldNames.plain(name(Field.ARTICLE))).matches();
    }

    private String name(Field field) {
        return names.getOrDefault(field, "");
    }

    private boolean isSome(long count) {
        return count > FEW_REPEATS * articles.rows;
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
    public boolean isPending() {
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
                && findAmbiguity().filter(Ambiguity::mayBeParagraphs).isPresent();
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
    public boolean isSeparate() {
        return state == State.SEPARATE || (state == State.WATCHED && !names.containsKey(Field.ARTICLE));
    }

    /** Returns whether the records are paragraphs. */
    public boolean inArticles() {
        return state == State.NUMBERED || state == State.IN_FILE_ORDER;
    }
}
