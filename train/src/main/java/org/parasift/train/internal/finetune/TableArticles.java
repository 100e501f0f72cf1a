package org.parasift.train.internal.finetune;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;

/**
 * Arranges single texts as articles, so that they can teach the parts of a model that read a context. Each text is labelled
 * once. If the story rows run out, paragraphs of the {@linkplain SampleParagraphs#STORY story sample} fill in without a label.
 */
final class TableArticles {

    private static final int STORY_PER_ARTICLE = 8;
    private static final int SPAM_PER_ARTICLE = 2;

    /** Leaves out the sample's headlines, and most of what is not English. */
    private static final List<String> FILLER = SampleParagraphs.STORY.stream()
            .filter(text -> text.length() >= 100 && text.chars().allMatch(c -> c < 0x80))
            .toList();

    private final List<List<Example>> articles = new ArrayList<>();

    /** The text that each labelled row stands for. The hash code of a row would cover its whole article. */
    private final IdentityHashMap<Example, Example> originals = new IdentityHashMap<>();

    /** Arranges texts, which must be in random order. */
    TableArticles(List<Example> texts, long seed) {
        Iterator<Example> spam = texts.stream().filter(TrainingRow::isSpam).iterator();
        Iterator<Example> story =
                texts.stream().filter(text -> !TrainingRow.isSpam(text)).iterator();
        SplittableRandom random = new SplittableRandom(seed);
        while (spam.hasNext() || story.hasNext()) {
            List<Example> parts = new ArrayList<>();
            int filler = random.nextInt(FILLER.size() - STORY_PER_ARTICLE);
            for (int i = 0; i < STORY_PER_ARTICLE; i++) {
                parts.add(story.hasNext() ? story.next() : unlabelled(FILLER.get(filler + i)));
            }
            for (int i = 0; i < SPAM_PER_ARTICLE && spam.hasNext(); i++) {
                parts.add(1 + random.nextInt(parts.size()), spam.next());
            }
            articles.add(joined("texts " + articles.size(), parts));
        }
    }

    /** Returns the labelled rows of each article. */
    List<List<Example>> rows() {
        return articles;
    }

    /** Returns the text that one of the {@link #rows} stands for. */
    Example text(Example row) {
        return Objects.requireNonNull(originals.get(row));
    }

    private static Example unlabelled(String text) {
        return new Example(Article.of("", List.of(text)), 0, "", "", Sure.NO, "", 0);
    }

    private List<Example> joined(String id, List<Example> parts) {
        Article article = Article.of(id, parts.stream().map(Example::text).toList());
        List<Example> rows = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            Example text = parts.get(i);
            if (text.isCounted()) {
                Example row = new Example(article, i, text.label(), "", Sure.YES, "", text.line());
                originals.put(row, text);
                rows.add(row);
            }
        }
        return rows;
    }

    /** Joins the story rows alone, to show the topic filter what the user's articles are about. */
    static List<Article> stories(List<Example> texts) {
        List<String> story = texts.stream()
                .filter(text -> !TrainingRow.isSpam(text))
                .map(Example::text)
                .toList();
        int groups = (story.size() + STORY_PER_ARTICLE - 1) / STORY_PER_ARTICLE;
        return IntStream.range(0, groups)
                .mapToObj(i -> Article.of(
                        "story " + i, story.subList(i * story.size() / groups, (i + 1) * story.size() / groups)))
                .toList();
    }
}
