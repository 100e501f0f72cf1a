package org.parasift.train.news;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;

/** Generates whole pages, of which few are labelled: an article between another site's menu and footer. */
final class SyntheticPages {
    private static final String PREFIX = "page-";

    /** The minimum number of lines in a menu or footer. */
    private static final int MIN_LINES = 5;

    private SyntheticPages() {}

    /** Returns the rows of pages named {@code page-i}, with their original labels. Unlabelled articles supply the titles. */
    static List<Example> make(NewsData data, int pages, long seed) {
        List<List<Example>> stories =
                List.copyOf(Example.byArticle(data.labelled()).values());
        List<List<Example>> heads = new ArrayList<>();
        List<List<Example>> feet = new ArrayList<>();
        for (List<Example> page : Example.byArticle(data.pages()).values()) {
            int first = 0;
            while (first < page.size() && NewsData.isSpam(page.get(first))) {
                first++;
            }
            int last = page.size();
            while (last > first && NewsData.isSpam(page.get(last - 1))) {
                last--;
            }
            if (first < last && first >= MIN_LINES) {
                heads.add(page.subList(0, first));
            }
            if (first < last && page.size() - last >= MIN_LINES) {
                feet.add(page.subList(last, page.size()));
            }
        }
        List<Example> rows = new ArrayList<>();
        if (stories.isEmpty() || heads.isEmpty() || feet.isEmpty()) {
            return rows;
        }
        Map<String, String> titles = new LinkedHashMap<>();
        data.raw().forEach(raw -> titles.put(raw.article().id(), raw.title()));
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < pages; i++) {
            List<Example> story = stories.get(random.nextInt(stories.size()));
            List<Example> parts = new ArrayList<>();
            if (random.nextInt(4) > 0) {
                parts.addAll(heads.get(random.nextInt(heads.size())));
            }
            Example first = story.get(0);
            String title = titles.getOrDefault(first.article().id(), "");
            if (!title.isEmpty() && !title.equals(first.text())) {
                SyntheticParagraph line = new SyntheticParagraph(title, false, SyntheticArticles.TITLE, true);
                parts.addAll(SyntheticParagraph.rows("", List.of(line), ""));
            }
            parts.addAll(story);
            if (random.nextInt(4) > 0) {
                parts.addAll(feet.get(random.nextInt(feet.size())));
            }
            Article page =
                    Article.of(PREFIX + i, parts.stream().map(Example::text).toList());
            for (int p = 0; p < parts.size(); p++) {
                Example part = parts.get(p);
                rows.add(new Example(page, p, part.label(), part.kind(), part.sure(), first.site(), 0));
            }
        }
        return rows;
    }
}
