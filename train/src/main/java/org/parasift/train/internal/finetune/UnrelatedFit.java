package org.parasift.train.internal.finetune;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.parasift.classify.Model;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.parts.unrelated.ParagraphWords;
import org.parasift.classify.internal.parts.unrelated.TunableParagraph;
import org.parasift.classify.internal.parts.unrelated.TuningFeatures;
import org.parasift.classify.internal.parts.unrelated.UnrelatedTuning;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.fit.LogisticRegression;
import org.parasift.train.internal.fit.SparseRow;

/**
 * Teaches the pass for unrelated paragraphs the labels that a model does not follow yet.
 *
 * <p>Spam that reads like story text is safe to learn here, because the pass also compares a paragraph with its article.
 * The regression has the pass's log-odds as an offset, and little regularization, so that it follows every label. The
 * labelled story and the {@linkplain SampleParagraphs#STORY story sample} hold the words of ordinary news in place, and the
 * {@linkplain SampleParagraphs#SPAM spam anchors} those of common spam.
 *
 * <p>These measures protect other stories:
 *
 * <ul>
 *   <li>Spam that fits its story, with log-odds below -7, is not learned. Neither is spam that reads like news, if its
 *       article has more than six such paragraphs.
 *   <li>A paragraph must differ from its story. {@code UnrelatedTuning} counts an increase only as far as it exceeds the
 *       30th percentile of the article's changes.
 *   <li>Only a large increase overcomes a safeguard, because {@code Protection} starts a protected paragraph from
 *       log-odds of at most -3.
 * </ul>
 */
final class UnrelatedFit {
    private static final double COST = 60;

    /** The examples that pin the offset dominate the first gradient, to which LibLinear's tolerance is relative. */
    private static final double TOLERANCE = 1e-8;

    /** Scales the pretrained vectors, through which a label also affects paragraphs with other words. */
    private static final double VECTOR_SCALE = 0.6;

    /** Story paragraphs count as having at least these log-odds, so that they resist any large increase. */
    static final double STORY_FLOOR = -5;

    /** The same for {@link TableArticles}, which are less like the stories that the model will clean. */
    static final double STORY_FLOOR_OF_TABLE = -3;

    /** Sample spam counts as this far above the threshold, in log-odds, so that it resists only a general decrease. */
    private static final double SAMPLE_SPAM = 4;

    /** Limits the story paragraphs below the floor, which all say much the same. */
    private static final int MOST_CLEAR_STORY = 2000;

    /** Spam with lower log-odds cannot be told from the story around it. */
    private static final double SPAM_FLOOR = -7;

    // The columns are the offset, the dimensions of the vectors, and then the subwords.
    private static final int OFFSET = 0;
    private static final int FIRST_DIMENSION = 1;

    private final NetworkModel model;
    private final double threshold;
    private final double storyFloor;
    private final List<Row> rows = new ArrayList<>();

    /** Compared by identity, because the hash code of a row covers its whole article. */
    private final Set<Example> leftOut = Collections.newSetFromMap(new IdentityHashMap<>());

    /** A paragraph and the labels of its lines. It is spam only if all of them are. */
    private record Row(TunableParagraph paragraph, List<Example> labels, boolean isSpam) {}

    /** Finds the paragraphs that the pass reads in an article. Thread-safe. */
    @FunctionalInterface
    interface Reader {
        List<TunableParagraph> read(List<Example> article);

        /** Returns a reader that analyzes each article with a model. */
        static Reader of(Model model) {
            ArticleClassifier classifier =
                    ArticleClassifier.of(model.withTemplates(SiteTemplates.NONE).anySubject());
            return article -> classifier.score(article.getFirst().input()).tunable();
        }
    }

    /** Reads the labelled rows of each article, for a model that has the pass. */
    UnrelatedFit(NetworkModel model, List<List<Example>> articles, Reader reader, double storyFloor) {
        this.storyFloor = storyFloor;
        this.model = model;
        double drop = model.model().policy().drop();
        this.threshold = StrictMath.log(drop / (1 - drop));
        articles.parallelStream()
                .map(labels -> rows(reader.read(labels), labels))
                .toList()
                .forEach(this::addArticle);
    }

