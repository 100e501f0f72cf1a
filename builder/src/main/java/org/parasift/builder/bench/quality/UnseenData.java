package org.parasift.builder.bench.quality;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.parasift.bench.report.Table;
import org.parasift.builder.data.NewsData;
import org.parasift.classify.Decision;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.TrainedOn;

/**
 * Scores the built-in model on the seeds and on pages, which are never trained on.
 *
 * @param classifier the model, with calibration and thresholds
 * @param seed the random seed for the bootstrap
 */
record UnseenData(ParagraphClassifier classifier, long seed) {
    private static final int MAX_NAMES = 20;

    /** Counts the correct decisions on the seeds, with the topic filter. */
    static Table seeds(Corpus seeds) {
        ParagraphClassifier asked = ParagraphClassifier.builtIn();
        List<Example> wrong = seeds.counted().stream()
                .filter(row -> NewsData.isSpam(row) != isDropped(asked, row))
                .toList();
        int spam = (int) seeds.counted().stream().filter(NewsData::isSpam).count();
        int rest = seeds.counted().size() - spam;
        int missed = (int) wrong.stream().filter(NewsData::isSpam).count();
        int dropped = spam - missed;
        int kept = rest - (wrong.size() - missed);

        String errors = wrong.stream()
                .map(row -> row.article().id() + " " + row.paragraph() + " " + row.kind())
                .collect(Collectors.joining("; "));
        List<Object> cells = List.of("built-in", kept + " of " + rest, dropped + " of " + spam, errors);
        return new Table(
                "Seeds",
                "The seeds are not trained on, but the model was developed with them in view.",
                "Model | On-topic kept | Spam dropped | Errors",
                List.of(cells));
    }

    private static boolean isDropped(ParagraphClassifier asked, Example row) {
        return asked.classify(row.article()).get(row.paragraph()).decision() == Decision.DROP;
    }

    /** Compares the model with the baselines on pages from other collections, excluding near-duplicates of training data. */
    Table pages(Corpus pages) {
        Set<String> copies = new HashSet<>(TrainedOn.leaked(classifier, pages));
        List<Example> unseen = pages.counted().stream()
                .filter(row -> !copies.contains(row.article().id()))
                .toList();
        List<List<Object>> rows = new ArrayList<>();
        SpamScores.ofRules(unseen, seed).forEach((rule, scores) -> rows.add(figures(rule, scores, "–")));
        SpamScores own = SpamScores.of(
                Prediction.of(classifier, NewsData.LABELS, unseen).stream()
                        .map(row -> row.withDecidedLabel(
                                NewsData.LABELS, classifier.model().policy()))
                        .toList(),
                seed);
        rows.add(figures("Parasift", own, own.averagePrecision()));
        String some = copies.stream().sorted().limit(MAX_NAMES).collect(Collectors.joining(", "));
        return new Table(
                "Pages from other collections",
                "In pages-eval.csv, on-topic means the main text of a page. Excluded as near-duplicates of training data: "
                        + copies.size() + " of "
                        + pages.articles().size() + (copies.isEmpty() ? "" : ": ") + some
                        + (copies.size() > MAX_NAMES ? " …" : "") + ".",
                "Classifier | Rows | Spam | F1 | Precision | Recall | On-topic recall | Average precision",
                rows);
    }

    private static List<Object> figures(String who, SpamScores of, Object averagePrecision) {
        return List.of(who, of.rows(), of.spam(), of.f1(), of.precision(), of.recall(), of.kept(), averagePrecision);
    }
}
