package org.parasift.builder.examples;

import static org.parasift.io.internal.problem.Quoting.quote;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.train.corpus.InputException;

/** The topics by article ID, in file order, and SHA-256 hash of a CSV file with columns "article" and "subject". */
public record SubjectTable(Map<String, String> subjects, String hash) {
    private static final Map<Field, String> COLUMNS =
            new EnumMap<>(Map.of(Field.ARTICLE, "article", Field.LABEL, "subject"));

    public SubjectTable {
        subjects = Collections.unmodifiableMap(new LinkedHashMap<>(subjects));
    }

    /** Reads a file. Throws {@link InputException} for an unknown topic or repeated article. */
    public static SubjectTable read(Path file, List<String> known) throws IOException {
        Map<String, String> subjects = new LinkedHashMap<>();
        String hash = CsvTable.read(file, COLUMNS, record -> {
            String article = record.text(Field.ARTICLE);
            String subject = record.text(Field.LABEL);
            if (!known.contains(subject)) {
                throw new MalformedDataException(record.line(), "subject " + quote(subject), String.join(", ", known));
            }
            if (subjects.put(article, subject) != null) {
                throw new MalformedDataException(
                        record.line(), "article " + quote(article) + " a second time", "each article once");
            }
        });
        return new SubjectTable(subjects, hash);
    }
}
