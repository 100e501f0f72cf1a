package org.parasift.train.news.internal.segments;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.LanguageIdModel;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SegmentModel;
import org.parasift.classify.Trees;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.language.LanguageDetector;
import org.parasift.classify.internal.language.LanguageSection;
import org.parasift.classify.internal.segmenter.PieceFeatures;
import org.parasift.classify.internal.segmenter.Segmenter;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.segments.GapTraining.Gaps;
import org.parasift.train.news.internal.segments.LabelledLines.Label;
import org.parasift.train.news.internal.segments.PieceTraining.Sample;

/**
 * Trains a {@link SegmentModel} by removing and misplacing the line breaks of real articles. Every score that the trees
 * learn from comes from a model that has not seen the article's site.
 */
public final class SegmenterTraining {
    private static final List<Scraper> FLATTENING = List.of(
            Scraper.ONE_SPACE,
            Scraper.ONE_SPACE,
            Scraper.ONE_SPACE,
            Scraper.NO_SPACE,
            Scraper.TWO_SPACES,
            Scraper.MIXED_SPACES);

    private static final List<Scraper> BREAKING = List.of(
            Scraper.TRUE_LINES,
            Scraper.TRUE_LINES,
            Scraper.BLANK_LINES,
            Scraper.WRAPPED,
            Scraper.WRAPPED,
            Scraper.BROKEN_AT_LINKS);

    /** An unlabelled line counts as boilerplate from this probability, and as story text below its complement. */
    private static final double CONFIDENT = 0.85;

    /** One article in this many is also used as a short excerpt. */
    private static final int EXCERPT_INTERVAL = 4;

    private static final int EXCERPT_LINES = 6;

    private final SegmentData data;
    private final List<Model> foldModels;
    private final LanguageDetector language;
    private final Settings settings;
    private final Map<String, Long> articlesPerSite;

