package org.parasift.cli.command.labelling;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.DataOptions;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.cli.output.ScoreTable;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.eval.Agreement;
import org.parasift.train.internal.labelling.LabelMerge;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares and merges two label files. */
@Command(
        name = "agree",
        header = "Measures the agreement between two label files.",
        description = "Reports Cohen's kappa with a 95%% bootstrap interval by article, and lists every paragraph on"
                + " which the files disagree.",
        footer = """

                With -o, the files are merged. Paragraphs with conflicting labels get sure=no and are not trained on until \
                you resolve them, for example with 'parasift label crawl/ -o both.csv'. Conflicting kinds are left empty.

                Examples:
                  parasift agree anna.csv ben.csv
                  parasift agree anna.csv ben.csv -o both.csv""")
public final class AgreeCommand extends BaseCommand {

    @Parameters(index = "0", paramLabel = "A", description = DataOptions.DATA)
    private @Nullable Path a;

    @Parameters(index = "1", paramLabel = "B", description = "The second set of labels.")
    private @Nullable Path b;

    @Option(
            names = {"-o", "--output"},
            converter = OptionValues.LabelsPath.class,
            paramLabel = "BOTH.csv",
            description = "Merge the labels into a new file. The inputs may cover different articles.")
    private @Nullable Path output;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: 1).")
    private long seed = 1;

    @Mixin
    private final DataOptions columns = new DataOptions();

    @Override
    protected void run() throws IOException {
        Corpus first = columns.read(console, a);
        Corpus second = columns.read(console, b);
        boolean apart = Collections.disjoint(
                Example.byArticle(first.examples()).keySet(),
                Example.byArticle(second.examples()).keySet());
        if (!apart || output == null) {
            console.describe(text(Agreement.of(first, second, seed)), false);
        }
        if (output != null) {
            List<Path> inputs = List.of(Objects.requireNonNull(a), Objects.requireNonNull(b));
            int articles =
                    new LabelMerge(inputs, columns.readOptions()).write(first, second, output, console.readers());
            console.out().write("\nwrote     " + output + ": " + NumberFormats.count(articles, "article") + "\n");
        }
    }

    private String text(Agreement agreement) {
        StringBuilder text = new StringBuilder("A         " + a + "\nB         " + b + "\nshared    "
                + NumberFormats.count(agreement.all().paragraphs(), "paragraph") + " in "
                + NumberFormats.count(agreement.articles(), "article") + "\n\n");
        if (agreement.sure().paragraphs() < agreement.all().paragraphs()) {
            text.append(line("both sure", agreement.sure()));
        }
        text.append(line("all", agreement.all()));
        if (!agreement.differing().isEmpty()) {
            text.append("\ndisagreements\n");
        }
        for (Agreement.Pair pair : agreement.differing()) {
            Example row = pair.first();
            text.append(row.article().id() + ", paragraph " + row.paragraph() + ": A " + described(row) + ", B "
                    + described(pair.second()) + "\n    " + row.text() + "\n");
        }
        return text.toString();
    }

    private static String line(String name, Agreement.Kappa kappa) {
        String share = kappa.paragraphs() == 0
                ? "no paragraphs"
                : NumberFormats.count(kappa.paragraphs(), "paragraph") + ", " + kappa.equal() + " with the same label";
        String figure = kappa.value()
                .map(value -> "; kappa " + ScoreTable.withInterval(value, kappa.interval())
                        + (kappa.interval().isKnown() ? "" : " (too few articles for an interval)"))
                .orElse("; kappa is undefined for a single label");
        return String.format(Locale.ROOT, "%-10s", name) + share + figure + "\n";
    }

    private static String described(Example row) {
        return row.label()
                + (row.kind().isEmpty() ? "" : " (" + row.kind() + ")")
                + (row.sure() == Sure.NO ? ", not sure" : "");
    }
}
