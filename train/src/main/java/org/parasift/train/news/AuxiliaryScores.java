package org.parasift.train.news;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.features.FeatureExtractor;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.fit.TextScoreFitter;

/**
 * Trains the word-bigram scores that only the second-stage model reads. Each separates story text from one class of text: anything
 * outside the main text of a web page, reader comments, notices (appeals, biographies, about-us and legal text) and error pages.
 */
final class AuxiliaryScores {
    static final List<String> NAMES = List.of("page", "comment", "notice", "error-page");

    private static final Set<String> NOTICES = Set.of(WebPages.NOTICE, "promo", "byline", "furniture");
    private static final int PROSE_WORDS = 8;

    /** The scores for rare classes use one story paragraph in this many. */
    private static final int STORY_SAMPLE = 3;

    private static final float WRITTEN_WEIGHT = 4;

    private final List<Example> rows = new ArrayList<>();
    private final List<Float> weights = new ArrayList<>();
    private final FeatureExtractor words;
    private final long seed;

    private AuxiliaryScores(FeatureExtractor words, long seed) {
        this.words = words;
        this.seed = seed;
    }

    /** Fits the scores, in the order of {@link #NAMES}, on data without Markdown syntax. */
    static List<TextScoreFitter.Score> fit(NewsData data, FeatureExtractor words, long seed) {
        Set<String> seen = new HashSet<>();
        List<Example> all = data.rows().stream()
                .filter(row -> row.sure() == Sure.YES && !WrittenTexts.isWritten(row) && seen.add(row.text()))
                .toList();
        List<Example> story = sample(all, row -> !NewsData.isSpam(row), STORY_SAMPLE);
        List<Example> prose = sample(all, row -> NewsData.isSpam(row) && Sentences.words(row.text()) >= PROSE_WORDS, 1);
        List<Example> pageSpam = sample(all, row -> NewsData.isSpam(row) && NewsData.isWebPage(row), 1);
        if (pageSpam.isEmpty()) { // the web pages are optional
            pageSpam = sample(all, NewsData::isSpam, 1);
        }
        AuxiliaryScores scores = new AuxiliaryScores(words, seed);
        List<Example> notices =
                scores.written(data, WrittenTexts.APPEALS, WrittenTexts.ABOUT, WrittenTexts.BIOGRAPHIES);
        List<Example> lookalikes = scores.written(
                data, WrittenTexts.LOOKALIKES, WrittenTexts.VOICES, WrittenTexts.ENDINGS, WrittenTexts.COLUMNS);
        return List.of(
                scores.add(sample(all, row -> !NewsData.isSpam(row) && NewsData.isWebPage(row), 1), false, 1)
                        .add(sample(story, row -> !NewsData.isWebPage(row), 2), false, 1)
                        .add(pageSpam, true, 1)
                        .add(sample(prose, row -> NOTICES.contains(row.kind()), 1), true, 1)
                        .add(notices, true, 1)
                        .add(scores.written(data, WrittenTexts.PROMPTS), true, 1)
                        .add(lookalikes, false, 1)
                        .fit(NAMES.get(0)),
                scores.add(story, false, 1)
                        .add(sample(prose, row -> row.kind().equals(WebPages.COMMENT), 1), true, 3)
                        .add(scores.drawn("comments", 400), true, 1)
                        .add(scores.written(data, WrittenTexts.COMMENTS), true, WRITTEN_WEIGHT)
                        .add(lookalikes, false, WRITTEN_WEIGHT)
                        .fit(NAMES.get(1)),
                scores.add(story, false, 1)
                        .add(sample(prose, row -> NOTICES.contains(row.kind()), 1), true, 2)
                        .add(scores.drawn("notices", 1200), true, 1)
                        .add(notices, true, WRITTEN_WEIGHT)
                        .add(lookalikes, false, WRITTEN_WEIGHT)
                        .fit(NAMES.get(2)),
                scores.add(story, false, 1)
                        .add(sample(all, NewsData::isSpam, STORY_SAMPLE), false, 0.3f)
                        .add(scores.drawn("news-of-errors", 600), false, 2)
                        .add(scores.drawn("error-titles", 1000), true, 1)
                        .add(scores.drawn("error-lines", 4000), true, 1)
                        .add(scores.written(data, WrittenTexts.ERRORS), true, WRITTEN_WEIGHT)
                        .add(notices, false, 1)
                        .add(lookalikes, false, 1)
                        .fit(NAMES.get(3)));
    }

    private static List<Example> sample(List<Example> from, Predicate<Example> wanted, int step) {
        return NewsData.everyNth(from.stream().filter(wanted).toList(), 0, step);
    }

    private List<Example> drawn(String list, int count) {
        SplittableRandom random = new SplittableRandom(seed);
        return IntStream.range(0, count)
                .mapToObj(i -> alone(Phrases.draw(list, random), true))
                .toList();
    }

    /** Returns written paragraphs and their sentences, because a classifier scores both. */
    private List<Example> written(NewsData data, WrittenTexts... kinds) {
        SplittableRandom random = new SplittableRandom(seed);
        return WrittenTexts.in(data, kinds).stream()
                .map(text -> Phrases.fill(text, random))
                .flatMap(text -> Stream.concat(Stream.of(text), Sentences.of(text).stream()))
                .distinct()
                .map(text -> alone(text, true))
                .toList();
    }

    private AuxiliaryScores add(List<Example> examples, boolean positive, float weight) {
        for (Example row : examples) {
            rows.add(alone(row.text(), positive));
            weights.add(weight);
        }
        return this;
    }

    /** Makes a line an article of its own, so that sampling it does not require tokenizing its whole page. */
    private Example alone(String text, boolean positive) {
        return Example.ofText(Integer.toString(rows.size()), text, positive ? NewsData.SPAM : NewsData.ON_TOPIC, "");
    }

    /** Fits a score on the rows added since the last call. */
    private TextScoreFitter.Score fit(String name) {
        float[] weight = new float[rows.size()];
        for (int r = 0; r < weight.length; r++) {
            weight[r] = weights.get(r);
        }
        TextScoreFitter fitter = new TextScoreFitter(name, NewsData.LABELS, rows, weight, words);
        rows.clear();
        weights.clear();
        return fitter.fit(IntStream.range(0, weight.length).toArray(), seed);
    }
}
