package org.parasift.classify;

import java.text.BreakIterator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.score.ScoredParagraph;
import org.parasift.classify.internal.score.Scoring;
import org.parasift.classify.internal.text.Layout;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/** Scores a very long paragraph, such as an article on one line, sentence by sentence. */
final class LongParagraphRescorer implements Rescorer {
    private static final int MIN_LENGTH = 600;

    /** The fraction of its article that the paragraph must make up. */
    private static final double MIN_FRACTION = 0.67;

    /** Shorter pieces, such as one that ends at {@code Mr.}, are joined to the next. */
    private static final int MIN_SENTENCE = 40;

    /** The fraction of characters that must look like story text for the paragraph to be kept. */
    private static final double STORY = 0.1;

    private final ParagraphPredictor predictor;
    private final boolean withLayout;

    LongParagraphRescorer(Scoring scoring, boolean withLayout) {
        this.predictor = new ParagraphPredictor(scoring);
        this.withLayout = withLayout;
    }

    @Override
    public @Nullable ParagraphPredictor rescore(ParagraphPredictor whole, ParagraphResult result) {
        ScoredParagraph paragraph = whole.paragraph();
        int length = paragraph.end() - paragraph.start();
        if (length < MIN_LENGTH || length < MIN_FRACTION * paragraph.textLength) {
            return null;
        }
        predictor.inherit(whole);
        predictDecidingSentence(
                paragraph.prepared == null
                        ? new String(paragraph.page.chars(), 0, length)
                        : paragraph.prepared.article().text(paragraph.index));
        if (predictor.probabilities()[1] > 0.5) {
            result.basis = Basis.PARAGRAPH;
            return null;
        }
        result.set(0, predictor.probabilities());
        result.basis = Basis.SENTENCES;
        return predictor;
    }

    /** Scores the sentences as an article, and stops at the one whose spam probability is the tenth percentile by characters. */
    private void predictDecidingSentence(String paragraph) {
        Article sentences = Article.of("", split(paragraph));
        Layout prepared = withLayout ? new Layout(sentences) : null;
        predictor.open(sentences, prepared);
        Article article = prepared == null ? sentences : prepared.article();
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
    }

    static List<String> split(String paragraph) {
        BreakIterator ends = BreakIterator.getSentenceInstance(Locale.ENGLISH);
        ends.setText(paragraph);
        List<String> sentences = new ArrayList<>();
        int start = 0;
        for (int end = ends.next(); end != BreakIterator.DONE; end = ends.next()) {
            if (end - start >= MIN_SENTENCE || end == paragraph.length()) {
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
