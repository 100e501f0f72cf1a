package org.parasift.train.corpus;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.io.internal.data.DataReaders;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.record.Ambiguity;
import org.parasift.io.internal.record.ArticleNames;
import org.parasift.io.internal.record.ArticleRows;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.SourceRecord;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.write.PredictedRows;
import org.parasift.text.ParagraphSplitter;

/**
 * Reads and validates the labelled rows of a file. Rows without a text or label are skipped and reported, or rejected
 * in strict mode. An unlabelled paragraph is kept as context.
 */
final class LabelledRows {
    /** A row; {@code text} is empty if it is stored elsewhere. A standalone text is an article named by its number. */
    record Row(
            long line,
            String article,
            int paragraph,
            String label,
            String text,
            String kind,
            Sure sure,
            String site,
            Example.Metadata metadata) {
        Row inGroup(String name) {
            Example.Metadata grouped = metadata.inFile(metadata.file(), name);
            return new Row(line, article, paragraph, label, text, kind, sure, site, grouped);
        }
    }

    /** The labels that teach cleaning, for which it matters whether a paragraph has its context. */
    private static final List<String> CLEANING = List.of("on-topic", "geopolitics", "spam");

    private final String file;
    private final CorpusOptions options;
    private final CsvColumns columns;
    private final Kind kind;
    private final FeatureCells features;
    private final SkippedRows skipped;
    private final LabelColumn labelColumn;
    final Notices notices = new Notices();

    /** The rows, by article and paragraph. */
    final List<Row> rows = new ArrayList<>();

    /** Whether the rows are paragraphs of articles. */
    boolean inArticles;

    long replaced;

    /** Whether the file has predictions of Parasift, which has then already read its rows as separate texts. */
    private boolean hasPredictions;

    /** The value in the article column of each standalone text. */
    private final List<String> articleNames = new ArrayList<>();

    /** The value in the id column of each standalone text. */
    private final List<String> ids = new ArrayList<>();

    /** The HTML behind each converted text. Equal texts may come from different HTML, so the keys are identities. */
    private final IdentityHashMap<String, String> htmlOfText = new IdentityHashMap<>();

    /** What a file holds. */
    enum Kind {
        /** Texts with one label each. */
        TEXTS,
        /** The labels of texts that are stored in other files. */
        LABELS_ONLY,
        /** Texts whose label cells are not split, because they may hold several labels or none. */
        MULTI_LABEL
    }

    private LabelledRows(String file, CorpusOptions options, Kind kind) {
        this.file = file;
        this.options = options;
        this.columns = options.columns();
        this.kind = kind;
        this.features = new FeatureCells(columns.features());
        this.skipped = new SkippedRows(file, options, notices);
        this.labelColumn = new LabelColumn(file, options, kind == Kind.MULTI_LABEL, notices);
    }

    /** Reads a whole file. */
    static LabelledRows read(InputStream in, String file, CorpusOptions options, Kind kind) throws IOException {
        CsvColumns columns = options.columns();
        LabelledRows all = new LabelledRows(file, options, kind);
        Map<Field, String> fields = new EnumMap<>(Field.class);
        fields.put(Field.ID, Field.ID.usual());
        fields.put(Field.ARTICLE, columns.article());
        fields.put(Field.PARAGRAPH, columns.paragraph());
        fields.put(Field.LABEL, columns.label());
        fields.put(Field.TEXT, columns.text());
        fields.put(Field.KIND, columns.kind());
        fields.put(Field.SURE, columns.sure());
        fields.put(Field.SITE, columns.site());
        RecordOptions how = new RecordOptions(
                file,
                new FieldNames(fields, kind != Kind.LABELS_ONLY),
                options.encoding(),
                options.lenient(),
                options.largestRecord(),
                all::convert,
                false,
                1,
                false,
                false);
        try (DataReader reader = DataReaders.open(in, how, options.isJson())) {
            all.read(reader);
            all.replaced = reader.replaced();
            all.notices.addAll(reader.notices());
            if (all.rows.isEmpty()) {
                throw all.notices.problems().isEmpty()
                        ? new MalformedDataException(0, "a header without rows", "at least one")
                        : new MalformedDataException(
                                0,
                                Problem.of("no row with text and label", "at least one")
                                        .see(Setting.TEXT_COLUMN, Setting.LABEL_COLUMN));
            }
            all.features.check();
            return all;
        } catch (MalformedDataException e) {
            throw InputException.in(file, e);
        }
    }

