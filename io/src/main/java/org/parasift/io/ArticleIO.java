package org.parasift.io;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.WebPage;
import org.parasift.io.document.Document;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.document.OutputFormat;
import org.parasift.io.document.PredictionFormat;
import org.parasift.io.document.ReadOptions;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.io.internal.predictions.PredictionRecords;
import org.parasift.io.internal.predictions.PredictionUnit;
import org.parasift.io.internal.predictions.TitledPredictions;
import org.parasift.io.internal.write.CleanedRecords;
import org.parasift.io.internal.write.JoinedTexts;
import org.parasift.io.internal.write.JsonArray;
import org.parasift.io.internal.write.OutputTarget;
import org.parasift.io.internal.write.OutputTarget.Scope;

/**
 * Reads and writes articles in every supported format. This is the entry point of {@code parasift-io}.
 *
 * <pre>{@code
 * WebPage page = ArticleIO.fromHtml(html);
 * String story = ArticleCleaner.builtIn().clean(page).text();
 * }</pre>
 *
 * <p>{@link #open(Path)} reads a file or folder one record at a time, and detects format and compression as the command line
 * does. You must close the result, and handle each {@link Document.Failed}: a record that cannot be read causes no exception.
 *
 * <pre>{@code
 * try (Documents documents = ArticleIO.open(Path.of("articles.csv"))) {
 *     ArticleIO.writeCleaned(documents, cleaner, OutputFormat.JSONL, out, failed -> System.err.println(failed.reason()));
 * }
 * }</pre>
 *
 * <p>All methods are thread-safe, but each {@link Documents} is for one thread.
 */
public final class ArticleIO {
    private ArticleIO() {}

    /**
     * Parses an HTML page or fragment for {@link ArticleCleaner#clean(WebPage)}.
     *
     * @param html the markup
     * @return the visible text, one paragraph per block, with the page's structure and declared metadata
     */
    public static WebPage fromHtml(String html) {
        return HtmlText.page("", html);
    }

    /**
     * Cleans an HTML page or fragment, and writes what is kept as CommonMark with GFM tables. For files, see {@link
     * ReadOptions#withMarkdown}.
     *
     * @param html the markup
     * @param url the page's address, against which relative links are resolved; if it is empty, the declared one is used
     * @param cleaner the cleaner
     * @return Markdown with the words of {@code cleaner.clean(fromHtml(html)).text()}
     */
    public static String toMarkdown(String html, String url, ArticleCleaner cleaner) {
        HtmlText.Parsed parsed = HtmlText.parsePage("", html, notice -> {}, true);
        String address = url.isEmpty() ? parsed.page().metadata().url() : url;
        return parsed.outline().orElseThrow().toMarkdown(cleaner.clean(parsed.page()), address);
    }

    /**
     * Opens a file or folder with the default options.
     *
     * @param path the file or folder
     * @return its records, read one at a time; the caller must close them
     * @throws IOException if the path does not exist or the folder cannot be listed
     */
    public static Documents open(Path path) throws IOException {
        return open(path, ReadOptions.DEFAULT);
    }

    /**
     * Opens a file or folder. A record that cannot be read is returned as a {@link Document.Failed}.
     *
     * @param path the file or folder, on the default file system
     * @param options column names, limits and format overrides
     * @return its records, read one at a time; the caller must close them
     * @throws IOException if the path does not exist or the folder cannot be listed
     * @throws InvalidInputException if a folder contains no articles
     */
    public static Documents open(Path path, ReadOptions options) throws IOException {
        return new Documents(InputDocuments.open(path, ReadSettings.of(options)));
    }

    /**
     * Reads records from a stream, which is closed at the end of the input.
     *
     * @param in the bytes, optionally compressed
     * @param name a file name, used for ids, in messages and as a format hint
     * @param options column names, limits and format overrides
     * @return its records, read one at a time; the caller must close them
     */
    public static Documents open(InputStream in, String name, ReadOptions options) {
        return new Documents(InputDocuments.open(in, name, ReadSettings.of(options)));
    }

    /**
     * Cleans all records and writes them as {@code parasift clean --to} does. HTML is written as Markdown if it was read
     * {@linkplain ReadOptions#withMarkdown for that}.
     *
     * @param documents the records, which are consumed but not closed
     * @param cleaner the cleaner
     * @param format the output format
     * @param out receives the output
     * @param onFailure receives each record that could not be read
     * @throws IOException if writing fails
     * @throws InvalidInputException if a record has a column that the table being written lacks
     */
    public static void writeCleaned(
            Documents documents,
            ArticleCleaner cleaner,
            OutputFormat format,
            Appendable out,
            Consumer<Document.Failed> onFailure)
            throws IOException {
        InputDocuments input = documents.input();
        Scope scope = input.isOneFile() ? Scope.ONE_FILE : Scope.SEVERAL_FILES;
        OutputTarget target = new OutputTarget(format, OutputTarget.Choice.OPTION, scope);
        CleanedRecords records =
                new CleanedRecords(new CleanedRecords.Options(target, false, false, false, false), false);
        JoinedTexts joined = new JoinedTexts(true, false);
        while (documents.hasNext()) {
            InputDocument document = documents.nextWithSource();
            joined.expect(document);
            String output = switch (document) {
                case InputDocument.Text text ->
                    records.prepare(text, text.clean(cleaner), "", Optional.empty())
                            .get()
                            .text();
                case InputDocument.Failed failure -> {
                    onFailure.accept(new Document.Failed(failure.id(), failure.reason()));
                    yield records.of(failure).text();
                }
            };
            out.append(
                    format == OutputFormat.TEXT && document instanceof InputDocument.Text
                            ? joined.next(output)
                            : output);
        }
        out.append(records.end(input.header(), input.blank()).text());
        records.correct(input.notices());
    }

    /**
     * Writes a prediction for every paragraph as {@code parasift classify} does. For CSV and TSV, it first scans
     * the local files that have not been opened yet, and adds the column {@code title} if one is a press export in HTML,
     * Word or RTF. Without that column, the headline of such an export follows its paragraphs. So do the headline lines
     * and fields that phrases decide.
     *
     * @param documents the records, which are consumed but not closed
     * @param cleaner supplies the model and the phrase rules
     * @param format the output format
     * @param out receives the output, with an error entry for each record that could not be read
     * @throws IOException if writing fails
     */
    public static void writePredictions(
            Documents documents, ArticleCleaner cleaner, PredictionFormat format, Appendable out) throws IOException {
        boolean hasExport =
                TitledPredictions.isTable(format) && documents.input().hasExportAhead();
        TitledPredictions records = new TitledPredictions(new PredictionRecords(format, false, false, true), hasExport);
        JsonArray array = new JsonArray(format == PredictionFormat.JSON, false);
        out.append(records.header(PredictionUnit.PARAGRAPH));
        while (documents.hasNext()) {
            String predictions = switch (documents.nextWithSource()) {
                case InputDocument.Text text -> records.of(text, text.clean(cleaner), PredictionUnit.PARAGRAPH);
                case InputDocument.Failed failure -> records.of(failure, PredictionUnit.PARAGRAPH);
            };
            out.append(array.next(predictions));
        }
        out.append(array.end());
    }
}
