package org.parasift.io.internal.write;

import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.internal.text.export.ArticleIds;
import org.parasift.io.internal.ids.IdQualifier;
import org.parasift.io.internal.ids.QualifiedId;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.record.JsonObject;

/** The articles that the user keeps or drops in place of the topic filter. Immutable, and can be sent to Spark executors. */
@SuppressWarnings("serial") // the collections are serializable
public final class Rescue implements Serializable {
    /** The number of ids that a message lists. */
    public static final int MAX_SHOWN = 5;

    /** Leaves every article to the topic filter. */
    public static final Rescue NONE = new Rescue(Set.of(), List.of(), Set.of());

    private static final long serialVersionUID = 1;
    private static final Pattern LINE_BREAK = Pattern.compile("\\r\\n?|\\n");

    /** An id that a list would lose, or read as another id in quotes. */
    private static final Pattern NEEDS_QUOTES = Pattern.compile("(?s)|\".*\"|'.*'|.*[\\x00-\\x1F\\uFEFF\\p{Cs}].*");

    private final Set<String> ids;
    private final String[] phrases;
    private final Set<String> droppedIds;

    /**
     * Creates the rules. The ids are the {@linkplain #key stripped} lines of their lists.
     *
     * @param ids the articles to keep
     * @param phrases the phrases whose articles are kept, unless they are in {@code droppedIds}
     * @param droppedIds the articles to drop, unless they are in {@code ids}
     */
    public Rescue(Set<String> ids, List<String> phrases, Set<String> droppedIds) {
        this.ids = ids;
        this.droppedIds = droppedIds;
        this.phrases = phrases.toArray(String[]::new);
    }

    /** Returns an id as it appears on one line of a list. */
    public static String key(String id) {
        return LINE_BREAK.matcher(id).replaceAll(" ").strip();
    }

    /** Returns the line of a list that stands for an id and no other: the id itself if possible, or else a JSON string. */
    public static String line(String id) {
        return id.equals(id.strip()) && !NEEDS_QUOTES.matcher(id).matches() ? id : JsonObject.quote(id);
    }

    public ArticleCleaner applyTo(ArticleCleaner cleaner) {
        return isEmpty()
                ? cleaner
                : cleaner.keepArticlesIf(article -> keeps(article.id()))
                        .keepArticlesWith(phrases)
                        .dropArticlesIf(article -> drops(article.id()));
    }

    public boolean isEmpty() {
        return !hasIds() && phrases.length == 0;
    }

    public boolean hasIds() {
        return !ids.isEmpty() || !droppedIds.isEmpty();
    }

    /** Returns whether an id file lists a record's id. */
    public boolean lists(String id) {
        return keeps(id) || drops(id);
    }

    /** Returns whether an id file has this qualified id itself, as opposed to the id that the record shares. */
    public boolean names(QualifiedId qualified) {
        String id = qualified.id();
        return spellings(id).anyMatch(ids::contains) || exactSpellings(id).anyMatch(droppedIds::contains);
    }

    /** Qualifies the ids that the id files have in that form, without knowing which ids repeat. */
    public IdQualifier qualifier() {
        return hasIds() ? IdQualifier.selecting(this::names) : IdQualifier.NONE;
    }

    /** Lists the first few ids for a message. */
    public static String quoteFirst(Collection<String> ids) {
        List<String> shown = ids.stream().limit(MAX_SHOWN).map(Quoting::quote).toList();
        return String.join(", ", shown) + (ids.size() > MAX_SHOWN ? ", …" : "");
    }

    private boolean keeps(String id) {
        return !ids.isEmpty() && selectors(id).anyMatch(ids::contains);
    }

    /** Returns whether a record is dropped because of its id. */
    public boolean drops(String id) {
        return !droppedIds.isEmpty() && exactSpellings(id).anyMatch(droppedIds::contains) && !keeps(id);
    }

    /** Returns the ids to keep that are not among those found in the input. */
    public Set<String> unmatched(Collection<String> found) {
        Set<String> missing = new LinkedHashSet<>(ids);
        found.forEach(id -> selectors(id).forEach(missing::remove));
        return missing;
    }

    /** Returns the ids to drop that are not among those found in the input. */
    public Set<String> unmatchedDrops(Collection<String> found) {
        Set<String> missing = new LinkedHashSet<>(droppedIds);
        found.forEach(id -> exactSpellings(id).forEach(missing::remove));
        return missing;
    }

    /** Returns the warnings about the listed ids that are not among those found in the input. */
    public List<Problem> warnings(Collection<String> found) {
        return Stream.concat(
                        warning(Setting.KEEP_IDS, unmatched(found)), warning(Setting.DROP_IDS, unmatchedDrops(found)))
                .toList();
    }

    private static Stream<Problem> warning(Setting list, Set<String> ids) {
        return ids.isEmpty()
                ? Stream.empty()
                : Stream.of(Problem.of(NumberFormats.count(ids.size(), "id") + " matched no record: " + quoteFirst(ids))
                        .at(Phrase.of(list)));
    }

    /** Returns the lines that keep an id. An id that several records have keeps them all. */
    private static Stream<String> selectors(String id) {
        return Stream.concat(ArticleIds.selecting(id), Stream.of(ArticleIds.withoutQualifier(id)))
                .distinct()
                .flatMap(Rescue::spellings);
    }

    /** Returns the lines that list an id: the id itself, and the id in quotes as CSV, JSON and Python write it. */
    private static Stream<String> spellings(String id) {
        return Stream.concat(Stream.of(id), quoted(id)).map(Rescue::key);
    }

    /** Returns the lines that drop an id. They do not match similar ids, as those that keep it do, because that would lose articles. */
    private static Stream<String> exactSpellings(String id) {
        return Stream.concat(Stream.of(line(id)), quoted(id));
    }

    private static Stream<String> quoted(String id) {
        return Stream.of('"' + id.replace("\"", "\"\"") + '"', JsonObject.quote(id), "'" + id + "'");
    }

    /** Identifies the rules in the checkpoint of an interrupted run. */
    public String text() {
        return isEmpty()
                ? ""
                : " rescue " + ids.hashCode() + " " + List.of(phrases).hashCode()
                        + (droppedIds.isEmpty() ? "" : " drop " + checksum(droppedIds));
    }

    /** The hash code of a set is a sum, which is the same for the ids 1 and 4 as for 2 and 3. */
    private static long checksum(Set<String> lines) {
        CRC32C sum = new CRC32C();
        sum.update(String.join("\n", new TreeSet<>(lines)).getBytes(StandardCharsets.UTF_8));
        return sum.getValue();
    }
}
