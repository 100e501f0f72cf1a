package org.parasift.cli.command.options;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.parasift.cli.output.Console;
import org.parasift.io.Documents;
import org.parasift.io.document.Document;
import org.parasift.io.document.ReadOptions;
import org.parasift.text.Article;
import org.parasift.train.news.RawArticle;

/** Reads unlabelled articles in any format that {@code classify} accepts. */
public final class UnlabelledArticles {
    private UnlabelledArticles() {}

    /**
     * Reads and numbers the articles of files and folders, since file names may repeat. The site and title come from the
     * record; the site defaults to the file's subfolder. Unreadable records are reported and skipped.
     */
    public static List<RawArticle> read(Console console, List<String> names) throws IOException {
        List<RawArticle> articles = new ArrayList<>();
        try (Documents documents = Documents.open(names, ReadOptions.DEFAULT.withJoined(true), console.in())) {
            read(console, documents, false, text -> articles.add(article(text, articles.size())));
        }
        return articles;
    }

    /** Reads all documents. An unreadable record is reported and skipped, or ends the run if {@code strict}. */
    public static void read(Console console, Documents documents, boolean strict, Consumer<Document.Text> articles)
            throws IOException {
        while (documents.hasNext()) {
            Document document = documents.next();
            console.counts().add(1);
            if (document instanceof Document.Text text) {
                articles.accept(text);
            } else if (document instanceof Document.Failed failed) {
                if (strict) {
                    throw new IOException(failed.reason());
                }
                console.counts().fail(failed.reason());
                console.complain(failed.reason() + " (skipped)");
            }
        }
        console.tell(documents.notices(), documents.replaced());
    }

    private static RawArticle article(Document.Text document, int number) {
        Article own = document.article();
        Article numbered = new Article("unlabelled " + number + " " + own.id(), own.text(), own.paragraphs());
        String title = document.title().strip();
        return new RawArticle(numbered, document.labelledSite(), "", title);
    }
}