    /**
     * Prepares the training.
     *
     * @param foldModels the calibrated text model without each fold
     */
    public SegmenterTraining(SegmentData data, List<Model> foldModels, LanguageIdModel identifier, Settings settings)
            throws IOException {
        this.data = data;
        this.foldModels = foldModels;
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        identifier.write(stored);
        this.language = LanguageSection.readFile(stored.toByteArray());
        this.settings = settings;
        this.articlesPerSite = Stream.of(data.articles(), data.pages(), data.unlabelled())
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(LabelledLines::site, Collectors.counting()));
    }

    /** Trains the model. */
    public SegmentModel fit() {
        List<Gaps> gaps = fitGaps();
        Trees joins = fitJoins(gaps);
        List<Sample> samples = IntStream.range(0, foldModels.size())
                .parallel()
                .mapToObj(fold -> samples(fold, gaps.get(fold), joins))
                .flatMap(List::stream)
                .toList();
        PieceTraining pieces = new PieceTraining(samples, foldModels.size(), settings);
        Map<String, Double> limits = limits(pieces.flattenedThreshold(), pieces.attachedThreshold());
        return SegmentModel.of(gaps.get(foldModels.size()).scores(), joins, pieces.trees(), limits);
    }

    private List<Gaps> fitGaps() {
        List<ParagraphClassifier> classifiers =
                foldModels.stream().map(ParagraphClassifier::of).toList();
        List<LabelledLines> guessed = data.unlabelled().parallelStream()
                .map(article -> withPredictedLabels(article, classifiers.get(data.foldOf(article))))
                .toList();
        GapTraining training = new GapTraining(settings);
        for (List<LabelledLines> articles : List.of(data.articles(), data.pages(), guessed)) {
            for (LabelledLines article : articles) {
                SplittableRandom random = random(article, "gaps");
                training.add(
                        noisy(any(FLATTENING, random), withAttachment(article, random), random),
                        data.foldOf(article),
                        weight(article),
                        random);
            }
        }
        return training.fit(foldModels.size());
    }

    private static LabelledLines withPredictedLabels(LabelledLines article, ParagraphClassifier classifier) {
        Function<Verdict, Label> label = verdict -> {
            if (verdict.probability() < CONFIDENT) {
                return Label.UNKNOWN;
            }
            return verdict.label().equals("spam") ? Label.SPAM : Label.STORY;
        };
        return article.with(classifier.classify(Article.of("", article.texts())).stream()
                .map(label)
                .toList());
    }

    private Trees fitJoins(List<Gaps> gaps) {
        JoinTraining training = new JoinTraining(settings);
        for (LabelledLines page : data.brokenPages()) {
            SplittableRandom random = random(page, "joins");
            training.add(
                    Scraper.TRUE_LINES.scrape(page, random),
                    gaps.get(data.foldOf(page)).model(),
                    random);
        }
        for (List<LabelledLines> articles : List.of(data.articles(), data.pages())) {
            for (LabelledLines article : articles) {
                SplittableRandom random = random(article, "joins");
                Scraper scraper = any(BREAKING, random);
                LabelledLines text = random.nextInt(EXCERPT_INTERVAL) == 0 ? excerpt(article, random) : article;
                training.add(
                        noisy(scraper, text, random),
                        gaps.get(data.foldOf(article)).model(),
                        random);
            }
        }
        return training.fit();
    }

    private List<Sample> samples(int fold, Gaps gaps, Trees joins) {
        Trees none = Trees.builder(PieceFeatures.NAMES, new double[1]).build();
        Model model = foldModels.get(fold).withSegmentModel(SegmentModel.of(gaps.scores(), joins, none, limits(1, 1)));
        Segmenter.Margins margins = new Segmenter.Margins(
                settings.number("segments.sentence-margin"),
                settings.number("segments.unpunctuated-margin"),
                settings.number("segments.removal-margin"),
                settings.number("segments.attached.divide-margin"));
        PieceRows rows = new PieceRows(model, gaps.model(), joins, margins, language.englishCheck());
        List<Sample> samples = new ArrayList<>();
        for (LabelledLines article :
                Stream.concat(data.articles().stream(), data.pages().stream()).toList()) {
            if (data.foldOf(article) == fold) {
                addSamples(article, rows, samples);
            }
        }
        return samples;
    }

    private void addSamples(LabelledLines article, PieceRows rows, List<Sample> samples) {
        SplittableRandom random = random(article, "pieces");
        int fold = data.foldOf(article);
        double weight = weight(article);
        boolean isRepresentative = data.representative().contains(article.id());
        for (Scraper scraper :
                isRepresentative ? List.of(Scraper.ONE_SPACE, Scraper.TRUE_LINES) : List.of(Scraper.TRUE_LINES)) {
            samples.add(
                    new Sample(rows.extract(scraper.scrape(article, random)), scraper, fold, weight, isRepresentative));
        }
        Scraper flattening = any(FLATTENING, random);
        samples.add(new Sample(
                rows.extract(noisy(flattening, withAttachment(article, random), random)),
                flattening,
                fold,
                weight,
                false));
        samples.add(new Sample(
                rows.extract(Scraper.ATTACHED.scrape(withAttachment(article, random), random)),
                Scraper.ATTACHED,
                fold,
                weight,
                false));
        if (random.nextInt(EXCERPT_INTERVAL) == 0) {
            samples.add(new Sample(
                    rows.extract(flattening.scrape(excerpt(article, random), random)),
                    flattening,
                    fold,
                    weight,
                    false));
        }
    }

    private Map<String, Double> limits(double flattened, double attached) {
        Map<String, Double> limits = new TreeMap<>();
        limits.put("sentence", settings.number("segments.sentence-margin"));
        limits.put("unpunctuated", settings.number("segments.unpunctuated-margin"));
        limits.put("removal", settings.number("segments.removal-margin"));
        limits.put("divide", settings.number("segments.attached.divide-margin"));
        limits.put("flattened", flattened);
        limits.put("attached", attached);
        limits.put("other-language", settings.number("segments.other-language-threshold"));
        limits.put("line", foldModels.get(0).policy().drop());
        return limits;
    }

    private LabelledLines withAttachment(LabelledLines article, SplittableRandom random) {
        boolean selected = random.nextDouble() < settings.number("segments.written-attachment-probability");
        return selected ? Attachments.withOneOf(data.attachments(), article, random) : article;
    }

    /** Returns the first or the last few paragraphs. */
    private static LabelledLines excerpt(LabelledLines article, SplittableRandom random) {
        int lines = Math.min(article.size(), 1 + random.nextInt(EXCERPT_LINES));
        return random.nextBoolean()
                ? article.excerpt(0, lines)
                : article.excerpt(article.size() - lines, article.size());
    }

    private static Scrape noisy(Scraper scraper, LabelledLines article, SplittableRandom random) {
        return scraper.scrape(article, TextDamage.noise(random), random);
    }

    private static Scraper any(List<Scraper> scrapers, SplittableRandom random) {
        return scrapers.get(random.nextInt(scrapers.size()));
    }

    /** Returns a generator that depends on neither the order of the articles nor the number of threads. */
    private SplittableRandom random(LabelledLines article, String purpose) {
        return new SplittableRandom(settings.seed() ^ Tokenizer.hash(purpose + article.id()));
    }

    /** Beyond a number of articles, a site counts by the square root. */
    private double weight(LabelledLines article) {
        double full = settings.integer("segments.full-weight-articles");
        return Math.min(1, Math.sqrt(full / articlesPerSite.getOrDefault(article.site(), 1L)));
    }
}