    private static List<Row> rows(List<TunableParagraph> paragraphs, List<Example> labels) {
        Map<Integer, Example> byLine =
                labels.stream().collect(Collectors.toMap(Example::paragraph, row -> row, (one, other) -> one));
        List<Row> rows = new ArrayList<>();
        for (TunableParagraph paragraph : paragraphs) {
            List<Example> own = paragraph.lines().stream()
                    .map(byLine::get)
                    .filter(Objects::nonNull)
                    .toList();
            boolean isSpam = own.stream().allMatch(TrainingRow::isSpam);
            if (!isSpam || (!own.isEmpty() && own.size() == paragraph.lines().size())) {
                rows.add(new Row(paragraph, own, isSpam));
            }
        }
        return rows;
    }

    private void addArticle(List<Row> article) {
        boolean hasAppendedArticle =
                article.stream().filter(UnrelatedFit::isSpamLikeNews).count() > CorrectionFit.LONGEST_NOTICE;
        for (Row row : article) {
            if ((row.isSpam && offset(row) < SPAM_FLOOR) || (hasAppendedArticle && isSpamLikeNews(row))) {
                leftOut.addAll(row.labels);
            } else {
                rows.add(row);
            }
        }
    }

    /** Returns the log-odds from which a change would have to carry a paragraph across the threshold. */
    private double offset(Row row) {
        TunableParagraph paragraph = row.paragraph;
        return paragraph.logOdds() >= threshold ? paragraph.logOdds() : paragraph.beforeIncrease();
    }

    private static boolean isSpamLikeNews(Row row) {
        return row.isSpam && !row.paragraph.readsSoft();
    }

    /** Returns whether a spam label is not used, because it would teach the pass to remove news. */
    boolean leavesOut(Example label) {
        return leftOut.contains(label);
    }

    /** Returns the fine-tuned model, or the same one if it already follows the labels or its threshold is 0 or 1. */
    Model fit() {
        if (Double.isInfinite(threshold)
                || rows.stream().allMatch(row -> row.isSpam == (row.paragraph.logOdds() >= threshold))) {
            return model.model();
        }
        SubwordVectors vectors = model.network().vectors();
        Problem problem = new Problem(vectors.size());
        int clearStory = 0;
        for (Row row : rows) {
            double logOdds = offset(row);
            if (row.isSpam || logOdds > storyFloor) {
                problem.add(row.isSpam, logOdds - threshold, row.paragraph.features());
            } else if (clearStory++ < MOST_CLEAR_STORY) {
                problem.add(false, storyFloor - threshold, row.paragraph.features());
            }
        }
        features(SampleParagraphs.STORY, vectors).forEach(story -> problem.add(false, storyFloor - threshold, story));
        features(SampleParagraphs.SPAM, vectors).forEach(spam -> problem.add(true, SAMPLE_SPAM, spam));
        return model.withParts(parts -> parts.plus(problem.solve()));
    }

    private static List<TuningFeatures> features(List<String> paragraphs, SubwordVectors vectors) {
        ParagraphWords words = new ParagraphWords(vectors);
        AnalyzedPage page = new AnalyzedPage();
        List<TuningFeatures> features = new ArrayList<>();
        for (String paragraph : paragraphs) {
            page.open(paragraph, Tokenizer.standard());
            words.read(page, 0, 0);
            features.add(TuningFeatures.of(words));
        }
        return features;
    }

    /** Maps the features to the columns of a regression, and its weights back. */
    private static final class Problem {
        private final LogisticRegression regression = new LogisticRegression();
        private final SubwordColumns columns;

        Problem(int dimensions) {
            columns = new SubwordColumns(FIRST_DIMENSION, dimensions, VECTOR_SCALE, 1);
            regression.pinOffset(OFFSET, LogisticRegression.FIRMLY);
        }

        void add(boolean isSpam, double offset, TuningFeatures features) {
            SparseRow row = new SparseRow().put(OFFSET, offset);
            columns.put(features, row);
            regression.add(isSpam, row);
        }

        UnrelatedTuning solve() {
            return columns.tuning(regression.fit(columns.end(), COST, TOLERANCE).weights());
        }
    }
}
