package org.parasift.train.news.internal.segments;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SegmentModel;
import org.parasift.classify.Trees;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.legacy.pieces.PieceColumns;
import org.parasift.classify.internal.segmenter.Segment;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.segments.GapTraining.Gaps;
import org.parasift.train.news.internal.segments.LabelledLines.Label;
import org.parasift.train.news.internal.segments.PieceTraining.Sample;

/**
 * Trains a {@link SegmentModel} on the output of real scrapers, and by removing and misplacing the line breaks of labelled
 * articles. Every score that the trees learn from comes from a model that has not seen the article's site.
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
    private final Settings settings;
    private final Map<String, Long> articlesPerSite;

    /**
     * Prepares the training.
     *
     * @param foldModels the calibrated text model without each fold, with a model for other languages
     */
    public SegmenterTraining(SegmentData data, List<Model> foldModels, Settings settings) {
        this.data = data;
        this.foldModels = foldModels;
        this.settings = settings;
        this.articlesPerSite = Stream.concat(
                        Stream.of(data.articles(), data.pages(), data.unlabelled(), data.otherLanguages())
                                .flatMap(List::stream)
                                .map(LabelledLines::site),
                        data.scraped().stream().map(ScrapedPage::site))
                .collect(Collectors.groupingBy(site -> site, Collectors.counting()));
    }

    /** Returns one model without each fold, and then one trained on all. They share the joiner and the thresholds. */
    public List<SegmentModel> fit() {
        List<Gaps> gaps = fitGaps();
        Trees joins = fitJoins(gaps);
        List<Sample> samples = IntStream.range(0, foldModels.size())
                .parallel()
                .mapToObj(fold -> samples(fold, gaps.get(fold), joins))
                .flatMap(List::stream)
                .toList();
        PieceTraining pieces = new PieceTraining(samples, foldModels.size(), settings);
        Map<String, Double> limits = limits(
                pieces.threshold(Segment.Kind.FLATTENED, settings.number("segments.flattened.target-recall")),
                pieces.threshold(Segment.Kind.ATTACHED, settings.number("segments.attached.target-recall")),
                pieces.threshold(Segment.Kind.SENTENCE, settings.number("segments.other-languages.target-recall")));
        return IntStream.range(0, gaps.size())
                .mapToObj(fold -> SegmentModel.of(
                        gaps.get(fold).scores(), joins, pieces.trees().get(fold), limits))
                .toList();
    }

    private List<Gaps> fitGaps() {
        List<ParagraphClassifier> classifiers =
                foldModels.stream().map(ParagraphClassifier::of).toList();
        List<LabelledLines> guessed = data.unlabelled().parallelStream()
                .map(article -> withPredictedLabels(article, classifiers.get(data.foldOf(article))))
                .toList();
        GapTraining training = new GapTraining(settings);
        for (List<LabelledLines> articles : List.of(data.articles(), guessed)) {
            for (LabelledLines article : articles) {
                SplittableRandom random = random(article.id(), "gaps");
                Scrape scrape = noisy(any(FLATTENING, random), withAttachment(article, random), random);
                training.add(scrape, true, data.foldOf(article), weight(article.site()), random);
            }
        }
        for (LabelledLines article : data.otherLanguages()) {
            SplittableRandom random = random(article.id(), "gaps");
            Scrape scrape = any(FLATTENING, random).scrape(article, random);
            training.add(scrape, false, data.foldOf(article), weight(article.site()), random);
        }
        for (ScrapedPage page : oneTextPerPage()) {
            SplittableRandom random = random(page.id(), page.scraper());
            double weight = weight(page.site()) * settings.number("segments.gaps.scraped-weight");
            training.add(page.scrape(), page.isEnglish(), data.foldOfSite().applyAsInt(page.site()), weight, random);
        }
        return training.fit(foldModels.size());
    }

    /** With several texts of a page, its rare words would seem frequent and displace useful features. */
    private List<ScrapedPage> oneTextPerPage() {
        Map<String, List<ScrapedPage>> byPage = data.scraped().stream()
                .collect(Collectors.groupingBy(ScrapedPage::id, TreeMap::new, Collectors.toList()));
        return byPage.values().stream()
                .map(texts -> any(texts, random(texts.get(0).id(), "scraper")))
                .toList();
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
            SplittableRandom random = random(page.id(), "joins");
            training.add(
                    Scraper.TRUE_LINES.scrape(page, random),
                    gaps.get(data.foldOf(page)).model(),
                    random);
        }
        for (List<LabelledLines> articles : List.of(data.articles(), data.pages())) {
            for (LabelledLines article : articles) {
                SplittableRandom random = random(article.id(), "joins");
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
        Trees none = Trees.builder(PieceColumns.NAMES, new double[1]).build();
        PieceRows rows = new PieceRows(
                foldModels.get(fold).withSegmentModel(SegmentModel.of(gaps.scores(), joins, none, limits(1, 1, 1))));
        List<Sample> samples = new ArrayList<>();
        for (LabelledLines article : data.articles()) {
            if (data.foldOf(article) == fold) {
                addTrueLines(article, rows, samples);
                addFlattened(article, rows, samples);
            }
        }
        for (LabelledLines page : data.pages()) {
            if (data.foldOf(page) == fold) {
                addTrueLines(page, rows, samples);
            }
        }
        for (LabelledLines article : data.otherLanguages()) {
            if (data.foldOf(article) == fold) {
                Scrape scrape = Scraper.ONE_SPACE.scrape(article, random(article.id(), "pieces"));
                samples.add(new Sample(rows.extract(scrape), fold, weight(article.site()), Segment.Kind.SENTENCE));
            }
        }
        for (ScrapedPage page : data.scraped()) {
            if (data.foldOfSite().applyAsInt(page.site()) == fold) {
                double weight = weight(page.site()) * settings.number("segments.pieces.scraped-weight");
                PieceRows.Extracted pieces = rows.extract(page.scrape())
                        .merged()
                        .withStoryWeight(settings.number("segments.pieces.scraped-story-weight"));
                samples.add(new Sample(pieces, fold, weight, Segment.Kind.LINE));
            }
        }
        return samples;
    }

    /** Adds an article with its true lines, and with some boilerplate attached to its neighbours. */
    private void addTrueLines(LabelledLines article, PieceRows rows, List<Sample> samples) {
        SplittableRandom random = random(article.id(), "attached");
        boolean isRepresentative = data.representative().contains(article.id());
        Scrape lines = Scraper.TRUE_LINES.scrape(article, random);
        samples.add(sample(article, rows.extract(lines), isRepresentative ? Segment.Kind.ATTACHED : Segment.Kind.LINE));
        Scrape attached = Scraper.ATTACHED.scrape(withAttachment(article, random), random);
        samples.add(sample(article, rows.extract(attached), Segment.Kind.LINE));
    }

    private void addFlattened(LabelledLines article, PieceRows rows, List<Sample> samples) {
        SplittableRandom random = random(article.id(), "flattened");
        if (data.representative().contains(article.id())) {
            samples.add(
                    sample(article, rows.extract(Scraper.ONE_SPACE.scrape(article, random)), Segment.Kind.FLATTENED));
        }
        Scraper flattening = any(FLATTENING, random);
        Scrape whole = noisy(flattening, withAttachment(article, random), random);
        samples.add(sample(article, rows.extract(whole), Segment.Kind.LINE));
        if (random.nextInt(EXCERPT_INTERVAL) == 0) {
            Scrape part = flattening.scrape(excerpt(article, random), random);
            samples.add(sample(article, rows.extract(part), Segment.Kind.LINE));
        }
    }

    private Sample sample(LabelledLines article, PieceRows.Extracted pieces, Segment.Kind selects) {
        return new Sample(pieces, data.foldOf(article), weight(article.site()), selects);
    }

    private Map<String, Double> limits(double flattened, double attached, double otherLanguage) {
        Map<String, Double> limits = new TreeMap<>();
        limits.put("sentence", settings.number("segments.sentence-margin"));
        limits.put("unpunctuated", settings.number("segments.unpunctuated-margin"));
        limits.put("removal", settings.number("segments.removal-margin"));
        limits.put("divide", settings.number("segments.attached.divide-margin"));
        limits.put("flattened", flattened);
        limits.put("attached", attached);
        limits.put("other-language", otherLanguage);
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

    private static <T> T any(List<T> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns a generator that depends on neither the order of the articles nor the number of threads. */
    private SplittableRandom random(String id, String purpose) {
        return new SplittableRandom(settings.seed() ^ Tokenizer.hash(purpose + id));
    }

    /** Beyond a number of articles, a site counts by the square root. */
    private double weight(String site) {
        double full = settings.integer("segments.full-weight-articles");
        return Math.min(1, Math.sqrt(full / articlesPerSite.getOrDefault(site, 1L)));
    }
}
