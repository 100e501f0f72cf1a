package org.parasift.cli.command.training;

import java.util.List;
import java.util.stream.Collectors;
import org.parasift.features.internal.family.FeatureColumns;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Wording;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Split;
import org.parasift.train.internal.result.Outcome;

/** Describes the data of a run, its method and its folds. */
final class DataLines {
    /** Longer lists of files or labels are only counted. */
    private static final int LIST_WIDTH = 80;

    private DataLines() {}

    /** Starts a screen with the lines {@code data} and {@code method}. */
    static Screen start(Outcome outcome, Wording wording) {
        return new Screen()
                .add("data", name(outcome.corpus()) + ": " + contents(outcome))
                .add("method", outcome.reason().text(wording));
    }

    private static String name(Corpus corpus) {
        int files = corpus.files().size();
        return files > 1 && TerminalText.width(corpus.name()) > LIST_WIDTH
                ? NumberFormats.count(files, "file")
                : corpus.name();
    }

    private static String contents(Outcome outcome) {
        Corpus corpus = outcome.corpus();
        String articles = NumberFormats.count(corpus.articles().size(), "article");
        if (outcome instanceof Outcome.CorrectedFilter) {
            return articles + labels(corpus.labels());
        }
        int counted = corpus.counted().size();
        int unsure = corpus.examples().size() - counted;
        String rows = corpus.standalone()
                ? NumberFormats.count(counted, "text")
                : articles + ", " + NumberFormats.count(counted, "paragraph");
        return rows
                + (unsure > 0 ? " and " + unsure + " skipped as unsure" : "")
                + (outcome instanceof Outcome.MultiLabel run
                        ? ", " + NumberFormats.count(run.data().labels().size(), "label")
                        : labels(corpus.labels()));
    }

    private static String labels(List<String> labels) {
        String names = String.join(", ", labels);
        return TerminalText.width(names) > LIST_WIDTH
                ? ", " + NumberFormats.count(labels.size(), "label")
                : "; labels " + names;
    }

    /** Describes the folds. It mentions groups only if any were formed. */
    static String heldOut(Split split) {
        String unit = split.name();
        long members = split.parts().stream()
                .flatMap(List::stream)
                .map(row -> row.article().id())
                .distinct()
                .count();
        String groups = NumberFormats.count(split.groups(), "group");
        String distributed;
        if (unit.equals("site")) {
            distributed = groups + " of sites";
        } else if (members == split.groups()) {
            distributed = NumberFormats.count(members, unit);
        } else {
            String related = unit.equals("text") ? "near-duplicates" : "those that share sentences";
            distributed = NumberFormats.count(members, unit) + " in " + groups + " (" + related + " stay together)";
        }
        return "by " + unit + ": " + distributed + ", " + NumberFormats.count(split.folds(), "fold");
    }

    /** Names each feature column with the kind that was learned for it. The list is empty if there are none. */
    static List<String> columns(Recipe recipe) {
        return recipe.featureColumns().stream()
                .map(features -> features.columns().stream()
                        .map(column -> column.name() + " (" + FeatureColumns.keyword(column.kind()) + ")")
                        .collect(Collectors.joining(", ")))
                .toList();
    }
}
