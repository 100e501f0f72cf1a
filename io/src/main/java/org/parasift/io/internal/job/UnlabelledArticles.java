package org.parasift.io.internal.job;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.field.Field;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.text.Article;

/** Reads unlabelled articles in any format that {@code classify} accepts. */
public final class UnlabelledArticles {
    private UnlabelledArticles() {}

    /**
     * Reads and numbers the articles of files and folders, since file names may repeat. The site comes from the
     * record, and defaults to the file's subfolder. Unreadable records are reported and skipped.
     */
    public static List<UnlabelledArticle> read(JobContext context, List<String> names, ReadSettings options)
            throws IOException {
        List<UnlabelledArticle> articles = new ArrayList<>();
        addTo(articles, context, names, options);
        return articles;
    }

    /**
     * Reads the articles that accompany labelled data. The options describe that data, so they apply here only if the first
     * record cannot be read without them.
     */
    public static List<UnlabelledArticle> readBesideLabels(
            JobContext context, List<String> names, ReadSettings ofLabels) throws IOException {
        boolean files = names.stream().allMatch(name -> Files.isRegularFile(Path.of(name)));
        boolean own = files && !begins(names, ReadSettings.DEFAULT) && begins(names, ofLabels);
        return read(context, names, own ? ofLabels : ReadSettings.DEFAULT);
    }

    /** Reads with the user's options, except for the files and folders whose first record can be read only without them. */
    public static List<UnlabelledArticle> readWhereApplicable(
            JobContext context, List<String> names, ReadSettings options) throws IOException {
        List<String> withOptions = new ArrayList<>();
        List<UnlabelledArticle> articles = new ArrayList<>();
        for (String name : names) {
            List<String> input = List.of(name);
            if (InputFiles.isRereadable(name) && !begins(input, options) && begins(input, ReadSettings.DEFAULT)) {
                context.complain(name + ": ignored the column and format options, which do not fit this input");
                addTo(articles, context, input, ReadSettings.DEFAULT);
            } else {
                withOptions.add(name);
            }
        }
        if (!withOptions.isEmpty()) {
            addTo(articles, context, withOptions, options);
        }
        return articles;
    }

    private static void addTo(
            List<UnlabelledArticle> articles, JobContext context, List<String> names, ReadSettings options)
            throws IOException {
        forEach(context, names, options, false, text -> articles.add(article(text, articles.size())));
    }

    private static boolean begins(List<String> names, ReadSettings options) throws IOException {
        try (InputDocuments documents = InputDocuments.open(names, options, InputStream.nullInputStream())) {
            return documents.hasNext() && documents.next() instanceof InputDocument.Text;
        }
    }

    /** Passes on articles that accompany a command's main input. A text column other than the default is never replaced. */
    public static void forEach(
            JobContext context,
            List<String> names,
            ReadSettings options,
            boolean strict,
            Consumer<InputDocument.Text> articles)
            throws IOException {
        Predicate<Field> isNamed =
                field -> field == Field.TEXT && !options.text().equals(field.usual());
        JobInput input = new JobInput(context, names, options, isNamed, 1, strict);
        input.selectColumns();
        input.read(articles);
    }

    private static UnlabelledArticle article(InputDocument.Text document, int number) {
        Article own = document.article();
        Article numbered = new Article("unlabelled " + number + " " + own.id(), own.text(), own.paragraphs());
        return new UnlabelledArticle(numbered, document.labelledSite(), document.title());
    }
}
