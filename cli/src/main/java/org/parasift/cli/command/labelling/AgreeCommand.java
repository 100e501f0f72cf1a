package org.parasift.cli.command.labelling;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.DataOptions;
import org.parasift.cli.label.LabelFile;
import org.parasift.cli.output.ScoreTable;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.spreadsheet.FormulaEscape;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.eval.Agreement;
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
    private static final Set<Format> TABLES = Set.of(Format.CSV, Format.TSV);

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
            merge(first, second.spelledLike(first.labels()), output);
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

    private void merge(Corpus first, Corpus second, Path to) throws IOException {
        CorpusChecks.requireArticles(first);
        CorpusChecks.requireArticles(second);
        LabelFile file = LabelFile.open(to).restrictedTo(console.readers());
        if (!file.rows().isEmpty()) {
            throw new InputException(to.toString(), 0, "already contains labels", "a new file");
        }
        Map<String, List<Example>> merged = Example.byArticle(first.examples());
        Example.byArticle(second.examples()).forEach((id, rows) -> merged.merge(id, rows, AgreeCommand::both));
        file.put(merged.values(), unescapedFormulas());
        console.out().write("\nwrote     " + to + ": " + NumberFormats.count(merged.size(), "article") + "\n");
    }

    /** Returns the cells of the input tables that look like formulas and are not escaped. Copying does not change them. */
    private Set<String> unescapedFormulas() throws IOException {
        List<String> files = Stream.of(Objects.requireNonNull(a), Objects.requireNonNull(b))
                .filter(Files::isRegularFile)
                .map(Path::toString)
                .filter(name -> Format.of(name).filter(TABLES::contains).isPresent())
                .toList();
        Set<String> cells = new HashSet<>();
        try (InputDocuments documents =
                InputDocuments.open(files, columns.readOptions(), InputStream.nullInputStream())) {
            while (documents.hasNext()) {
                if (documents.next() instanceof InputDocument.Text text) {
                    text.origin().records().stream()
                            .flatMap(record -> DataRecord.asRow(record).written().stream())
                            .filter(FormulaEscape::isFormula)
                            .forEach(cells::add);
                }
            }
        }
        return cells;
    }

    /** Merges two sets of labels for the same article. */
    private static List<Example> both(List<Example> first, List<Example> second) {
        List<Example> rows = new ArrayList<>();
        for (int p = 0; p < first.size(); p++) {
            Example one = first.get(p);
            Example other = second.get(p);
            Example kept = one.label().isEmpty() ? other : one;
            Agreement.Pair pair = new Agreement.Pair(one, other);
            boolean two = !one.label().isEmpty() && !other.label().isEmpty();
            String kind = kept.kind();
            if (two && pair.isEqual()) {
                kind = pair.hasTwoKinds() ? "" : one.kind().isEmpty() ? other.kind() : one.kind();
            }
            Sure sure = two && !(pair.isEqual() && pair.isSure()) ? Sure.NO : kept.sure();
            boolean accepted =
                    kept.metadata().accepted() && (!two || other.metadata().accepted());
            rows.add(one.withLabel(kept.label(), kind, sure)
                    .withMetadata(one.metadata().accepted(accepted))
                    .withSite(one.site().isEmpty() ? other.site() : one.site()));
        }
        return rows;
    }
}
