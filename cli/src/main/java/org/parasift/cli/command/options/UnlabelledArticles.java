package org.parasift.cli.command.options;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.parasift.cli.internal.columns.CommandColumns;
import org.parasift.cli.output.Console;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.text.Article;

/** Reads unlabelled articles in any format that {@code classify} accepts. */
public final class UnlabelledArticles {
    private UnlabelledArticles() {}

    /**
     * Reads and numbers the articles of files and folders, since file names may repeat. The site comes from the
     * record, and defaults to the file's subfolder. Unreadable records are reported and skipped.
     */
    public static List<UnlabelledArticle> read(Console console, List<String> names, ReadSettings options)
            throws IOException {
        List<UnlabelledArticle> articles = new ArrayList<>();
        addTo(articles, console, names, options);
        return articles;
    }

    /**
     * Reads the articles that accompany labelled data. The options describe that data, so they apply here only if the first
     * record cannot be read without them.
     */
    public static List<UnlabelledArticle> read(Console console, List<String> names, DataOptions ofLabels)
            throws IOException {
        boolean files = names.stream().allMatch(name -> Files.isRegularFile(Path.of(name)));
        boolean own = files && !begins(names, ReadSettings.DEFAULT) && begins(names, ofLabels.readOptions());
        return read(console, names, own ? ofLabels.readOptions() : ReadSettings.DEFAULT);
    }

    /** Reads with the user's options, except for the files and folders whose first record can be read only without them. */
    public static List<UnlabelledArticle> readWhereApplicable(Console console, List<String> names, ReadSettings options)
            throws IOException {
        List<String> withOptions = new ArrayList<>();
        List<UnlabelledArticle> articles = new ArrayList<>();
        for (String name : names) {
            List<String> input = List.of(name);
            boolean rereadable = Files.isRegularFile(Path.of(name)) || Files.isDirectory(Path.of(name));
            if (rereadable && !begins(input, options) && begins(input, ReadSettings.DEFAULT)) {
                console.complain(name + ": ignored the column and format options, which do not fit this input");
                addTo(articles, console, input, ReadSettings.DEFAULT);
            } else {
                withOptions.add(name);
            }
        }
        if (!withOptions.isEmpty()) {
            addTo(articles, console, withOptions, options);
        }
        return articles;
    }

    private static void addTo(
            List<UnlabelledArticle> articles, Console console, List<String> names, ReadSettings options)
            throws IOException {
        try (InputDocuments documents = CommandColumns.open(names, options, console)) {
            read(console, documents, false, text -> articles.add(article(text, articles.size())));
        }
    }

    private static boolean begins(List<String> names, ReadSettings options) throws IOException {
        try (InputDocuments documents = InputDocuments.open(names, options, InputStream.nullInputStream())) {
            return documents.hasNext() && documents.next() instanceof InputDocument.Text;
        }
    }

    /** Reads all documents. An unreadable record is reported and skipped, or ends the run if {@code strict}. */
    public static void read(
            Console console, InputDocuments documents, boolean strict, Consumer<InputDocument.Text> articles)
            throws IOException {
        while (documents.hasNext()) {
            InputDocument document = documents.next();
            console.counts().add(1);
            if (document instanceof InputDocument.Text text) {
                articles.accept(text);
            } else if (document instanceof InputDocument.Failed failed) {
                if (strict) {
                    throw new IOException(failed.reason());
                }
                console.counts().fail(failed.reason());
                console.complain(failed.reason() + " (skipped)");
            }
        }
        console.tell(documents.notices(), documents.replaced());
    }

    private static UnlabelledArticle article(InputDocument.Text document, int number) {
        Article own = document.article();
        Article numbered = new Article("unlabelled " + number + " " + own.id(), own.text(), own.paragraphs());
        return new UnlabelledArticle(numbered, document.labelledSite(), document.title());
    }
}