    private String convert(String value) {
        String text = options.textConverter().apply(value);
        if (!text.isEmpty() && !text.equals(value)) {
            htmlOfText.put(text, value);
        }
        return text;
    }

    private void read(DataReader reader) throws IOException {
        ArticleRows articles = new ArticleRows(Long.MAX_VALUE, Long.MAX_VALUE);
        if (kind != Kind.LABELS_ONLY) { // labels without texts find their paragraphs only by counting
            articles.allowingGaps();
        }
        RowMetadata described = new RowMetadata(file);
        Map<String, Example.Metadata> metadata = new HashMap<>();
        Set<Long> accepted = new HashSet<>();
        List<LineLabels> lists = new ArrayList<>();
        Set<String> cells = new HashSet<>();
        // Only all the other labels show what NA means, so the texts from the first NA on wait for the end.
        List<Runnable> waiting = new ArrayList<>();
        for (DataRecord record = reader.next(); record != null; record = reader.next()) {
            inArticles = reader.inArticles();
            Problem problem = record.problem().orElse(null);
            if (problem != null && problem.leavesRestUnread()) {
                throw new MalformedDataException(record.line(), problem);
            }
            if (problem != null && !inArticles) {
                skipped.fail(new MalformedDataException(record.line(), problem));
                continue;
            }
            String cell = record.text(Field.LABEL).strip();
            cells.add(cell);
            boolean nowhere = inArticles
                    && kind != Kind.MULTI_LABEL
                    && record.text(Field.PARAGRAPH).isBlank()
                    && record.text(Field.LABEL).isBlank();
            if (nowhere) {
                skipped.leaveOut(record, "no label", "a label in column " + quote(columns.label()), Phrase.none());
            } else if (inArticles) {
                articles.add(record);
                if (record.row().filter(LabelledRows::isAccepted).isPresent()) {
                    accepted.add(record.number());
                }
                Optional<SourceRecord> source = record.source();
                metadata.computeIfAbsent(record.text(Field.ARTICLE), id -> described.of(id, source));
            } else {
                Example.Metadata own = described.of(record.text(Field.ID), record.source());
                DataRecord text = record;
                if (waiting.isEmpty() && !cell.equals(Regions.NA)) {
                    addText(text, own, lists);
                } else {
                    waiting.add(() -> addText(text, own, lists));
                }
            }
        }
        List<String> labels = cells.stream()
                .filter(cell -> !cell.isEmpty() && !LabelColumn.MISSING.contains(cell))
                .toList();
        labelColumn.readNaAsRegion(
                cells.stream().anyMatch(cell -> cell.contains(Regions.NA)) && Regions.areMostOf(labels));
        waiting.forEach(Runnable::run);
        Optional<Ambiguity> ambiguity = reader.ambiguity();
        if (features.isEmpty() && lists.size() == rows.size() && LineLabels.areOfLines(lists)) {
            splitIntoLines(lists);
        } else if (ambiguity.isPresent()) {
            keepSeparate(ambiguity.get(), labels);
        }
        addArticles(
                paragraphs(articles),
                (article, record) -> metadata.getOrDefault(article, Example.Metadata.NONE)
                        .accepted(accepted.contains(record.number())));
    }

