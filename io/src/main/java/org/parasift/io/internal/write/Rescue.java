package org.parasift.io.internal.write;

import java.io.Serializable;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.internal.text.export.ArticleIds;
import org.parasift.io.internal.data.JsonObject;

/** The exemptions. Immutable, and can be sent to Spark executors. */
@SuppressWarnings("serial") // the collections are serializable
public final class Rescue implements Serializable {
    /** No exemptions. */
    public static final Rescue NONE = new Rescue(new LinkedHashSet<>(), List.of());

    private static final long serialVersionUID = 1;
    private static final Pattern LINE_BREAK = Pattern.compile("\\r\\n?|\\n");

    private final Set<String> ids;
    private final String[] phrases;

    public Rescue(Set<String> ids, List<String> phrases) {
        this.ids = ids;
        this.phrases = phrases.toArray(String[]::new);
    }

    /** Returns an id as it appears on one line of a list. */
    public static String key(String id) {
        return LINE_BREAK.matcher(id).replaceAll(" ").strip();
    }

    public ArticleCleaner applyTo(ArticleCleaner cleaner) {
        return isEmpty()
                ? cleaner
                : cleaner.keepArticlesIf(article -> lists(article.id())).keepArticlesWith(phrases);
    }

    public boolean isEmpty() {
        return ids.isEmpty() && phrases.length == 0;
    }

    public boolean hasIds() {
        return !ids.isEmpty();
    }

    /** Returns whether an id file lists a record's id. */
    public boolean lists(String id) {
        return hasIds() && selectors(id).anyMatch(ids::contains);
    }

    /** Returns the listed ids that are not among those found in the input. */
    public Set<String> unmatched(Collection<String> found) {
        Set<String> missing = new LinkedHashSet<>(ids);
        found.forEach(id -> selectors(id).forEach(missing::remove));
        return missing;
    }

    private static Stream<String> selectors(String id) {
        return ArticleIds.selecting(id).flatMap(Rescue::spellings);
    }

    /** Returns the lines that list an id: the id itself, and the id in quotes as CSV, JSON and Python write it. */
    private static Stream<String> spellings(String id) {
        return Stream.of(id, '"' + id.replace("\"", "\"\"") + '"', JsonObject.quote(id), "'" + id + "'")
                .map(Rescue::key);
    }

    /** Identifies the exemptions in the checkpoint of an interrupted run. */
    public String text() {
        return isEmpty()
                ? ""
                : " rescue " + ids.hashCode() + " " + List.of(phrases).hashCode();
    }
}
