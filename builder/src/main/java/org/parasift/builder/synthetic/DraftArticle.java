package org.parasift.builder.synthetic;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.examples.Phrases;
import org.parasift.builder.examples.Prose;
import org.parasift.builder.examples.SourceTexts;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;

/** The article that {@link SyntheticDamage} is building, with the texts and random numbers that its steps share. */
final class DraftArticle {
    /** The kind of the rows that show a defect, unlike the copied rows around them. */
    static final String FOCUS = "damage";

    /** The kind of the rows in a block that was added to a story. */
    static final String ADDED = "added";

    /** The kind of an added appeal, about-us text or biography. */
    static final String NOTICE = "added-notice";

    private static final int LONGEST = 16;

    final List<SyntheticParagraph> parts = new ArrayList<>();

    /** Sentences of the story that the draft does not contain yet. */
    final List<String> unused = new ArrayList<>();

    final List<List<Example>> articles;

    final List<String> titles;
    final TextPool pool;
    final SplittableRandom random;

    DraftArticle(SourceTexts data, long seed) {
        articles = Example.byArticle(data.labelled()).values().stream()
                .filter(rows -> rows.stream().filter(DraftArticle::isProse).count() >= 8)
                .toList();
        titles = data.headlines();
        random = new SplittableRandom(seed);
        pool = new TextPool(data, random);
    }

    static boolean isProse(Example row) {
        return row.sure() == Sure.YES && !NewsExamples.isSpam(row) && Prose.isProse(row.text(), 8);
    }

    /** Copies an article up to a random paragraph of prose. Some copies have one short sentence per paragraph. */
    void begin(List<Example> source) {
        parts.clear();
        unused.clear();
        int left = 3 + random.nextInt(random.nextBoolean() ? 4 : LONGEST);
        boolean terse = random.nextInt(5) < 2;
        for (Example row : source) {
            if (left > 0) {
                parts.add(
                        SyntheticParagraph.of(row).withText(terse && isProse(row) ? shortest(row.text()) : row.text()));
                left -= isProse(row) ? 1 : 0;
            } else if (isProse(row)) {
                Prose.sentences(row.text()).stream()
                        .filter(sentence -> Prose.isProse(sentence, 4))
                        .forEach(unused::add);
            }
        }
        pool.setStory(story());
    }

    private static String shortest(String paragraph) {
        return Prose.sentences(paragraph).stream()
                .filter(sentence -> Prose.isProse(sentence, 8))
                .min(Comparator.comparingInt(String::length))
                .orElse(paragraph);
    }

    String story() {
        return parts.stream().map(SyntheticParagraph::text).collect(Collectors.joining(" "));
    }

    /** Takes an unused sentence of at most this many words, if there is one. */
    String shortSentence(int words, String otherwise) {
        for (int i = 0; i < unused.size(); i++) {
            if (Prose.words(unused.get(i)) <= words) {
                return unused.remove(i);
            }
        }
        return otherwise;
    }

    /** Draws a sentence from the opening of another article, of at most this many words if one is found. */
    String otherSentence(int maxWords) {
        for (int tries = 0; tries < 50; tries++) {
            List<Example> opening = pick(articles).stream()
                    .filter(DraftArticle::isProse)
                    .limit(3)
                    .toList();
            String sentence = Prose.sentences(pick(opening).text()).getFirst();
            if (Prose.isProse(sentence, 6) && Prose.words(sentence) <= maxWords) {
                return sentence;
            }
        }
        return draw("stock-reports");
    }

    boolean isOwnProse(int p) {
        return parts.get(p).sure()
                && !parts.get(p).spam()
                && Prose.isProse(parts.get(p).text(), 8);
    }

    static SyntheticParagraph focus(SyntheticParagraph part) {
        return new SyntheticParagraph(part.text(), part.spam(), FOCUS, true);
    }

    static SyntheticParagraph added(String text) {
        return SyntheticParagraph.spam(text, ADDED);
    }

    String draw(String list) {
        return Phrases.draw(list, random);
    }

    <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }
}
