package org.parasift.train.internal.labelling;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.parasift.classify.internal.file.InputPermissions;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.input.InputDocuments;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.spreadsheet.FormulaEscape;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.eval.Agreement;

/**
 * Merges two sets of labels into a new {@link LabelFile}. Paragraphs with conflicting labels become unsure.
 *
 * @param inputs the files or folders that the labels were read from
 * @param options how they were read
 */
public record LabelMerge(List<Path> inputs, ReadSettings options) {
    private static final Set<Format> TABLES = Set.of(Format.CSV, Format.TSV);

    /** Writes the merged labels for some readers, and returns the number of articles. */
    public int write(Corpus first, Corpus second, Path to, InputPermissions readers) throws IOException {
        CorpusChecks.requireArticles(first);
        CorpusChecks.requireArticles(second);
        LabelFile file = LabelFile.open(to).restrictedTo(readers);
        if (!file.rows().isEmpty()) {
            throw new InputException(to.toString(), 0, "already contains labels", "a new file");
        }
        Map<String, List<Example>> merged = Example.byArticle(first.examples());
        Example.byArticle(second.spelledLike(first.labels()).examples())
                .forEach((id, rows) -> merged.merge(id, rows, LabelMerge::both));
        file.put(merged.values(), unescapedFormulas());
        return merged.size();
    }

    /** Returns the cells of the input tables that look like formulas and are not escaped. Copying does not change them. */
    private Set<String> unescapedFormulas() throws IOException {
        List<String> files = inputs.stream()
                .filter(Files::isRegularFile)
                .map(Path::toString)
                .filter(name -> Format.of(name).filter(TABLES::contains).isPresent())
                .toList();
        Set<String> cells = new HashSet<>();
        try (InputDocuments documents = InputDocuments.open(files, options, InputStream.nullInputStream())) {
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
