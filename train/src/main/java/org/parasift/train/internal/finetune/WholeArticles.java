package org.parasift.train.internal.finetune;

import java.util.List;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Example;

/** Reads standalone texts as whole articles. */
public final class WholeArticles {
    // A text with fewer lines and characters is taken for a paragraph.
    private static final int MIN_LINES = 3;
    private static final int MIN_LENGTH = 1000;

    private WholeArticles() {}

    /** Returns whether most texts are articles rather than paragraphs. */
    public static boolean areMostOf(List<Example> texts) {
        long articles = texts.stream()
                .map(Example::text)
                .filter(text -> text.length() >= MIN_LENGTH
                        || text.lines().filter(line -> !line.isBlank()).count() >= MIN_LINES)
                .count();
        return 2 * articles > texts.size();
    }

    /** Splits a text as cleaning does, and gives its label to each paragraph. */
    public static List<Example> paragraphs(Example text) {
        Article split = ParagraphSplitter.split(text.article().id(), text.text());
        Article article = split.paragraphs().isEmpty() ? text.article() : split;
        return article.paragraphs().stream()
                .map(paragraph -> new Example(
                        article,
                        paragraph.index(),
                        text.label(),
                        text.kind(),
                        text.sure(),
                        text.site(),
                        text.line(),
                        text.metadata()))
                .toList();
    }
}
