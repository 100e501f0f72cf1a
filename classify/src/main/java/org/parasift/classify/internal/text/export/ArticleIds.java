package org.parasift.classify.internal.text.export;

import java.util.Collection;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.text.Article;

/**
 * Keeps stored lists of ids valid for articles that had a shorter id: before their file was split as a press export, or before
 * it was read together with another file of its name.
 */
public final class ArticleIds {
    /** Starts an id that has its file's path, because the name is also another file's. */
    private static final String PATH_START = "./";

    /** The id of a whole Word file has its suffix, and that of a page does not. Neither has the folder. */
    private static final Pattern EXPORTED =
            Pattern.compile("(?is)(?:(?<word>.+\\.doc[xm])|(?<page>.+)\\.m?html?):\\d++");

    /** The suffixes that a file's plain id lacks. */
    private static final Pattern SUFFIX = Pattern.compile(
            "(?i)(\\.(te?xt|md|markdown|[ct]sv|tab|jsonl?|ndjson|jl"
                    + "|[mx]?html?|[mx]ht|eml|w?arc|wet|xml|tei|nitf|rss|atom|xls[xm]|parquet))?(\\.(gz|zst|xz|br))?(?=(:\\d+)?$)");

    /** What tells records with the same id apart: the position, or the first row of a further article of paragraph rows. */
    private static final Pattern QUALIFIER = Pattern.compile("(#row\\d+)?(#[^#]*:\\d+)?$");

    private ArticleIds() {}

    /** Returns {@code 17} for {@code 17#july:3}. What looks like a qualifier may also be part of a user's own id. */
    public static String withoutQualifier(String id) {
        return id.indexOf('#') < 0 ? id : QUALIFIER.matcher(id).replaceFirst("");
    }

    /**
     * Returns the ids that select an article: its own, and the shorter ones that it may have had. {@code may/a.docx:1} is also
     * selected by {@code a.docx}, and {@code ./may/4.txt} by {@code 4}.
     */
    public static Stream<String> selecting(String id) {
        Stream<String> own = Stream.concat(Stream.of(id), shorterPaths(id));
        Matcher file = EXPORTED.matcher(id.substring(id.lastIndexOf('/') + 1));
        if (!file.matches()) {
            return own;
        }
        return Stream.concat(own, Stream.of(file.group("word") == null ? file.group("page") : file.group("word")));
    }

    /** Returns a test for the articles that a list selects. Their ids are not qualified, although those in the list may be. */
    public static Predicate<Article> listedIn(Collection<String> ids) {
        Set<String> listed =
                ids.stream().flatMap(id -> Stream.of(id, withoutQualifier(id))).collect(Collectors.toUnmodifiableSet());
        return article -> Stream.concat(selecting(article.id()), Stream.of(withoutRow(article.id())))
                .anyMatch(listed::contains);
    }

    private static String withoutRow(String id) {
        return id.contains("#row") ? withoutQualifier(id) : id;
    }

    private static Stream<String> shorterPaths(String id) {
        if (!id.startsWith(PATH_START)) {
            return Stream.empty();
        }
        return IntStream.range(0, id.length())
                .filter(i -> id.charAt(i) == '/')
                .mapToObj(slash -> id.substring(slash + 1))
                .flatMap(path -> Stream.of(path, SUFFIX.matcher(path).replaceFirst("")));
    }
}
