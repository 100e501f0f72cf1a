package org.parasift.train.news.internal.builtin;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.parasift.train.corpus.Example;
import org.parasift.train.news.internal.examples.Kinds;
import org.parasift.train.news.internal.examples.NewsExamples;
import org.parasift.train.news.internal.examples.SourceTexts;
import org.parasift.train.news.internal.examples.SyntheticParagraph;

/** Generates whole pages, of which few are labelled: an article between another site's menu and footer. */
public final class SyntheticPages {
    private static final String PREFIX = "page-";

    /** The minimum number of lines in a menu or footer. */
    private static final int MIN_LINES = 5;

    private SyntheticPages() {}

    /** Returns the rows of pages named {@code page-i}, with their original labels. */
    public static List<Example> make(SourceTexts data, int pages, long seed) {
        List<List<Example>> stories =
                List.copyOf(Example.byArticle(data.labelled()).values());
        List<List<Example>> heads = new ArrayList<>();
        List<List<Example>> feet = new ArrayList<>();
        for (List<Example> page : Example.byArticle(data.pages()).values()) {
            List<Boolean> spam = page.stream().map(NewsExamples::isSpam).toList();
            int first = spam.indexOf(false);
            int end = spam.lastIndexOf(false) + 1;
            if (first >= MIN_LINES) {
                heads.add(page.subList(0, first));
            }
            if (first >= 0 && page.size() - end >= MIN_LINES) {
                feet.add(page.subList(end, page.size()));
            }
        }
        List<Example> rows = new ArrayList<>();
        if (stories.isEmpty() || heads.isEmpty() || feet.isEmpty()) {
            return rows;
        }
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < pages; i++) {
            List<Example> story = stories.get(random.nextInt(stories.size()));
            List<SyntheticParagraph> parts = new ArrayList<>();
            if (random.nextInt(4) > 0) {
                parts.addAll(SyntheticParagraph.of(heads.get(random.nextInt(heads.size()))));
            }
            Example first = story.get(0);
            String title = data.titles().getOrDefault(first.article().id(), "");
            if (!title.isEmpty() && !title.equals(first.text())) {
                parts.add(new SyntheticParagraph(title, false, Kinds.TITLE, true));
            }
            parts.addAll(SyntheticParagraph.of(story));
            if (random.nextInt(4) > 0) {
                parts.addAll(SyntheticParagraph.of(feet.get(random.nextInt(feet.size()))));
            }
            rows.addAll(SyntheticParagraph.rows(PREFIX + i, parts, first.site()));
        }
        return rows;
    }
}
