package org.parasift.train.news;

import java.util.ArrayList;
import java.util.List;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;

/** A paragraph of a synthetic article. One that is not {@code sure} only provides context for its neighbours. */
record SyntheticParagraph(String text, boolean spam, String kind, boolean sure) {
    /** A paragraph that does not belong to the article. */
    static SyntheticParagraph spam(String text, String kind) {
        return new SyntheticParagraph(text, true, kind, true);
    }

    /** A line of the site's layout. */
    static SyntheticParagraph spam(String text) {
        return spam(text, "furniture");
    }

    /** A paragraph that belongs to the article. */
    static SyntheticParagraph own(String text) {
        return new SyntheticParagraph(text, false, "layout", true);
    }

    static SyntheticParagraph of(Example row) {
        return new SyntheticParagraph(row.text(), NewsData.isSpam(row), row.kind(), row.counts());
    }

    static List<SyntheticParagraph> of(List<Example> rows) {
        return rows.stream().map(SyntheticParagraph::of).toList();
    }

    SyntheticParagraph withText(String other) {
        return new SyntheticParagraph(other, spam, kind, sure);
    }

    /** Returns the first paragraphs of an article; those that may not be its own prose are not sure. */
    static List<SyntheticParagraph> beginning(SplicingArticle article, int size) {
        List<SyntheticParagraph> paragraphs = new ArrayList<>();
        for (int p = 0; p < size; p++) {
            boolean sure = article.proseWords().get(p) >= SplicingPool.PROSE_WORDS;
            paragraphs.add(new SyntheticParagraph(article.paragraphs().get(p), false, "body", sure));
        }
        return paragraphs;
    }

    /** Converts the paragraphs to the rows of one article. */
    static List<Example> rows(String id, List<SyntheticParagraph> paragraphs, String site) {
        Article article =
                Article.of(id, paragraphs.stream().map(SyntheticParagraph::text).toList());
        List<Example> rows = new ArrayList<>();
        for (SyntheticParagraph part : paragraphs) {
            String label = part.spam ? NewsData.SPAM : NewsData.ON_TOPIC;
            rows.add(new Example(article, rows.size(), label, part.kind, part.sure ? Sure.YES : Sure.NO, site, 0));
        }
        return rows;
    }
}
