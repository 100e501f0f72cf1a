package org.parasift.classify.internal.legacy;

import java.text.BreakIterator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.parasift.classify.Basis;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitPrediction;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/** Scores a very long unit, such as an article on one line, sentence by sentence. */
public final class LongParagraphPass implements Pass {
    private static final int MIN_LENGTH = 600;

    /** The fraction of its article that the unit must make up. It is above a half, so at most one unit does. */
    private static final double MIN_FRACTION = 0.67;

    /** Shorter pieces, such as one that ends at {@code Mr.}, are joined to the next. */
    private static final int MIN_SENTENCE = 40;

    /** The fraction of characters that must look like story text for the unit to be kept. */
    private static final double STORY = 0.1;

    private final PreparedText text;
    private final TextModelScorer sentenceScorer;
    private final boolean withLayout;

    /** Creates the pass; {@code withLayout} tells whether the model reads articles through a {@link Layout}. */
    public LongParagraphPass(TextModelScorer textScorer, boolean withLayout) {
        this.text = textScorer.text();
        this.sentenceScorer = new TextModelScorer(textScorer.model());
        this.withLayout = withLayout;
    }

    @Override
    public void run(UnitTable table) {
        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            if (unit.canBeRescored() && unit.length() >= MIN_LENGTH && unit.length() >= MIN_FRACTION * text.length()) {
                rescore(unit, table);
            }
        }
    }

    private void rescore(Unit unit, UnitTable table) {
        Article sentences = openSentences(textOf(unit));
        if (sentences.paragraphs().isEmpty()) {
            return;
        }
        sentenceScorer.start(table.settings().site());
        UnitPrediction deciding = decidingSentence(sentences, table.filteredTopic());
        if (deciding.isSpam()) {
            unit.basis = Basis.PARAGRAPH;
        } else {
            unit.prediction.set(deciding.scores(), table.filteredTopic());
            unit.basis = Basis.SENTENCES;
        }
    }

    private String textOf(Unit unit) {
        Layout layout = text.layout();
        return layout == null
                ? new String(text.page().chars(), unit.start, unit.length())
                : layout.article().text(unit.index);
    }

    /** Opens the sentences as an article, and returns it in the form that is scored. */
    private Article openSentences(String paragraph) {
        Article sentences = Article.of("", split(paragraph));
        if (!withLayout) {
            sentenceScorer.text().open(sentences);
            return sentences;
        }
        Layout layout = new Layout(sentences);
        sentenceScorer.text().open(sentences, layout);
        return layout.article();
    }

    /** Returns the prediction for the sentence whose spam probability is the tenth percentile by characters. */
    private UnitPrediction decidingSentence(Article sentences, ArticleTopic topic) {
        List<UnitPrediction> predictions = new ArrayList<>();
        for (Paragraph sentence : sentences.paragraphs()) {
            UnitScores scores = new UnitScores(sentenceScorer);
            scores.compute(sentenceScorer, sentence.index());
            UnitPrediction prediction = new UnitPrediction(scores);
            prediction.set(scores, topic);
            predictions.add(prediction);
        }
        predictions.sort(Comparator.comparingDouble(UnitPrediction::spamProbability));
        double left = STORY * sentences.text().length();
        for (UnitPrediction prediction : predictions) {
            left -= sentences.paragraphs().get(prediction.scores().index()).length();
            if (left <= 0) {
                return prediction;
            }
        }
        return predictions.getLast();
    }

    private static List<String> split(String paragraph) {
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
