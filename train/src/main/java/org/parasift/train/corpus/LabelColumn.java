package org.parasift.train.corpus;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.internal.text.SeveralLabels;

/** Reads the label cells of one file: names, lists, dictionaries of scores and missing values. Not thread-safe. */
final class LabelColumn {
    /** Missing-value markers of R, pandas, spreadsheets and databases. */
    static final Set<String> MISSING = Set.of("NA", "N/A", "#N/A", "NaN", "nan", "<NA>", "NULL", "null", "\\N");

    private final String file;
    private final CorpusOptions options;
    private final boolean isMultiLabel;
    private final Notices notices;
    private final SkippedRows skipped;
    private boolean naIsRegion;

    LabelColumn(String file, CorpusOptions options, boolean isMultiLabel, Notices notices) {
        this.file = file;
        this.options = options;
        this.isMultiLabel = isMultiLabel;
        this.notices = notices;
        this.skipped = new SkippedRows(file, options, notices);
    }

    /** Says whether {@code NA} is a label, because the others are {@link Regions}. */
    void readNaAsRegion(boolean isRegion) {
        naIsRegion = isRegion;
    }

    /** Returns a row's label, or an empty string if it has none, which is reported if one is {@code needed}. */
    String label(DataRecord record, boolean needed) {
        String cell = ParagraphSplitter.trim(record.text(Field.LABEL));
        Optional<LabelScores> scores;
        String label;
        try {
            scores = LabelScores.parse(cell, record.line());
            label = scores.map(own -> labelOf(own, cell, record.line())).orElseGet(() -> labelCell(record, cell));
        } catch (MalformedDataException e) {
            if (needed) {
                skipped.fail(e);
            }
            return "";
        }
        boolean missing = scores.isEmpty() && isMissing(label);
        if (needed && (missing || label.isEmpty())) {
            String expected = "a label in column " + quote(options.columns().label());
            if (scores.filter(own -> !own.isUnknown()).isPresent()) {
                String what = "a dictionary of scores in which no label applies";
                skipped.leaveOut(
                        record,
                        options.strict() ? what + ", " + quote(cell) : what,
                        expected,
                        Phrase.of(Setting.MULTI_LABEL).plus(" reads texts without labels"));
            } else {
                skipped.leaveOut(
                        record,
                        "no label",
                        expected,
                        missing
                                ? Phrase.of(Setting.NA_IS_LABEL).plus(" treats values such as NA as labels")
                                : Phrase.none());
            }
        }
        return missing ? "" : label;
    }

    private boolean isMissing(String label) {
        return MISSING.contains(label) && !options.naIsLabel() && !(naIsRegion && label.equals(Regions.NA));
    }

    /** Returns the label that applies, or an empty string. For multi-label data, returns all as a JSON list. */
    private String labelOf(LabelScores scores, String cell, long line) {
        List<String> labels = isMultiLabel ? scores.positive() : scores.exclusive();
        if (!isMultiLabel && labels.size() > 1) {
            String found = "a dictionary of scores with several labels for one text, " + quote(cell);
            throw new MalformedDataException(
                    line,
                    Problem.of(found, "one label")
                            .withRemedy(
                                    Phrase.of("to allow several, train with ").plus(Setting.MULTI_LABEL)));
        }
        if (scores.isFractional()) {
            String reading = isMultiLabel
                    ? "the labels with at least " + LabelScores.THRESHOLD
                    : "the label with the highest one";
            notices.add("a dictionary of fractional scores, read as " + reading, Phrase.line(file, line));
        }
        return isMultiLabel && !scores.isUnknown()
                ? labels.stream().map(JsonObject::quote).toList().toString()
                : String.join("", labels);
    }

    /** In multi-label data, a blank cell is an empty list of labels, and only an absent field or a null is missing. */
    private String labelCell(DataRecord record, String cell) {
        if (!isMultiLabel) {
            return SeveralLabels.unwrap(cell);
        }
        return cell.isEmpty() && record.value(Field.LABEL).isPresent() ? "[]" : cell;
    }
}
