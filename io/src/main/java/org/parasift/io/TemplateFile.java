package org.parasift.io;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.classify.internal.parts.template.TemplateKeys;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.data.DataReaders;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Wording;
import org.parasift.io.internal.record.DataReader;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.stream.AtomicFile;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.write.Csv;

/**
 * Reads and writes {@link SiteTemplates} as a CSV table with one row per template.
 *
 * <pre>
 * site,line,articles,site_articles,fraction,decision,match,probability,min_score
 * example.com,Sign up for our newsletter,58,60,0.967,drop,words,0.998,0
 * </pre>
 *
 * <p>Only {@code line} and {@code decision} are required, and {@code fraction} is ignored when reading. The file may have been
 * saved by a spreadsheet, with another separator or column order. A site or line that a spreadsheet would evaluate as a
 * formula is written after an apostrophe, which reading removes.
 */
public final class TemplateFile {
    private static final long LARGEST_ROW = 1 << 24;

    /** Lets the table reader find the header and check the encoding of the text columns. */
    private static final FieldNames FIELDS =
            new FieldNames(Map.of(Field.TEXT, "line", Field.LABEL, "decision", Field.SITE, "site"));

    private static final String SAVE_AS = "save the file as CSV UTF-8";

    private TemplateFile() {}

    /**
     * Reads a template file, which may be compressed. Use {@link #read(Path, Consumer)} to receive warnings.
     *
     * @param file the file
     * @return the templates, in the order of the rows
     * @throws IOException if the file cannot be read
     * @throws InvalidInputException if the header or a row is invalid
     */
    public static SiteTemplates read(Path file) throws IOException {
        return read(file, warning -> {});
    }

    /**
     * Reads a template file, and reports rows that may not match what they should, as after a spreadsheet has saved the file in
     * another encoding.
     *
     * @param file the file
     * @param warnings receives one message per kind of problem, which starts with the file and lines
     * @return the templates, in the order of the rows
     * @throws IOException if the file cannot be read
     * @throws InvalidInputException if the header or a row is invalid
     */
    public static SiteTemplates read(Path file, Consumer<String> warnings) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, file.toString(), warnings);
        } catch (IOException e) {
            throw new IOException(IoMessages.of(file.toString(), e), e);
        }
    }

    /**
     * Reads a template file from a stream, and closes the stream.
     *
     * @param in the bytes of the file
     * @param name the file name, for messages
     * @return the templates, in the order of the rows
     * @throws IOException if the stream cannot be read
     * @throws InvalidInputException if the header or a row is invalid
     */
    public static SiteTemplates read(InputStream in, String name) throws IOException {
        return read(in, name, warning -> {});
    }

    /**
     * Reads a template file from a stream with the warnings of {@link #read(Path, Consumer)}, and closes the stream.
     *
     * @param in the bytes of the file
     * @param name the file name, for messages
     * @param warnings receives one message per kind of problem
     * @return the templates, in the order of the rows
     * @throws IOException if the stream cannot be read
     * @throws InvalidInputException if the header or a row is invalid
     */
    public static SiteTemplates read(InputStream in, String name, Consumer<String> warnings) throws IOException {
        RecordOptions options = new RecordOptions(name, FIELDS, Optional.empty(), false, LARGEST_ROW);
        try (in;
                InputStream bytes = Decompression.open(in, name, Decompression.USUAL_RATIO);
                DataReader table = DataReaders.open(bytes, options, Optional.of(false))) {
            List<Template> templates = new ArrayList<>();
            TemplateKeys keys = new TemplateKeys();
            Notices doubts = new Notices();
            for (DataRecord record = table.next(); record != null; record = table.next()) {
                if (record.problem().isPresent() || record.row().isEmpty()) {
                    Problem problem = record.problem().orElse(Problem.of("not a table row"));
                    throw new MalformedDataException(record.line(), problem);
                }
                TemplateRow row = new TemplateRow(record.row().get(), record.line());
                Template template = row.parse(keys);
                templates.add(template);
                for (String doubt : row.doubts(template)) {
                    doubts.add(doubt, Phrase.line(name, record.line()));
                }
            }
            doubts.lines().forEach(warnings);
            return SiteTemplates.of(templates);
        } catch (MalformedDataException e) {
            throw InputFiles.invalid(name, withoutSettings(e));
        }
    }

    /** The table reader suggests settings that apply to articles only. */
    private static MalformedDataException withoutSettings(MalformedDataException found) {
        Problem problem = found.problem().isUndecodable() ? found.problem().withRemedy(SAVE_AS) : found.problem();
        return new MalformedDataException(found.line(), problem.fixedTo(Wording.NO_SETTINGS));
    }

    /**
     * Writes a template file in UTF-8 with a byte order mark, without which Excel assumes another encoding. An existing file is
     * replaced only when the new one is complete.
     *
     * @param templates the templates
     * @param file the file; its folder is created if necessary
     * @throws IOException if the file cannot be written
     */
    public static void write(SiteTemplates templates, Path file) throws IOException {
        AtomicFile.write(file, out -> {
            Csv.writeByteOrderMark(out);
            write(templates, out);
        });
    }

    /**
     * Writes a template file to a stream, in UTF-8 without a byte order mark.
     *
     * @param templates the templates
     * @param out the stream, which is flushed and left open
     * @throws IOException if the stream cannot be written
     */
    public static void write(SiteTemplates templates, OutputStream out) throws IOException {
        Writer text = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        text.write(Csv.line(TemplateRow.COLUMNS.toArray()));
        for (Template template : templates.list()) {
            text.write(Csv.line(TemplateRow.format(template)));
        }
        text.flush();
    }
}
