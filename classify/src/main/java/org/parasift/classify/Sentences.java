package org.parasift.classify;

import java.text.BreakIterator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.parasift.classify.internal.text.Layout;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/** Scores a very long paragraph, such as an article on one line, sentence by sentence. Owned by one thread. */
record Sentences(ParagraphPredictor predictor) {
    /** Shorter pieces, such as one that ends at {@code Mr.}, are joined to the next. */
    private static final int SHORTEST = 40;

    /** The fraction of characters that must look like story text for the paragraph to be kept. */
    private static final double STORY = 0.1;

    /**
     * Scores the sentences as an article. Returns the predictor positioned at the deciding sentence, whose spam
     * probability is the tenth percentile by characters.
     */
    ParagraphPredictor judge(String paragraph) {
        Article article = Article.of("", split(paragraph));
        if (predictor.trees().readsLayout()) {
            Layout layout = new Layout(article);
            article = layout.article();
            predictor.open(article);
            predictor.trees().set(layout);
        } else {
            predictor.open(article);
        }
        int count = article.paragraphs().size();
        double[] spam = new double[count];
        for (int i = 0; i < count; i++) {
            predictor.predict(i);
            spam[i] = predictor.probabilities()[1];
        }
        List<Integer> order = IntStream.range(0, count)
                .boxed()
                .sorted(Comparator.comparingDouble(i -> spam[i]))
                .toList();
        double left = STORY * article.text().length();
        int deciding = 0;
        for (int i = 0; i < count && left > 0; i++) {
            deciding = order.get(i);
            left -= article.paragraphs().get(deciding).length();
        }
        predictor.predict(deciding);
        return predictor;
    }

    static List<String> split(String paragraph) {
        BreakIterator ends = BreakIterator.getSentenceInstance(Locale.ENGLISH);
        ends.setText(paragraph);
        List<String> sentences = new ArrayList<>();
        int start = 0;
        for (int end = ends.next(); end != BreakIterator.DONE; end = ends.next()) {
            if (end - start >= SHORTEST || end == paragraph.length()) {
                String sentence = ParagraphSplitter.trim(paragraph.substring(start, end));
                if (!sentence.isEmpty()) {
                    sentences.add(sentence);
                }
                start = end;
            }
        }
        return sentences;
    }
}
