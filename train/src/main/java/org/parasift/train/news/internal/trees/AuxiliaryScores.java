package org.parasift.train.news.internal.trees;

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
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.examples.Kinds;
import org.parasift.train.news.internal.examples.NewsExamples;
import org.parasift.train.news.internal.examples.Phrases;
import org.parasift.train.news.internal.examples.Prose;
import org.parasift.train.news.internal.examples.SourceTexts;
import org.parasift.train.news.internal.examples.WrittenTexts;

/**
 * Trains the word-bigram scores that only the second-stage model reads. Each separates story text from one class of text: anything
 * outside the main text of a web page, reader comments, notices (appeals, biographies, about-us and legal text) and error pages.
 */
public final class AuxiliaryScores {
    public static final List<String> NAMES = List.of("page", "comment", "notice", "error-page");

    private static final Set<String> NOTICES = Set.of(Kinds.NOTICE, "promo", "byline", "furniture");
    private static final int PROSE_WORDS = 8;

    private final List<Example> rows = new ArrayList<>();
    private final List<Float> weights = new ArrayList<>();
    private final FeatureExtractor words;
    private final Settings settings;

    private AuxiliaryScores(FeatureExtractor words, Settings settings) {
        this.words = words;
        this.settings = settings;
    }

    /** Fits the scores, in the order of {@link #NAMES}, on data without Markdown syntax. */
    public static List<TextScoreFitter.Score> fit(SourceTexts data, FeatureExtractor words, Settings settings) {
        int interval = settings.integer("text-scores.auxiliary.story-interval");
        float writtenWeight = settings.floatNumber("text-scores.auxiliary.written-weight");
        float commentWeight = settings.floatNumber("text-scores.comment.real-weight");
        float noticeWeight = settings.floatNumber("text-scores.notice.real-weight");
        float boilerplateWeight = settings.floatNumber("text-scores.error-page.boilerplate-weight");
        float newsWeight = settings.floatNumber("text-scores.error-page.news-weight");
        Set<String> seen = new HashSet<>();
        List<Example> all = data.rows().stream()
                .filter(row -> row.sure() == Sure.YES && !WrittenTexts.isWritten(row) && seen.add(row.text()))
                .toList();
        List<Example> story = sample(all, row -> !NewsExamples.isSpam(row), interval);
        List<Example> prose = sample(all, row -> NewsExamples.isSpam(row) && Prose.words(row.text()) >= PROSE_WORDS, 1);
        List<Example> pageSpam = sample(all, row -> NewsExamples.isSpam(row) && NewsExamples.isWebPage(row), 1);
        if (pageSpam.isEmpty()) { // a fold or a caller's own data may have no web pages
            pageSpam = sample(all, NewsExamples::isSpam, 1);
        }
        AuxiliaryScores scores = new AuxiliaryScores(words, settings);
        List<Example> notices =
                scores.written(data, WrittenTexts.APPEALS, WrittenTexts.ABOUT, WrittenTexts.BIOGRAPHIES);
        List<Example> lookalikes = scores.written(
                data, WrittenTexts.LOOKALIKES, WrittenTexts.VOICES, WrittenTexts.ENDINGS, WrittenTexts.COLUMNS);
        return List.of(
                scores.add(sample(all, row -> !NewsExamples.isSpam(row) && NewsExamples.isWebPage(row), 1), false, 1)
                        .add(sample(story, row -> !NewsExamples.isWebPage(row), 2), false, 1)
                        .add(pageSpam, true, 1)
                        .add(sample(prose, row -> NOTICES.contains(row.kind()), 1), true, 1)
                        .add(notices, true, 1)
                        .add(scores.written(data, WrittenTexts.PROMPTS), true, 1)
                        .add(lookalikes, false, 1)
                        .fit(NAMES.get(0)),
                scores.add(story, false, 1)
                        .add(sample(prose, row -> row.kind().equals(Kinds.COMMENT), 1), true, commentWeight)
                        .add(scores.drawn("comments", "text-scores.comment.template-count"), true, 1)
                        .add(scores.written(data, WrittenTexts.COMMENTS), true, writtenWeight)
                        .add(lookalikes, false, writtenWeight)
                        .fit(NAMES.get(1)),
                scores.add(story, false, 1)
                        .add(sample(prose, row -> NOTICES.contains(row.kind()), 1), true, noticeWeight)
                        .add(scores.drawn("notices", "text-scores.notice.template-count"), true, 1)
                        .add(notices, true, writtenWeight)
                        .add(lookalikes, false, writtenWeight)
                        .fit(NAMES.get(2)),
                scores.add(story, false, 1)
                        .add(sample(all, NewsExamples::isSpam, interval), false, boilerplateWeight)
                        .add(scores.drawn("news-of-errors", "text-scores.error-page.news-count"), false, newsWeight)
                        .add(scores.drawn("error-titles", "text-scores.error-page.title-count"), true, 1)
                        .add(scores.drawn("error-lines", "text-scores.error-page.line-count"), true, 1)
                        .add(scores.written(data, WrittenTexts.ERRORS), true, writtenWeight)
                        .add(notices, false, 1)
                        .add(lookalikes, false, 1)
                        .fit(NAMES.get(3)));
    }

    private static List<Example> sample(List<Example> from, Predicate<Example> wanted, int step) {
        return NewsExamples.everyNth(from.stream().filter(wanted).toList(), 0, step);
    }

    /** Fills in templates from a list of {@link Phrases}, as many as a setting says. */
    private List<Example> drawn(String list, String countKey) {
        SplittableRandom random = new SplittableRandom(settings.seed());
        return IntStream.range(0, settings.integer(countKey))
                .mapToObj(i -> alone(Phrases.draw(list, random), true))
                .toList();
    }

    /** Returns written paragraphs and their sentences, because a classifier scores both. */
    private List<Example> written(SourceTexts data, WrittenTexts... kinds) {
        SplittableRandom random = new SplittableRandom(settings.seed());
        return WrittenTexts.in(data.pages(), kinds).stream()
                .map(text -> Phrases.fill(text, random))
                .flatMap(text -> Stream.concat(Stream.of(text), Prose.sentences(text).stream()))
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
        return Example.ofText(
                Integer.toString(rows.size()), text, positive ? NewsExamples.SPAM : NewsExamples.ON_TOPIC, "");
    }

    /** Fits a score on the rows added since the last call. */
    private TextScoreFitter.Score fit(String name) {
        float[] weight = new float[rows.size()];
        for (int r = 0; r < weight.length; r++) {
            weight[r] = weights.get(r);
        }
        TextScoreFitter fitter = new TextScoreFitter(name, NewsExamples.LABELS, rows, weight, words);
        rows.clear();
        weights.clear();
        return fitter.fit(IntStream.range(0, weight.length).toArray(), settings.seed());
    }
}