    private void addText(DataRecord record, Example.Metadata metadata, List<LineLabels> lists) {
        if (add(record, Integer.toString(rows.size() + 1), 0, metadata)) {
            if (ids.isEmpty()) {
                hasPredictions = record.row()
                        .filter(row -> row.header().names().contains(PredictedRows.LABEL))
                        .isPresent();
            }
            articleNames.add(record.text(Field.ARTICLE));
            ids.add(record.text(Field.ID));
            if (kind == Kind.TEXTS) {
                LineLabels.of(record, metadata).ifPresent(lists::add);
            }
        }
    }

    /** Reads texts that share a name as separate ones, unless they may well be the paragraphs of articles to clean. */
    private void keepSeparate(Ambiguity shared, List<String> labels) {
        LabelSpellings cleaning = new LabelSpellings(CLEANING);
        boolean teachesCleaning =
                features.isEmpty() && labels.stream().map(cleaning::of).allMatch(CLEANING::contains);
        boolean isUnclear = shared.isUnclearWhichRows() || (shared.mayBeParagraphs() && teachesCleaning);
        if (isUnclear && !hasPredictions) {
            throw shared.refusal();
        }

        String folds = group(shared.field() == Field.ID ? ids : articleNames);
        Problem separate = Problem.of(
                "rows that share a value in " + quote(shared.column()) + " are read as separate texts, " + folds);
        notices.add(
                separate.withRemedy(
                        Phrase.naming(Setting.ARTICLE_COLUMN, shared.column()).plus(" joins them")),
                file);
    }

    /** Keeps the texts with the same name in one fold if possible, and says whether it is. */
    private String group(List<String> names) {
        Optional<List<Row>> grouped = TextGroups.assign(
                        rows.stream().map(Row::label).toList(), names, kind == Kind.MULTI_LABEL)
                .map(groups -> IntStream.range(0, rows.size())
                        .mapToObj(i -> rows.get(i).inGroup(groups.get(i)))
                        .toList());
        grouped.ifPresent(marked -> Collections.copy(rows, marked));
        return grouped.isPresent()
                ? "and held out together"
                : "and not held out together, because their labels occur nowhere else, so scores may be too high";
    }

    private List<Paragraphs> paragraphs(ArticleRows articles) {
        List<Paragraphs> all = new ArrayList<>();
        for (ArticleRows.Rows article = articles.remove(); article != null; article = articles.remove()) {
            all.add(new Paragraphs(
                    article.article(), records(article::records), article.hasGaps(), article.neighbours()));
        }
        return all;
    }

    private void addArticles(List<Paragraphs> articles, BiFunction<String, DataRecord, Example.Metadata> metadata) {
        if (kind == Kind.MULTI_LABEL && !articles.isEmpty()) {
            addAsTexts(articles, metadata, "a text may have several labels");
            return;
        }
        if (!features.isEmpty() && !articles.isEmpty()) {
            addAsTexts(articles, metadata, "there are feature columns");
            return;
        }
        if (rows.isEmpty() && Paragraphs.areSample(articles)) {
            addAsTexts(articles, metadata, "the paragraph numbers are those of a sample");
            return;
        }
        for (Paragraphs article : articles) {
            if (article.hasGaps()) {
                notices.add(
                        "an article lacks some paragraph numbers, so its other rows are read as neighbours",
                        Phrase.line(file, article.records().getFirst().line()));
            }
            int paragraph = 0;
            for (DataRecord record : article.records()) {
                paragraph +=
                        add(record, article.article(), paragraph, metadata.apply(article.article(), record)) ? 1 : 0;
            }
        }
        groupSplitArticles(articles);
    }

    /** Keeps the articles that have the same name in the file in one fold. */
    private void groupSplitArticles(List<Paragraphs> articles) {
        Set<String> split = articles.stream()
                .map(Paragraphs::article)
                .filter(name -> !name.equals(ArticleNames.original(name)))
                .map(ArticleNames::original)
                .collect(Collectors.toSet());
        if (!split.isEmpty()) {
            rows.replaceAll(row -> {
                String name = ArticleNames.original(row.article());
                return split.contains(name) ? row.inGroup(name) : row;
            });
        }
    }

