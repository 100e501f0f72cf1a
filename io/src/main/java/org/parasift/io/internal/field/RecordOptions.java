package org.parasift.io.internal.field;

import java.nio.charset.Charset;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;

/**
 * Controls how a table or JSON file is read.
 *
 * @param name the file name for messages
 * @param fields the requested fields and their names
 * @param encoding the charset, if the user gave one
 * @param lenient whether malformed bytes are replaced and counted
 * @param largest the maximum size of a record in bytes
 * @param markup converts HTML to text and returns other strings unchanged
 * @param apart whether records stay separate even if they name their article
 * @param firstLine the number of the first line, which is greater than 1 for part of a file
 * @param refusesAmbiguous whether records that may or may not be paragraphs are refused, instead of staying separate
 * @param namesArticle whether the user named the article column, even if by its default name
 */
public record RecordOptions(
        String name,
        FieldNames fields,
        Optional<Charset> encoding,
        boolean lenient,
        long largest,
        UnaryOperator<String> markup,
        boolean apart,

        long firstLine,
        boolean refusesAmbiguous,
        boolean namesArticle) {
    /** Creates options that refuse ambiguous records. */
    public RecordOptions(
            String name,
            FieldNames fields,
            Optional<Charset> encoding,
            boolean lenient,
            long largest,
            UnaryOperator<String> markup,
            boolean apart,
            long firstLine) {
        this(name, fields, encoding, lenient, largest, markup, apart, firstLine, true, false);
    }

    /** Creates options for a whole file that join paragraphs and do not convert HTML. */
    public RecordOptions(String name, FieldNames fields, Optional<Charset> encoding, boolean lenient, long largest) {
        this(name, fields, encoding, lenient, largest, UnaryOperator.identity(), false, 1);
    }

    public RecordOptions withName(String newName) {
        return new RecordOptions(
                newName, fields, encoding, lenient, largest, markup, apart, firstLine, refusesAmbiguous, namesArticle);
    }

    /** Locates a line for messages. */
    public Phrase place(long line) {
        return Phrase.line(name, line);
    }

    /** Describes a record above a limit in bytes. */
    public static Problem tooLarge(long largest) {
        Phrase heap = Phrase.of("the default limit grows with the heap, as in ")
                .plus(Phrase.of(Setting.JVM_OPTION, "-Xmx8g"));
        return Problem.of("a record of more than " + largest + " bytes")
                .withRemedy(Phrase.clauses("; ", Phrase.see(Setting.LARGEST_RECORD), heap));
    }
}
