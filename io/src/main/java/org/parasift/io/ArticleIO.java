package org.parasift.io;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.parasift.io.document.Document;
import org.parasift.io.document.ReadOptions;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.io.Notices;
import org.parasift.train.io.RecordOptions;
import org.parasift.train.io.WrittenText;

/**
 * Reads and writes articles in every supported format. This is the entry point of {@code parasift-io}.
 *
 * <pre>{@code
 * Article page = ArticleIO.fromHtml(html);
 * String story = ArticleCleaner.builtIn().clean(page).text();
 * }</pre>
 *
 * <p>Format, compression and charset are detected as on the command line. All methods are thread-safe.
 */
public final class ArticleIO {
    private static final RecordOptions VALUES = ReadOptions.DEFAULT.ofRecords("value", true);

    private ArticleIO() {}

    /**
     * Extracts the visible text of an HTML page or fragment, one paragraph per block.
     *
     * @param html the markup
     * @return an article with an empty id; its offsets refer to the extracted text
     */
    public static Article fromHtml(String html) {
        return ParagraphSplitter.split("", HtmlText.of(html));
    }

    /**
     * Interprets a string as the readers interpret a table cell or JSON field.
     *
     * @param value plain text, HTML, or a list of paragraphs in JSON or Python syntax
     * @return an article with an empty id; its offsets refer to the extracted text
     */
    public static Article fromValue(String value) {
        return ParagraphSplitter.split("", new WrittenText(VALUES, new Notices()).of(value, 0));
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
     * @throws org.parasift.io.document.InvalidInputException if a folder contains no articles
     */
    public static Documents open(Path path, ReadOptions options) throws IOException {
        String name = path.toFile().getPath();
        if (Files.notExists(path)) {
            throw new NoSuchFileException(name);
        }
        return Documents.open(
                List.of(name.equals(Documents.STANDARD_INPUT) ? "./" + name : name),
                options,
                InputStream.nullInputStream());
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
        return Documents.of(List.of(name), name.substring(0, name.lastIndexOf('/') + 1), options, ignored -> in);
    }
}
