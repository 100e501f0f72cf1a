package org.parasift.builder.bench.learning;

import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.eval.Decisions;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.data.TrainedOn;
import org.parasift.train.internal.finetune.FineTuner;
import org.parasift.train.internal.fit.Fitter;
import org.parasift.train.internal.options.Candidate;
import org.parasift.train.internal.scratch.DefaultSettings;

/**
 * Trains on growing samples from half of a corpus and scores on the other half. The halves share no site or near-duplicate.
 *
 * @param corpus labelled articles; those that trained the built-in model are skipped
 * @param sizes the numbers of training articles; a number beyond the half means all of it
 * @param splits the number of random splits
 */
public record LearningCurveRun(Corpus corpus, List<Integer> sizes, int splits) {
    private record Halves(List<List<Example>> articles, List<Example> test) {
        List<Example> train(int size) {
            return articles.stream().limit(size).flatMap(List::stream).toList();
        }
    }

    /** Runs the experiment. */
    public ScoreReport run(Consumer<String> progress) {
        ParagraphClassifier builtIn = ParagraphClassifier.builtIn();
        Corpus unseen = corpus.without(Set.copyOf(TrainedOn.leaked(builtIn, corpus)));
        Split bySite = Split.bySite(unseen, 1);
        List<Halves> halves = IntStream.range(0, splits)
                .mapToObj(seed -> halves(bySite, seed))
                .toList();
        FineTuner tuner = new FineTuner(builtIn.model(), 1);
        Model anyTopic = builtIn.model().anySubject();
        List<Decisions> base = score(halves, half -> anyTopic);
        List<List<Object>> rows = new ArrayList<>();
        rows.add(row("no training", "built-in --any-topic", base, base));
        List<String> curve = new ArrayList<>();
        for (int size : sizes) {
            long articles = Math.round(halves.stream()
                    .mapToInt(half -> Math.min(size, half.articles().size()))
                    .average()
                    .orElseThrow());
            String group = articles + " articles";
            progress.accept(group);
            List<Decisions> tuned = score(halves, half -> tuner.fit(half.train(size)));
            curve.add(String.format(Locale.ROOT, "%.3f with %s", f1(tuned).getAverage(), group));
            rows.add(row(group, TableValue.strong("fine-tuned"), tuned, base));
            rows.add(row(group, "from scratch", score(halves, half -> fromScratch(half.train(size))), base));
        }
        Table table = new Table(
                        "Spam F1 by number of training articles",
                        "Mean and range of " + splits + " random splits into halves by site, scored by keep and drop"
                                + " decisions with the topic filter off. The worst change is the lowest difference from the built-in model in any split.",
                        "Training | Model | Spam F1 | Worst change | On-topic recall",
                        rows)
                .withChart("Spam F1, higher is better", "Spam F1", "Model", "Training");
        String input = unseen.articles().size() + " articles, " + splits + " random splits";
        return new ScoreReport("learning-curve", "Learning curve", List.of(table), unseen.sha256ByFile(), input)
                .withFinding(
                        "Spam F1 on held-out sites is %.3f without training. Fine-tuning gives %s.",
                        f1(base).getAverage(), String.join(", ", curve));
    }

    private static Halves halves(Split split, int seed) {
        Random random = new Random(seed);
        List<List<Example>> parts = new ArrayList<>(split.parts());
        Collections.shuffle(parts, random);
        int middle = parts.size() / 2;
        List<List<Example>> articles = new ArrayList<>(
                Example.byArticle(join(parts.subList(0, middle))).values());
        Collections.shuffle(articles, random);
        return new Halves(articles, join(parts.subList(middle, parts.size())));
    }

    private static List<Example> join(List<List<Example>> parts) {
        return parts.stream().flatMap(List::stream).toList();
    }

    private Model fromScratch(List<Example> rows) {
        List<Article> articles = Example.byArticle(rows).values().stream()
                .map(own -> own.getFirst().article())
                .toList();
        Corpus sample = new Corpus(corpus.name(), corpus.file(), false, articles, rows, corpus.sha256ByFile(), 0);
        Candidate settings = DefaultSettings.withLayout(sample, Optional.empty());
        return Fitter.fit(rows, settings.recipe(), settings.trainer(), 1);
    }

    private static List<Decisions> score(List<Halves> halves, Function<Halves, Model> train) {
        return halves.parallelStream()
                .map(half -> decisions(train.apply(half), half.test()))
                .toList();
    }

    private static Decisions decisions(Model model, List<Example> rows) {
        List<Prediction> predictions = Prediction.of(ParagraphClassifier.of(model.anySubject()), model.labels(), rows);
        return Decisions.of(model.labels(), predictions, model.policy()).orElseThrow();
    }

    private static List<Object> row(String group, Object model, List<Decisions> scores, List<Decisions> base) {
        DoubleSummaryStatistics f1 = f1(scores);
        double worst = IntStream.range(0, scores.size())
                .mapToDouble(i -> scores.get(i).f1() - base.get(i).f1())
                .min()
                .orElseThrow();
        double kept = scores.stream().mapToDouble(Decisions::kept).average().orElseThrow();
        return List.of(group, model, new Estimate(f1.getAverage(), f1.getMin(), f1.getMax()), worst, kept);
    }

    private static DoubleSummaryStatistics f1(List<Decisions> scores) {
        return scores.stream().mapToDouble(Decisions::f1).summaryStatistics();
    }
}
