package org.parasift.train.internal.report;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.io.internal.field.Site;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.write.Rescue;
import org.parasift.text.Article;

/**
 * An article as an {@link ArticleList} shows it.
 *
 * @param url its address, or an empty string
 * @param isKeptById whether {@code --keep-ids} lists it, so that marking it as off-topic would have no effect
 * @param problem why its result could not be written, or an empty string
 */
record ArticleEntry(ReportedArticle reported, String url, boolean isKeptById, String problem)
        implements ArticleList.Entry {
    private static final int MAX_TITLE = 160;
    private static final int MAX_LEAD = 280;
    private static final int MAX_ID = 2048;
    private static final int MAX_URL = 2048;

    /** Shorter paragraphs, such as bylines and dates, are not used as the lead if a longer one exists. */
    private static final int MIN_LEAD = 60;

    /** Returns the probability by which the topic filter decided; empty if it is off or had nothing to check. */
    OptionalDouble probability() {
        boolean hasText = !reported.cleaned().original().text().isBlank();
        return hasText && CleaningResult.of(reported.cleaned()).topicFilter().isPresent()
                ? reported.topic().probability()
                : OptionalDouble.empty();
    }

    @Override
    public View brief() {
        String id = reported.id();
        // Percent-encoding carries the line of the id file exactly; HTML cannot contain every character.
        String key = id.length() > MAX_ID ? "" : URLEncoder.encode(Rescue.line(id), StandardCharsets.UTF_8);
        View view = View.of("key", key)
                .and("hasLongId", key.isEmpty())
                .and("id", shorten(id, MAX_TITLE))
                .and("site", shorten(reported.site(), MAX_TITLE))
                .and("url", Site.isUrl(url) && url.length() <= MAX_URL ? url : "")
                .and("title", shorten(title(), MAX_TITLE))
                .and("isKeptById", isKeptById)
                .and("problem", shorten(problem, MAX_LEAD));
        probability().ifPresent(value -> view.and("probability", NumberFormats.score(Math.floor(1000 * value) / 1000)));
        return view;
    }

    @Override
    public long textLength() {
        return (long) reported.title().length()
                + reported.cleaned().original().text().length();
    }

    @Override
    public View full() {
        String text = fullText();
        View view = brief().and("lead", shorten(lead(story(), title()), MAX_LEAD))
                .and("text", shorten(text, ArticleList.MAX_TEXT))
                .and("isCut", text.length() > ArticleList.MAX_TEXT);
        probability().ifPresent(value -> view.and("exact", Double.toString(value)));
        return view;
    }

    /** Returns the title, or else the first line of the story, or else the id. */
    private String title() {
        return reported.title().isBlank()
                ? story().stream().findFirst().orElse(reported.id())
                : reported.title().strip();
    }

    /** Returns the paragraphs that are not boilerplate, or all if there are none. */
    private List<String> story() {
        CleanedArticle article = reported.anyTopic();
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
    private String fullText() {
        Article original = reported.cleaned().original();
        String text = IntStream.range(0, original.paragraphs().size())
                .mapToObj(original::text)
                .collect(Collectors.joining("\n"));
        return reported.title().length() > MAX_TITLE ? reported.title() + "\n" + text : text;
    }

    private static String shorten(String text, int limit) {
        if (text.length() <= limit) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(limit - 1)) ? limit - 1 : limit) + "…";
    }
}
