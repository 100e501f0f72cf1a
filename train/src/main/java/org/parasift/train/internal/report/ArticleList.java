package org.parasift.train.internal.report;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.CleanedArticle;
import org.parasift.io.internal.field.Site;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.write.Rescue;
import org.parasift.text.Article;

/** The articles nearest the topic threshold, each with its full text, so that the user can search and tick them. */
final class ArticleList {
    private static final int MAX_TITLE = 160;
    private static final int MAX_LEAD = 280;
    private static final int MAX_ID = 2048;
    private static final int MAX_URL = 2048;
    private static final int MAX_TEXT = 100_000;

    /** Shorter paragraphs, such as bylines and dates, are not used as the lead if a longer one exists. */
    private static final int MIN_LEAD = 60;

    private final Ranking nearest;
    private final int maxArticles;
    private final int maxChars;

    ArticleList(int maxArticles, int maxChars) {
        this.nearest = new Ranking(maxArticles, maxChars);
        this.maxArticles = maxArticles;
        this.maxChars = maxChars;
    }

    /**
     * Adds an article.
     *
     * @param url its address, or an empty string
     * @param nearness higher for an article that is nearer the threshold
     */
    void add(ReportedArticle article, String url, double nearness) {
        long size = (long) article.title().length()
                + article.cleaned().original().text().length();
        nearest.add(nearness, (int) Math.min(size, MAX_TEXT), () -> describe(article, url));
    }

    long count() {
        return nearest.count;
    }

    Optional<View> view(String name, String heading) {
        if (count() == 0) {
            return Optional.empty();
        }
        List<View> listed = nearest.items();
        long cut = listed.stream()
                .filter(item -> Boolean.TRUE.equals(item.get("isCut")))
                .count();
        return Optional.of(nearest.view(heading)
                .and("name", name)
                .and("incomplete", cut > 0 || listed.size() < count())
                .unlessZero("cut", cut, "longer article")
                .and("maxArticles", NumberFormats.grouped(maxArticles))
                .and("maxChars", NumberFormats.grouped(maxChars))
                .and("maxText", NumberFormats.grouped(MAX_TEXT)));
    }

    private static View describe(ReportedArticle article, String url) {
        double probability = article.topic().probability().orElseThrow();
        List<String> story = story(article.anyTopic());
        String firstLine = story.isEmpty() ? "" : story.get(0);
        String title = article.title().isBlank() ? firstLine : article.title().strip();
        String text = fullText(article);
        // Percent-encoding carries the line of the id file exactly; HTML cannot contain every character.
        String key = article.id().length() > MAX_ID
                ? ""
                : URLEncoder.encode(Rescue.line(article.id()), StandardCharsets.UTF_8);
        return View.of("key", key)
                .and("id", shorten(article.id(), MAX_TITLE))
                .and("site", shorten(article.site(), MAX_TITLE))
                .and("url", Site.isUrl(url) && url.length() <= MAX_URL ? url : "")
                .and("title", shorten(title, MAX_TITLE))
                .and("lead", shorten(lead(story, title), MAX_LEAD))
                .and("text", shorten(text, MAX_TEXT))
                .and("isCut", text.length() > MAX_TEXT)
                .and("exact", Double.toString(probability))
                .and("probability", NumberFormats.score(Math.floor(1000 * probability) / 1000));
    }

    /** Returns the paragraphs that are not boilerplate, or all if there are none. */
    private static List<String> story(CleanedArticle article) {
        int count = article.verdicts().size();
        return IntStream.range(0, count)
                .filter(p -> !article.isRemoved(p) || article.removedCount() == count)
                .mapToObj(p -> article.isRemoved(p) ? article.original().text(p) : article.text(p))
                .map(String::strip)
                .toList();
    }

    private static String lead(List<String> story, String title) {
        List<String> body = story.stream()
                .filter(text -> !text.equals(title) || text.length() > MAX_TITLE)
                .toList();
        boolean hasProse = body.stream().anyMatch(text -> text.length() >= MIN_LEAD);
        return body.stream()
                .dropWhile(text -> hasProse && text.length() < MIN_LEAD)
                .limit(3)
                .collect(Collectors.joining(" "));
    }

    /** Returns every paragraph, after the title if that is too long for the heading. */
    private static String fullText(ReportedArticle article) {
        Article original = article.cleaned().original();
        String text = IntStream.range(0, original.paragraphs().size())
                .mapToObj(original::text)
                .collect(Collectors.joining("\n"));
        return article.title().length() > MAX_TITLE ? article.title() + "\n" + text : text;
    }

    private static String shorten(String text, int limit) {
        if (text.length() <= limit) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(limit - 1)) ? limit - 1 : limit) + "…";
    }
}
