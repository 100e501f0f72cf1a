package org.parasift.cli.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.output.Console;
import org.parasift.io.document.Format;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.InputException;
import picocli.CommandLine.Option;

/** Options of verbs that read labelled data. */
final class DataOptions extends ReadingOptions {
    private static final long serialVersionUID = 1;

    /** What a parameter for labelled data says of itself. */
    static final String DATA =
            "A labelled table or JSON (- for standard input), or a folder of articles with labels.csv.";

    private static final Set<Format> LABELLED =
            Set.of(Format.CSV, Format.TSV, Format.JSONL, Format.XLSX, Format.PARQUET);

    @Option(
            names = "--kind-column",
            paramLabel = "NAME",
            description = "Column with a finer class than the label (default: kind).")
    private String kind = "kind";

    @Option(
            names = "--sure-column",
            paramLabel = "NAME",
            description = "Column that says whether the label is sure: yes, mixed or no (default: sure).")
    private String sure = "sure";

    @Option(
            names = "--site-column",
            paramLabel = "NAME",
            description = "Column with the site that the article comes from (default: site).")
    private String site = "site";

    @Option(
            names = "--na-is-label",
            description = "NA, NaN, null and the like are labels (default: rows with them have none).")
    private boolean naIsLabel;

    CsvColumns columns() {
        return new CsvColumns(article(), paragraph(), label, text, kind, sure, site);
    }

    /** Reads a file, a folder, or standard input. */
    Corpus read(Console console, @Nullable Path data) throws IOException {
        Objects.requireNonNull(data, "picocli requires the parameter");
        Optional<Format> format = from();
        if (format.isPresent() && !LABELLED.contains(format.get())) {
            throw new InputException(
                    data.toString(), 0, "--from " + format.get(), "csv, tsv or jsonl, which have labels");
        }
        CorpusOptions options = new CorpusOptions(
                columns(),
                encoding(),
                lenient(),
                strict(),
                format.map(Format.JSONL::equals),
                naIsLabel,
                largestRecord,
                HtmlText::ofValue);
        Corpus corpus = OutputOptions.isDash(data)
                ? CorpusReader.read(console.in(), "standard input", options)
                : CorpusReader.read(data, options);
        console.counts().add(corpus.counted().size()); // those that stay without a label are among the skipped
        console.tell(corpus.notices(), corpus.replaced());
        return corpus;
    }
}
