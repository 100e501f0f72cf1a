package org.parasift.bench.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.bench.report.Headline.Figure;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.io.internal.numerals.NumberFormats;

/**
 * Reads the five {@link Headline}s from stored reports. A report gives none if it lacks a baseline or one of the figures,
 * as those of earlier versions may. The caveats summarize {@code docs/reference/results.md#bias}.
 */
final class Headlines {
    private static final String OURS = "Parasift";
    private static final String SYSTEM = "System";
    private static final String UNDISTRIBUTED = "The data is not distributed.";

    private static final Pattern HELD_OUT_RUN = Pattern.compile("\\((\\d{1,9}) rows.*; classified newsgroups-test");
    private static final Pattern ONLY_GENERATED_TEXT =
            Pattern.compile("^text generated from [^,]+, [^,]+, one paragraph");
    private static final Pattern FORKS = Pattern.compile("(\\d{1,9}) fork");
    private static final Pattern ARTICLES = Pattern.compile("^(\\d[\\d,]{0,12}) articles");
    private static final Pattern TRAINING_ROWS = Pattern.compile("^(\\d[\\d,]{0,12}) training rows");

    private Headlines() {}

    /** Returns the headlines that the reports provide, in page order: first those that a clone reproduces. */
    static List<Headline> of(List<StoredReport> reports) {
        return Stream.of(
                        latest(reports, "endtoend-newsgroups-train.*-jdk\\d+", Headlines::trainingTime),
                        latest(reports, "tokenizers.*-jdk\\d+", Headlines::tokenizer),
                        latest(reports, "accuracy", Headlines::ownLabels),
                        latest(reports, "peers", Headlines::boilerplate),
                        latest(reports, "topic", Headlines::topic))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Reads the headline of the most recent report that has one, among those whose stem matches a pattern. */
    private static Optional<Headline> latest(
            List<StoredReport> reports, String stem, Function<StoredReport, Optional<Headline>> read) {
        return reports.stream()
                .filter(report -> report.stem().matches(stem))
                .flatMap(report -> read.apply(report).stream())
                .max(Comparator.comparing(headline -> condition(headline.report(), "Measured")));
    }

    private static Optional<Headline> trainingTime(StoredReport report) {
        Matcher size = HELD_OUT_RUN.matcher(condition(report, "Input"));
        if (!size.find()) {
            return Optional.empty(); // without the test set, the accuracies are training scores
        }
        long rows = Long.parseLong(size.group(1));
        List<Measurement> predictions = group(report, "EndToEnd predict");
        Function<Measurement, Figure> figure = training -> new Figure(
                training.ours() ? OURS : training.label(),
                NumberFormats.fixed(rows / training.itemsPerSecond(), 1) + " s",
                predictions.stream()
                        .filter(prediction -> prediction.name().equals(training.name()))
                        .map(Headlines::accuracyAndSpeed)
                        .findFirst()
                        .orElse(""));
        // The fastest baseline may not have learned the task at all.
        ToDoubleFunction<Measurement> accuracy =
                training -> Double.parseDouble(training.more().getOrDefault(SpeedPage.ACCURACY, "0"));
        return Rivals.of(group(report, "EndToEnd train"), Measurement::ours, accuracy)
                .map(rivals -> new Headline(
                        "Training time",
                        report,
                        "Time to train on the " + NumberFormats.grouped(rows)
                                + " training posts of 20 Newsgroups, including start-up.",
                        figure.apply(rivals.ours()),
                        figure.apply(rivals.baseline()),
                        withUnreliability(
                                report,
                                "Parasift has its default options, which were chosen partly on these training posts.",
                                "The baseline is the most accurate one; the report also has fastText's defaults.",
                                "Only Parasift cross-validates.",
                                "Prediction uses one thread."),
                        "./parasift bench endtoend --data DIR/newsgroups-train.csv --test DIR/newsgroups-test.csv"
                                + " --trainings 3 --runs 3 --mb 70 --fasttext '-lr 1 -epoch 25'"
                                + " --systems parasift,fasttext-default,fasttext-own",
                        "20 Newsgroups is public, and the command needs `fasttext` on the PATH."));
    }

    private static String accuracyAndSpeed(Measurement prediction) {
        String speed = "predicts " + speed(prediction);
        String accuracy = prediction.more().get(SpeedPage.ACCURACY);
        return accuracy == null
                ? speed
                : "test accuracy " + NumberFormats.percent(Double.parseDouble(accuracy)) + ", " + speed;
    }

    private static String speed(Measurement measurement) {
        return Numbers.plain(measurement.value()) + " " + measurement.unit();
    }

    /** The command comes from the report, because any selection of the tokenizers can give this headline. */
    private static Optional<Headline> tokenizer(StoredReport report) {
        Matcher forks = FORKS.matcher(condition(report, "Method"));
        if (!ONLY_GENERATED_TEXT.matcher(condition(report, "Input")).find() || !forks.find()) {
            return Optional.empty(); // a clone lacks the text
        }
        Function<Measurement, Figure> figure = result -> new Figure(result.label(), speed(result), "");
        return Rivals.of(group(report, "Tokenizers"), Measurement::ours, Measurement::value)
                .map(rivals -> new Headline(
                        "Tokenizer",
                        report,
                        "Throughput on English text that is generated from the seed articles, with one thread.",
                        figure.apply(rivals.ours()),
                        figure.apply(rivals.baseline()),
                        withUnreliability(report, "The JVM is warmed up, and the tokenizers split words differently."),
                        "./parasift bench "
                                + report.speeds().orElseThrow().run().title().replace(", ", " ") + " --forks "
                                + forks.group(1),
                        "The command generates its own text."));
    }

    private static Optional<Headline> ownLabels(StoredReport report) {
        String score = "Accuracy (%)";
        Function<Row, Figure> figure = row ->
                new Figure(row.system(), NumberFormats.percent(row.number(score).value()), "");
        return Rivals.of(
                        rows(report, "Dataset: agnews", score),
                        Row::isOurs,
                        row -> row.number(score).value())
                .map(rivals -> new Headline(
                        "Your own labels",
                        report,
                        "Accuracy on the test set of AG News, after training on a sample of "
                                + count(TRAINING_ROWS, rivals.ours().table().text()) + "rows with four labels.",
                        figure.apply(rivals.ours()),
                        figure.apply(rivals.baseline()),
                        withOverlap(
                                rivals,
                                score,
                                "Parasift's settings were selected on the training rows, and are not its defaults."),
                        "./parasift bench accuracy --data DIR --sets agnews",
                        "AG News is public, but its files have all training rows, so your figures will differ."));
    }

    private static Optional<Headline> boilerplate(StoredReport report) {
        String score = "Spam F1";
        String kept = "On-topic recall";
        Function<Row, Figure> figure = row -> new Figure(
                row.system(),
                NumberFormats.fixed(row.number(score).value(), 3),
                "keeps " + NumberFormats.percent(row.number(kept).value()) + " of the story lines");
        return Rivals.of(
                        rows(report, "Boilerplate in text", score, kept),
                        Row::isOurs,
                        row -> row.number(score).value())
                .map(rivals -> new Headline(
                        "Boilerplate",
                        report,
                        "Spam F1 on " + count(ARTICLES, condition(report, "Input"))
                                + "English articles from unseen sites. It weighs the boilerplate lines removed"
                                + " against the story lines lost.",
                        figure.apply(rivals.ours()),
                        figure.apply(rivals.baseline()),
                        withOverlap(
                                rivals,
                                score,
                                "The articles are model-labelled, and informed two of Parasift's settings.",
                                "Parasift has more training data than the baseline."),
                        "./parasift bench peers --data DIR",
                        UNDISTRIBUTED));
    }

    /** The best baseline drops the most off-topic articles, whatever that costs. The trade-off shows the cost. */
    private static Optional<Headline> topic(StoredReport report) {
        String score = "Fraction dropped";
        List<Row> rows = rows(report, "Test set", score, "Articles", "Dropped");
        List<Row> offTopic = labelled(rows, "other");
        List<Row> relevant = labelled(rows, "geopolitics");
        Function<Row, Figure> figure = row -> new Figure(
                row.system(),
                Math.round(100 * row.number(score).value()) + "%",
                relevant.stream()
                        .filter(other -> other.system().equals(row.system()))
                        .map(lost ->
                                "loses " + lost.text("Dropped") + " of " + lost.text("Articles") + " relevant articles")
                        .findFirst()
                        .orElse(""));
        return Rivals.of(offTopic, Row::isOurs, row -> row.number(score).value())
                .map(rivals -> new Headline(
                        "Topic",
                        report,
                        "The fraction of " + rivals.ours().text("Articles") + " unseen English articles on other topics"
                                + " that the geopolitics filter drops. The baseline counts keywords.",
                        figure.apply(rivals.ours()),
                        figure.apply(rivals.baseline()),
                        withOverlap(
                                rivals,
                                score,
                                "The articles are model-labelled, informed some of Parasift's settings, and have the"
                                        + " same sources as its development set."),
                        "./parasift bench topic --data DIR",
                        UNDISTRIBUTED));
    }

    private static List<Row> labelled(List<Row> rows, String label) {
        return rows.stream().filter(row -> row.text("Label").equals(label)).toList();
    }

    /** Parasift's first result, and the baseline with the highest score. */
    private record Rivals<T>(T ours, T baseline) {
        static <T> Optional<Rivals<T>> of(List<T> results, Predicate<T> isOurs, ToDoubleFunction<T> score) {
            Optional<T> best = results.stream().filter(isOurs.negate()).max(Comparator.comparingDouble(score));
            return results.stream()
                    .filter(isOurs)
                    .findFirst()
                    .flatMap(ours -> best.map(baseline -> new Rivals<>(ours, baseline)));
        }
    }

    private record Row(Table table, List<TableValue> cells) {
        String system() {
            return text(SYSTEM);
        }

        boolean isOurs() {
            return system().startsWith(OURS);
        }

        /** Returns the text of a cell, or an empty string if there is no such column. */
        String text(String column) {
            return table.head().contains(column) ? table.cell(cells, column).text() : "";
        }

        boolean hasNumber(String column) {
            return table.head().contains(column)
                    && table.cell(cells, column).estimate().isPresent();
        }

        Estimate number(String column) {
            return table.cell(cells, column).estimate().orElseThrow();
        }
    }

    /** Returns the rows of a table that name a system and have a number in each of the columns. */
    private static List<Row> rows(StoredReport report, String title, String... columns) {
        return report.page().tables().stream()
                .filter(table -> table.title().equals(title) && table.head().contains(SYSTEM))
                .flatMap(table -> table.rows().stream().map(cells -> new Row(table, cells)))
                .filter(row -> Stream.of(columns).allMatch(row::hasNumber))
                .toList();
    }

    private static List<Measurement> group(StoredReport report, String name) {
        return report.speeds().stream()
                .flatMap(speeds -> speeds.measurements().stream())
                .filter(measurement -> measurement.group().equals(name))
                .toList();
    }

    private static String condition(StoredReport report, String name) {
        return report.page().conditions().getOrDefault(name, "");
    }

    /** Returns the number in the first group of a pattern followed by a space, or an empty string if it is absent. */
    private static String count(Pattern pattern, String text) {
        Matcher found = pattern.matcher(text);
        return found.find()
                ? NumberFormats.grouped(Long.parseLong(found.group(1).replace(",", ""))) + " "
                : "";
    }

    private static List<String> withOverlap(Rivals<Row> rivals, String column, String... caveats) {
        Estimate ours = rivals.ours().number(column);
        Estimate theirs = rivals.baseline().number(column);
        List<String> all = new ArrayList<>(List.of(caveats));
        if (ours.low() <= theirs.high() && theirs.low() <= ours.high()) {
            all.add("The 95% intervals overlap.");
        }
        return all;
    }

    private static List<String> withUnreliability(StoredReport report, String... caveats) {
        List<String> all = new ArrayList<>(List.of(caveats));
        report.speeds()
                .flatMap(SpeedPage::unreliability)
                .ifPresent(reason -> all.add("The result is unreliable: " + reason + "."));
        return all;
    }
}
