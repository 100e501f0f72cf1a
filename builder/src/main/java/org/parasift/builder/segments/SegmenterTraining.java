package org.parasift.builder.segments;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.builder.segments.GapTraining.Gaps;
import org.parasift.builder.segments.LabelledLines.Label;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.math.tree.Trees;
import org.parasift.classify.internal.parts.segmenter.GapModel;
import org.parasift.classify.internal.parts.segmenter.SegmentTreeColumns;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.train.internal.settings.Settings;

/**
 * Trains a {@link Segmenter} on the output of real scrapers, and by removing and misplacing the line breaks of labelled
 * articles. The joiner learns from the scores of a gap model that has not seen the article's site.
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
    private final Model teacher;
    private final Settings settings;
    private final Map<String, Long> articlesPerSite;

    /**
     * Prepares the training.
     *
     * @param teacher labels the unlabelled articles; it must have no topic filter
     */
    public SegmenterTraining(SegmentData data, Model teacher, Settings settings) {
        this.data = data;
        this.teacher = teacher;
        this.settings = settings;
        this.articlesPerSite = Stream.concat(
                        Stream.of(data.articles(), data.pages(), data.unlabelled(), data.otherLanguages())
                                .flatMap(List::stream)
                                .map(LabelledLines::site),
                        data.scraped().stream().map(ScrapedPage::site))
                .collect(Collectors.groupingBy(site -> site, Collectors.counting()));
    }

    /** Trains the gap model and the joiner. A network scores the parts of a line itself, so they get no trees. */
    public Segmenter fit() {
        List<Gaps> gaps = fitGaps();
        Trees none = Trees.builder(SegmentTreeColumns.NAMES, new double[1]).build();
        // The model file requires thresholds, but only tree models read them.
        Segmenter.Thresholds unused =
                new Segmenter.Thresholds(1, 1, 1, teacher.policy().drop());
        return new Segmenter(
                new GapModel(gaps.getLast().scores().weights()),
                margins(),
                fitJoins(gaps).ensemble(),
                none.ensemble(),
                unused);
    }

    private List<Gaps> fitGaps() {
        ParagraphClassifier classifier = ParagraphClassifier.of(teacher);
        List<LabelledLines> guessed = data.unlabelled().parallelStream()
                .map(article -> withPredictedLabels(article, classifier))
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
        return training.fit(settings.integer("folds"));
    }

    /** With several texts of a page, its rare words would seem frequent and displace useful features. */
    private List<ScrapedPage> oneTextPerPage() {
        Map<String, List<ScrapedPage>> byPage = data.scraped().stream()
                .collect(Collectors.groupingBy(ScrapedPage::id, TreeMap::new, Collectors.toList()));
        return byPage.values().stream()
                .map(texts -> any(texts, random(texts.getFirst().id(), "scraper")))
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

    private Segmenter.Margins margins() {
        return new Segmenter.Margins(
                settings.number("segments.sentence-margin"),
                settings.number("segments.unpunctuated-margin"),
                settings.number("segments.removal-margin"),
                settings.number("segments.attached.divide-margin"));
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
