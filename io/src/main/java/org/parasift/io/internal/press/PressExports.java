package org.parasift.io.internal.press;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.parasift.io.internal.binary.WordParagraph;

/** Recognizes press exports. Each method that returns articles returns none if its input is not an export. */
public final class PressExports {
    private static final List<Function<String, List<PressArticle>>> HTML_LAYOUTS =
            List.of(FactivaHtml::articles, NexisHtml::articles, EuropresseHtml::articles);

    private PressExports() {}

    /** Returns the articles of a page from Factiva, Nexis or Europresse. A page without their markers is not parsed. */
    public static List<PressArticle> inHtml(String html) {
        return HTML_LAYOUTS.stream()
                .map(layout -> layout.apply(html))
                .filter(articles ->
                        articles.stream().anyMatch(article -> !article.text().isBlank()))
                .findFirst()
                .orElse(List.of());
    }

    /** Returns the articles of a text from ProQuest, Nexis or Factiva. Their texts add up to the input. */
    public static List<PressArticle> inText(String text) {
        List<PressArticle> articles = ProQuestText.articles(text);
        return articles.isEmpty() ? MarkedText.articles(text) : articles;
    }

    /** Returns the articles of a Word file from Nexis Uni. */
    public static List<PressArticle> inWord(List<WordParagraph> paragraphs, Consumer<String> warnings) {
        return NexisWord.articles(paragraphs, warnings);
    }

    /** Returns whether a Word file without articles is the list of results that accompanies a Nexis Uni download. */
    public static boolean isResultList(List<WordParagraph> paragraphs) {
        return NexisWord.isResultList(paragraphs);
    }
}
