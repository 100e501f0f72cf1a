package org.parasift.cli.internal.columns;

import java.nio.charset.Charset;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.internal.columns.TrainingColumns;
import org.parasift.train.io.Field;

/**
 * One way to read labelled data.
 *
 * @param separator the separator of labels if a text may have several, and otherwise empty
 */
public record ReadingPlan(CorpusOptions options, Optional<String> separator) {
    /** Returns the name of each column, in a new mutable map. */
    public Map<Field, String> columns() {
        return TrainingColumns.byField(options.columns());
    }

    String column(Field field) {
        return columns().getOrDefault(field, field.usual());
    }

    /** Returns a copy with some columns replaced. */
    ReadingPlan with(Map<Field, String> changes) {
        Function<Field, String> name = field -> changes.getOrDefault(field, column(field));
        CsvColumns columns = new CsvColumns(
                name.apply(Field.ARTICLE),
                name.apply(Field.PARAGRAPH),
                name.apply(Field.LABEL),
                name.apply(Field.TEXT),
                name.apply(Field.KIND),
                name.apply(Field.SURE),
                name.apply(Field.SITE));
        return with(columns, options.encoding(), options.lenient());
    }

    private ReadingPlan with(CsvColumns columns, Optional<Charset> encoding, boolean lenient) {
        return new ReadingPlan(
                new CorpusOptions(
                        columns,
                        encoding,
                        lenient,
                        options.strict(),
                        options.json(),
                        options.naIsLabel(),
                        options.largest(),
                        options.markup()),
                separator);
    }

    ReadingPlan withEncoding(Charset encoding) {
        return with(options.columns(), Optional.of(encoding), options.lenient());
    }

    ReadingPlan lenient() {
        return with(options.columns(), options.encoding(), true);
    }

    ReadingPlan multiLabel(String labelSeparator) {
        return new ReadingPlan(options, Optional.of(labelSeparator));
    }
}
