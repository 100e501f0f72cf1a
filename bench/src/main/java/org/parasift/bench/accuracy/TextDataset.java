package org.parasift.bench.accuracy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.parasift.bench.process.Competitor;
import org.parasift.bench.text.LabelledText;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Split;
import org.parasift.train.internal.data.CorpusChecks;

/** A set of labelled texts in two parts. The test part is used only after all settings are chosen. */
public record TextDataset(String name, Path trainFile, Corpus train, Corpus test) {
    private static final int FIFTHS = 5;

    /** Reads the parts {@code NAME-train} and {@code NAME-test}; see {@link #find}. */
    public static TextDataset read(Path folder, String name) throws IOException {
        Path trainFile = find(folder, name + "-train");
        Corpus train = CorpusChecks.trainable(CorpusReader.readCsv(trainFile, CsvColumns.USUAL));
        Corpus test = CorpusReader.readCsv(find(folder, name + "-test"), CsvColumns.USUAL);
        return new TextDataset(name, trainFile, train, test);
    }

    /**
     * Finds a part of a dataset: a CSV, JSON Lines or Parquet file, or a folder with one subfolder per label. If there is
     * none, returns the path of the CSV file.
     */
    public static Path find(Path folder, String part) {
        return Stream.of(".csv", ".jsonl", ".parquet", "")
                .map(extension -> folder.resolve(part + extension))
                .filter(Files::exists)
                .findFirst()
                .orElse(folder.resolve(part + ".csv"));
    }

    /** Returns the five folds that {@code parasift train} uses. */
    Split fifths() {
        return Split.byText(train, FIFTHS, 1);
    }

    /** Preprocesses and shuffles training rows. */
    public static List<LabelledText> forTraining(List<Example> rows, UnaryOperator<String> form) {
        return LabelledText.shuffled(rows.stream()
                .map(row -> new LabelledText(Competitor.oneWord(row.label()), form.apply(row.text())))
                .toList());
    }
}
