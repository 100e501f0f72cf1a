package org.parasift.train.corpus;

import static org.parasift.io.internal.stream.MalformedDataException.quote;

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
import org.parasift.io.internal.record.Ambiguity;
import org.parasift.io.internal.record.ArticleNames;
import org.parasift.io.internal.record.ArticleRows;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.record.SourceRecord;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.write.PredictedRows;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.internal.text.SeveralLabels;

/** Reports the rows of a labelled file that cannot be used, or refuses the file if the options demand that. */
record SkippedRows(String file, CorpusOptions options, Notices notices) {
    /** Handles a malformed record, which only lenient reading skips. */
    void fail(MalformedDataException wrong) {
        if (!options.lenient() || options.strict()) {
            throw wrong;
        }
        notices.skip("a record that cannot be read", ": " + wrong.getMessage(), file + ":" + wrong.line());
    }

    /** Handles a record without a text or label, which only strict reading refuses. Returns false. */
    boolean leaveOut(DataRecord record, String what, String expected, String hint) {
        if (options.strict()) {
            throw new MalformedDataException(record.line(), what, expected + (hint.isEmpty() ? "" : "; " + hint));
        }
        String more = (hint.isEmpty() ? "" : hint + ", ") + "--strict refuses such rows";
        notices.skip(what, " (" + more + ")", file + ":" + record.line());
        return false;
    }
}
