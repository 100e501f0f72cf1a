package org.parasift.bench.quality;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.parasift.train.corpus.Example;
import org.parasift.train.news.ArticleSubject;
import org.parasift.train.news.NewsData;
import org.parasift.train.news.NewsFolds;
import org.parasift.train.news.RawArticle;
import org.parasift.train.news.SplicingArticle;
import org.parasift.train.news.SplicingPool;

/**
 * The material for one fold's spliced test articles, all held out from that fold's model. Both pools have the same host articles
 * and headlines.
 *
 * @param labelled the pool whose inserted prose comes from labelled articles
 * @param unlabelled the pool whose inserted prose comes from unlabelled articles, grouped by the collection's topic tags
 */
record HeldOutPools(SplicingPool labelled, SplicingPool unlabelled) {
    static HeldOutPools of(NewsFolds folds, int fold, LabelledSets sets) {
        NewsData data = folds.data();
        List<SplicingArticle> hosts = labelled(folds.labelled(fold), LabelledSets.DEV, data, sets);
        List<SplicingArticle> others = labelled(folds.labelled(fold), LabelledSets.OTHER, data, sets);
        List<String> headlines = folds.raw(fold).stream()
                .map(RawArticle::title)
                .filter(title -> !title.isEmpty())
                .toList();
        List<SplicingArticle> alike = unlabelled(folds.raw(fold), ArticleSubject.GEOPOLITICS, data);
        List<SplicingArticle> unlike = unlabelled(folds.raw(fold), ArticleSubject.OTHER, data);
        return new HeldOutPools(
                new SplicingPool(hosts, hosts, others, headlines), new SplicingPool(hosts, alike, unlike, headlines));
    }

    /** Lists a set's articles; only paragraphs that are certainly on-topic count as their own prose. */
    private static List<SplicingArticle> labelled(List<Example> rows, String set, NewsData data, LabelledSets sets) {
        Map<String, String> titles = new HashMap<>();
        data.raw().forEach(raw -> titles.put(raw.article().id(), raw.title()));
        return Example.byArticle(sets.rows(set, rows)).entrySet().stream()
                .map(entry -> {
                    Example first = entry.getValue().get(0);
                    Set<Integer> foreign = entry.getValue().stream()
                            .filter(row -> !row.counts() || NewsData.isSpam(row))
                            .map(Example::paragraph)
                            .collect(Collectors.toSet());
                    String title = titles.getOrDefault(entry.getKey(), "");
                    return SplicingArticle.of(first.article(), first.site(), title, data, foreign);
                })
                .toList();
    }

    private static List<SplicingArticle> unlabelled(List<RawArticle> raw, ArticleSubject subject, NewsData data) {
        return raw.stream()
                .filter(article -> ArticleSubject.of(article.topic()) == subject)
                .map(article -> SplicingArticle.of(article, data))
                .toList();
    }
}
