package org.parasift.builder.examples;

import java.util.ArrayList;
import java.util.List;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;

/** A paragraph of a synthetic article. One that is not {@code sure} only provides context for its neighbours. */
public record SyntheticParagraph(String text, boolean spam, String kind, boolean sure) {
    /** A paragraph that does not belong to the article. */
    public static SyntheticParagraph spam(String text, String kind) {
        return new SyntheticParagraph(text, true, kind, true);
    }

    /** A line of the site's layout. */
    public static SyntheticParagraph spam(String text) {
        return spam(text, "furniture");
    }

    /** A paragraph that belongs to the article. */
    public static SyntheticParagraph own(String text) {
        return new SyntheticParagraph(text, false, "layout", true);
    }

    public static SyntheticParagraph of(Example row) {
        return new SyntheticParagraph(row.text(), NewsExamples.isSpam(row), row.kind(), row.isCounted());
    }

    public static List<SyntheticParagraph> of(List<Example> rows) {
        return rows.stream().map(SyntheticParagraph::of).toList();
    }

    public SyntheticParagraph withText(String other) {
        return new SyntheticParagraph(other, spam, kind, sure);
    }

    /** Converts the paragraphs to the rows of one article. */
    public static List<Example> rows(String id, List<SyntheticParagraph> paragraphs, String site) {
        Article article =
                Article.of(id, paragraphs.stream().map(SyntheticParagraph::text).toList());
        List<Example> rows = new ArrayList<>();
        for (SyntheticParagraph part : paragraphs) {
            String label = part.spam ? NewsExamples.SPAM : NewsExamples.ON_TOPIC;
            rows.add(new Example(article, rows.size(), label, part.kind, part.sure ? Sure.YES : Sure.NO, site, 0));
        }
        return rows;
    }
}
