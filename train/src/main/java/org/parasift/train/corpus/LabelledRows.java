package org.parasift.train.corpus;

import static org.parasift.io.internal.data.MalformedDataException.quote;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.io.document.Format;
import org.parasift.io.internal.data.ArticleRows;
import org.parasift.io.internal.data.DataReader;
import org.parasift.io.internal.data.DataReaders;
import org.parasift.io.internal.data.DataRecord;
import org.parasift.io.internal.data.Field;
import org.parasift.io.internal.data.FieldNames;
import org.parasift.io.internal.data.IoMessages;
import org.parasift.io.internal.data.JsonObject;
import org.parasift.io.internal.data.MalformedDataException;
import org.parasift.io.internal.data.Notices;
import org.parasift.io.internal.data.RecordOptions;
import org.parasift.io.internal.data.TableRow;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.internal.text.SeveralLabels;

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
            Example.Metadata metadata) {}

    /** Missing-value markers of R, pandas, spreadsheets and databases. */
    private static final Set<String> MISSING = Set.of("NA", "N/A", "#N/A", "NaN", "nan", "<NA>", "NULL", "null", "\\N");

    private static final Article NO_TEXT = ParagraphSplitter.split("", "");

    private final String file;
    private final CorpusOptions options;
    private final CsvColumns columns;
    private final Kind kind;
    final Notices notices = new Notices();

    /** The rows, by article and paragraph. */
    final List<Row> rows = new ArrayList<>();

    /** Whether the rows are paragraphs of articles. */
    boolean inArticles;

    long replaced;

    /** Whether {@code NA} is a label, because the others are {@link Regions}. */
    private boolean naIsRegion;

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
                options.textConverter(),
                false,
                false,
                1);
        try (DataReader reader = DataReaders.open(in, how, options.isJson())) {
            all.read(reader);
            all.replaced = reader.replaced();
            all.notices.addAll(reader.notices());
            if (all.rows.isEmpty()) {
                throw all.notices.lines().isEmpty()
                        ? new MalformedDataException(0, "a header without rows", "at least one")
                        : new MalformedDataException(
                                0, "no row with text and label", "at least one; see --text-column and --label-column");
            }
            return all;
        } catch (MalformedDataException e) {
            throw InputException.in(file, e);
        }
    }

    private void read(DataReader reader) throws IOException {
        ArticleRows articles = new ArticleRows(Long.MAX_VALUE, Long.MAX_VALUE);
        Map<String, Example.Metadata> metadata = new HashMap<>();
        Set<Long> accepted = new HashSet<>();
        List<LineLabels> lists = new ArrayList<>();
        Set<String> otherLabels = new HashSet<>();
        // Only all the other labels show what NA means, so the texts from the first NA on wait for the end.
        List<Runnable> waiting = new ArrayList<>();
        for (DataRecord record = reader.next(); record != null; record = reader.next()) {
            inArticles = reader.inArticles();
            if (IoMessages.leavesRestUnread(record.wrong())) {
                throw new MalformedDataException(record.line(), record.wrong());
            }
            if (!record.wrong().isEmpty() && !inArticles) {
                fail(new MalformedDataException(record.line(), record.wrong()));
                continue;
            }
            String cell = record.text(Field.LABEL).strip();
            if (!cell.isEmpty() && !MISSING.contains(cell)) {
                otherLabels.add(cell);
            }
            boolean nowhere = inArticles
                    && record.text(Field.PARAGRAPH).isBlank()
                    && record.text(Field.LABEL).isBlank();
            if (nowhere) {
                leaveOut(record, "no label", "a label in column " + quote(columns.label()), "");
            } else if (inArticles) {
                articles.add(record);
                if (reader.row().filter(LabelledRows::isAccepted).isPresent()) {
                    accepted.add(record.number());
                }
                metadata.computeIfAbsent(record.text(Field.ARTICLE), id -> metadata(id, reader, Optional.empty()));
            } else {
                Example.Metadata own = metadata(record.text(Field.ID), reader, record.json());
                DataRecord text = record;
                if (waiting.isEmpty() && !cell.equals(Regions.NA)) {
                    addText(text, own, lists);
                } else {
                    waiting.add(() -> addText(text, own, lists));
                }
            }
        }
        naIsRegion = Regions.areMostOf(otherLabels);
        waiting.forEach(Runnable::run);
        if (lists.size() == rows.size() && LineLabels.areOfLines(lists)) {
            splitIntoLines(lists);
        }
        for (ArticleRows.Rows article = articles.remove(); article != null; article = articles.remove()) {
            int paragraph = 0;
            Example.Metadata own = metadata.getOrDefault(article.article(), Example.Metadata.NONE);
            for (DataRecord record : records(article::records)) {
                Example.Metadata ofRow = own.accepted(accepted.contains(record.number()));
                paragraph += add(record, article.article(), paragraph, ofRow) ? 1 : 0;
            }
        }
    }

    private void addText(DataRecord record, Example.Metadata metadata, List<LineLabels> lists) {
        if (add(record, Integer.toString(rows.size() + 1), 0, metadata) && kind == Kind.TEXTS) {
            LineLabels.of(record, metadata).ifPresent(lists::add);
        }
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

    /** Finds the title and site of the last record with the code that cleaning uses. */
    private Example.Metadata metadata(String id, DataReader reader, Optional<JsonObject> json) {
        Origin origin = new Origin(file, "", Format.CSV, false, "", json)
                .withRows(reader.row().stream().toList(), List.of());
        InputDocument.Text document = new InputDocument.Text(id, NO_TEXT, origin);
        ArticleSite site = ArticleSite.of(document.templateSiteSupplier());
        return new Example.Metadata(document.title(), site.format());
    }

    private List<DataRecord> records(Supplier<List<DataRecord>> article) {
        try {
            return article.get();
        } catch (MalformedDataException e) {
            fail(e);
            return List.of();
        }
    }

    /** Fails on an unreadable record, unless the options are lenient. */
    private void fail(MalformedDataException wrong) {
        if (!options.lenient() || options.strict()) {
            throw wrong;
        }
        notices.skip("a record that cannot be read", ": " + wrong.getMessage(), file + ":" + wrong.line());
    }

    /** Adds a row, and returns false if it is skipped. */
    private boolean add(DataRecord record, String article, int paragraph, Example.Metadata metadata) {
        String text = ParagraphSplitter.trim(record.text(Field.TEXT));
        Sure sure = sure(record);
        boolean elsewhere = kind == Kind.LABELS_ONLY && record.value(Field.TEXT).isEmpty();
        if (text.isEmpty() && !elsewhere) {
            return leaveOut(record, "a blank text", "text in column " + quote(columns.text()), "");
        }
        String label = label(record, sure != Sure.NO);
        if (label.isEmpty() && sure != Sure.NO) {
            if (!inArticles) {
                return false;
            }
            sure = Sure.NO;
        }
        boolean kindIsLabel = columns.kind().equals(columns.label());
        rows.add(new Row(
                record.line(),
                article,
                paragraph,
                label,
                text,
                kindIsLabel ? "" : record.text(Field.KIND),
                sure,
                record.text(Field.SITE),
                metadata));
        return true;
    }

    /** Returns a row's label, or an empty string if it has none, which is reported if one is {@code needed}. */
    private String label(DataRecord record, boolean needed) {
        String cell = ParagraphSplitter.trim(record.text(Field.LABEL));
        Optional<LabelScores> scores;
        String label;
        try {
            scores = LabelScores.parse(cell, record.line());
            label = scores.map(own -> labelOf(own, cell, record.line())).orElseGet(() -> labelCell(record, cell));
        } catch (MalformedDataException e) {
            if (needed) {
                fail(e);
            }
            return "";
        }
        boolean missing = scores.isEmpty() && isMissing(label);
        if (needed && (missing || label.isEmpty())) {
            String expected = "a label in column " + quote(columns.label());
            if (scores.filter(own -> !own.isUnknown()).isPresent()) {
                String what = "a dictionary of scores in which no label applies";
                leaveOut(
                        record,
                        options.strict() ? what + ", " + quote(cell) : what,
                        expected,
                        "--multi-label reads texts without labels");
            } else {
                leaveOut(
                        record,
                        "no label",
                        expected,
                        missing ? "--na-is-label treats values such as NA as labels" : "");
            }
        }
        return missing ? "" : label;
    }

    private boolean isMissing(String label) {
        return MISSING.contains(label) && !options.naIsLabel() && !(naIsRegion && label.equals(Regions.NA));
    }

    /** Returns the label that applies, or an empty string. For multi-label data, returns all as a JSON list. */
    private String labelOf(LabelScores scores, String cell, long line) {
        boolean several = kind == Kind.MULTI_LABEL;
        List<String> labels = several ? scores.positive() : scores.exclusive();
        if (!several && labels.size() > 1) {
            throw new MalformedDataException(
                    line,
                    "a dictionary of scores with several labels for one text, " + quote(cell),
                    "one label; to allow several, train with --multi-label");
        }
        if (scores.isFractional()) {
            String reading =
                    several ? "the labels with at least " + LabelScores.THRESHOLD : "the label with the highest one";
            notices.add("a dictionary of fractional scores, read as " + reading, file + ":" + line);
        }
        return several && !scores.isUnknown()
                ? labels.stream().map(JsonObject::quote).toList().toString()
                : String.join("", labels);
    }

    /** In multi-label data, a blank cell is an empty list of labels, and only an absent field or a null is missing. */
    private String labelCell(DataRecord record, String cell) {
        if (kind != Kind.MULTI_LABEL) {
            return SeveralLabels.unwrap(cell);
        }
        return cell.isEmpty() && record.value(Field.LABEL).isPresent() ? "[]" : cell;
    }

    private boolean leaveOut(DataRecord record, String what, String expected, String hint) {
        if (options.strict()) {
            throw new MalformedDataException(record.line(), what, expected + (hint.isEmpty() ? "" : "; " + hint));
        }
        String more = (hint.isEmpty() ? "" : hint + ", ") + "--strict refuses such rows";
        notices.skip(what, " (" + more + ")", file + ":" + record.line());
        return false;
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
                        columns.sure() + " " + quote(sure),
                        "yes, mixed, no or nothing; see --sure-column");
        };
    }
}
