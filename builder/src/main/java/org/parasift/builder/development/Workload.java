package org.parasift.builder.development;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.parasift.classify.ArticleCleaner;
import org.parasift.io.ArticleIO;
import org.parasift.io.Documents;
import org.parasift.io.document.Document;
import org.parasift.train.internal.markup.LabelledPage;

/**
 * The articles on which models are timed: the first {@value #SAMPLE_BYTES} bytes of text in a file.
 *
 * @param file the path in the data folder
 */
record Workload(String title, String file, Reader reader) {
    /** Large enough to hold hundreds of articles, and small enough for many rounds. */
    private static final int SAMPLE_BYTES = 1_000_000;

    /** An article with the UTF-8 size of its text, and the call that cleans it. */
    record Input(int bytes, Consumer<ArticleCleaner> clean) {}

    /** Reads the sample of a file. */
    interface Reader {
        List<Input> read(Path path) throws IOException;
    }

    private interface Converter<T> {
        Input convert(T record) throws IOException;
    }

    /** Creates a workload of articles as {@code clean} reads them. */
    static Workload ofArticles(String title, String file) {
        return new Workload(title, file, Workload::articles);
    }

    /** Creates a workload of web pages, which are parsed before the timing starts. */
    static Workload ofPages(String title, String file) {
        return new Workload(title, file, path -> first(PageSet.read(path).iterator(), Workload::page));
    }

    List<Input> sample(Path folder) throws IOException {
        return reader.read(folder.resolve(file));
    }

    private static List<Input> articles(Path path) throws IOException {
        try (Documents documents = ArticleIO.open(path)) {
            return first(documents, Workload::article);
        }
    }

    private static <T> List<Input> first(Iterator<T> records, Converter<T> converter) throws IOException {
        List<Input> sample = new ArrayList<>();
        long bytes = 0;
        while (bytes < SAMPLE_BYTES && records.hasNext()) {
            Input input = converter.convert(records.next());
            sample.add(input);
            bytes += input.bytes;
        }
        return sample;
    }

    private static Input article(Document document) throws IOException {
        if (document instanceof Document.Failed failed) {
            throw new IOException(failed.reason());
        }
        Document.Text record = (Document.Text) document;
        String title = record.title();
        String text = record.article().text();
        return new Input(
                size(text), cleaner -> cleaner.withTitle(title).clean(text).text());
    }

    private static Input page(LabelledPage page) {
        return new Input(
                size(page.page().article().text()),
                cleaner -> cleaner.clean(page.page()).text());
    }

    private static int size(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
