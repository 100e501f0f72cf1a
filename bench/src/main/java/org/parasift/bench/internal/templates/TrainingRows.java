package org.parasift.bench.internal.templates;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.parasift.bench.internal.templates.SiteCorpora.Site;
import org.parasift.bench.internal.templates.TrainingSamples.Sample;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Template.Match;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.template.ArticleLines;
import org.parasift.classify.internal.template.Candidate;
import org.parasift.classify.internal.template.Candidates;
import org.parasift.classify.internal.template.ExampleArticles;
import org.parasift.classify.internal.template.LineCounter;
import org.parasift.classify.internal.template.TemplateKeys;
import org.parasift.text.Article;

/** Collects the evidence on the labelled lines of a site, as template learning sees it. Owned by one thread. */
final class TrainingRows {
    /** The number of cross-validation folds. */
    static final int FOLDS = 5;

    /** A site with more lines counts only as the square root of their number. */
    private static final double LINES_PER_SITE = 12;

    /** Bounds the articles that are classified for one recurring line. */
    private static final int MAX_OCCURRENCES = 4;

    private static final long SEED = 1;

    private final ParagraphClassifier classifier;
    private final Map<Article, List<Verdict>> classified = new HashMap<>();
    private final TemplateKeys keys = new TemplateKeys();

    /**
     * A labelled recurring line in one training corpus.
     *
     * @param kind see {@link Sample#kind}
     * @param scores the spam probabilities of some of its occurrences
     */
    record Row(String site, String kind, Candidate candidate, boolean spam, List<Double> scores) {
        int fold() {
            return Math.floorMod(site.hashCode(), FOLDS);
        }
    }

    private TrainingRows(ParagraphClassifier classifier) {
        this.classifier = classifier.anyTopic();
    }

    /** Returns the rows of all sites, in order. */
    static List<Row> of(List<Site> sites, WrittenLines written, ParagraphClassifier classifier) {
        return IntStream.range(0, sites.size())
                .parallel()
                .mapToObj(i -> new TrainingRows(classifier)
                        .of(sites.get(i), sites.get((i + sites.size() / 2) % sites.size()), written, SEED + i))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the factor for the weight of each line of a site that has so many. */
    static double siteFactor(int lines) {
        return Math.min(1, Math.sqrt(LINES_PER_SITE / lines));
    }

    private List<Row> of(Site site, Site unrelated, WrittenLines written, long seed) {
        List<Row> rows = new ArrayList<>();
        for (Sample sample : new TrainingSamples(site, unrelated, this::classify, written, seed).all()) {
            List<Candidate> candidates = candidates(sample);
            Map<Long, List<Double>> scores = new HashMap<>();
            candidates.stream()
                    .map(candidate -> candidate.counts().key())
                    .filter(sample.spam()::containsKey)
                    .forEach(key -> scores.put(key, new ArrayList<>()));
            sample.articles().forEach(article -> addScores(article, scores));
            for (Candidate candidate : candidates) {
                long key = candidate.counts().key();
                Boolean spam = sample.spam().get(key);
                if (spam != null) {
                    rows.add(new Row(site.name(), sample.kind(), candidate, spam, scores.getOrDefault(key, List.of())));
                }
            }
        }
        return rows;
    }

    private List<Candidate> candidates(Sample sample) {
        Candidates candidates = new Candidates();
        try (LineCounter counter = new LineCounter()) {
            sample.articles().forEach(one -> counter.add(ArticleLines.of(one.site(), one.article())));
            counter.finish(candidates::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ExampleArticles examples = candidates.exampleArticles();
        for (SiteArticle one : sample.articles()) {
            if (examples.contains(one.site(), one.article())) {
                examples.observe(one.site(), one.article(), classify(one.article()), "spam")
                        .forEach(candidates::observe);
            }
        }
        return candidates.observed();
    }

    private void addScores(SiteArticle article, Map<Long, List<Double>> scores) {
        List<String> lines = article.lines();
        for (int line = 0; line < lines.size(); line++) {
            for (Match match : Match.values()) {
                List<Double> own = scores.get(article.key(lines.get(line), match, keys));
                if (own != null && own.size() < MAX_OCCURRENCES) {
                    own.add(classify(article.article()).get(line).probability("spam"));
                }
            }
        }
    }

    private List<Verdict> classify(Article article) {
        return classified.computeIfAbsent(article, classifier::classify);
    }
}
