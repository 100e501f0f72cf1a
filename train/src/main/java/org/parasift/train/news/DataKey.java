package org.parasift.train.news;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Hashes;

/**
 * Identifies {@link NewsData} in a cache key. The hashes of its files are not enough: a caller may have filtered the
 * rows, read the label files in another order, or used two files with the same name.
 */
final class DataKey {
    private DataKey() {}

    static SortedMap<String, String> of(NewsData data) {
        SortedMap<String, String> key = new TreeMap<>(data.hashes());
        key.put("labelled rows", hashRows(data.labelled()));
        key.put("page rows", hashRows(data.pages()));
        key.put("unlabelled articles", hash(data.raw(), DataKey::describe));
        key.put("headlines", hash(data.headlines(), headline -> headline));
        return key;
    }

    private static String hashRows(List<Example> rows) {
        return hash(List.copyOf(Example.byArticle(rows).values()), article -> {
            StringBuilder text = new StringBuilder(describe(article.get(0).article()));
            article.forEach(
                    row -> text.append(List.of(row.paragraph(), row.label(), row.kind(), row.sure(), row.site())));
            return text.toString();
        });
    }

    private static String describe(RawArticle raw) {
        return describe(raw.article()) + List.of(raw.site(), raw.title(), raw.subject());
    }

    private static String describe(Article article) {
        return article.id() + "\n" + article.text() + "\n";
    }

    private static <T> String hash(List<T> items, Function<T, String> description) {
        return sha256(items.stream().map(description).map(DataKey::sha256).collect(Collectors.joining()));
    }

    private static String sha256(String text) {
        return Hashes.sha256(text.getBytes(StandardCharsets.UTF_8));
    }
}