    /** Adds the rows as standalone texts, in file order. */
    private void addAsTexts(
            List<Paragraphs> articles, BiFunction<String, DataRecord, Example.Metadata> metadata, String cause) {
        inArticles = false;
        List<Map.Entry<String, DataRecord>> sample = articles.stream()
                .flatMap(article -> article.records().stream().map(record -> Map.entry(article.article(), record)))
                .sorted(Comparator.comparingLong(row -> row.getValue().number()))
                .toList();
        List<String> names = new ArrayList<>();
        for (Map.Entry<String, DataRecord> row : sample) {
            if (add(
                    row.getValue(),
                    Integer.toString(rows.size() + 1),
                    0,
                    metadata.apply(row.getKey(), row.getValue()))) {
                names.add(ArticleNames.original(row.getKey()));
            }
        }
        notices.add(cause + ", so the rows of an article are read as separate texts, " + group(names), file);
    }

    /** Replaces each text with an article whose paragraphs are its lines. */
    private void splitIntoLines(List<LineLabels> texts) {
        notices.add("each record has one label per line, so it is read as an article", file);
        inArticles = true;
        rows.clear();
        for (int i = 0; i < texts.size(); i++) {
            LineLabels text = texts.get(i);
            int paragraph = 0;
            for (DataRecord line : records(text::paragraphs)) {
                paragraph += add(line, Integer.toString(i + 1), paragraph, text.metadata()) ? 1 : 0;
            }
        }
    }

    /** Returns whether the labelling page marked a row as an accepted suggestion. */
    private static boolean isAccepted(TableRow row) {
        int column = row.header().names().indexOf("accepted_suggestion");
        return column >= 0 && row.cell(column).equals("yes");
    }

    private List<DataRecord> records(Supplier<List<DataRecord>> article) {
        try {
            return article.get();
        } catch (MalformedDataException e) {
            skipped.fail(e);
            return List.of();
        }
    }

    /** Adds a row, and returns false if it is skipped. */
    private boolean add(DataRecord record, String article, int paragraph, Example.Metadata metadata) {
        String text = ParagraphSplitter.trim(record.text(Field.TEXT));
        Sure sure = sure(record);
        boolean elsewhere = kind == Kind.LABELS_ONLY && record.value(Field.TEXT).isEmpty();
        if (text.isEmpty() && !elsewhere) {
            return skipped.leaveOut(record, "a blank text", "text in column " + quote(columns.text()), Phrase.none());
        }
        String label = labelColumn.label(record, sure != Sure.NO);
        if (label.isEmpty() && sure != Sure.NO) {
            if (!inArticles) {
                return false;
            }
            sure = Sure.NO;
        }
        boolean kindIsLabel = columns.kind().equals(columns.label());
        String written = htmlOfText.getOrDefault(record.text(Field.TEXT), record.text(Field.TEXT));
        rows.add(new Row(
                record.line(),
                article,
                paragraph,
                label,
                text,
                kindIsLabel ? "" : record.text(Field.KIND),
                sure,
                record.text(Field.SITE),
                metadata.ofRow(record.text(Field.ID), written.equals(text) ? "" : written, features.of(record))));
        return true;
    }

    private Sure sure(DataRecord record) {
        String sure = record.text(Field.SURE);
        return switch (sure.strip().toLowerCase(Locale.ROOT)) {
            case "", "yes" -> Sure.YES;
            case "mixed" -> Sure.MIXED;
            case "no" -> Sure.NO;
            default ->
                throw new MalformedDataException(
                        record.line(),
                        Problem.of(columns.sure() + " " + quote(sure), "yes, mixed, no or nothing")
                                .see(Setting.SURE_COLUMN));
        };
    }
}
