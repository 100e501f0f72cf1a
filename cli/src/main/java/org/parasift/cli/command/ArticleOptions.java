package org.parasift.cli.command;

import org.parasift.classify.Model;
import org.parasift.io.document.ReadOptions;
import org.parasift.train.TrainRun;
import picocli.CommandLine.Option;

/** Options of verbs that read articles without labels, wherever these stand. They can be sent to other machines. */
public class ArticleOptions extends ReadingOptions {
    private static final long serialVersionUID = 1;

    @Option(
            names = {"--id-column", "--id-field"},
            paramLabel = "NAME",
            description = "Column or field identifying the record (default: id, or the file name and line number).")
    private String id = "id";

    @Option(names = "--whole", description = "Treat each text as one paragraph, even if it contains line breaks.")
    private boolean whole;

    private boolean wholeRecords;

    /** As they are unless the user says otherwise. */
    ArticleOptions() {}

    /** The same with another limit for records, in bytes. */
    public ArticleOptions(long largestRecord) {
        this.largestRecord = largestRecord;
    }

    /** Reads texts of tables and JSON as those that a model was trained on. */
    public void readFor(Model model) {
        wholeRecords = model.manifest().containsKey(TrainRun.SEVERAL_LINES);
    }

    /** Returns the options for reading articles. */
    public ReadOptions readOptions() {
        return ReadOptions.DEFAULT
                .withFormat(from().orElse(null))
                .withLenient(lenient())
                .withArticle(article())
                .withParagraph(paragraph())
                .withJoined(joined())
                .withText(text)
                .withId(id)
                .withWhole(whole)
                .withLargestRecord(largestRecord)
                .withWholeRecords(wholeRecords)
                .withEncoding(encoding().orElse(null));
    }

    /**
     * Returns the options for reading articles.
     *
     * @deprecated Use {@link #readOptions()}.
     */
    @Deprecated(since = "0.2.0")
    public org.parasift.cli.documents.ReadOptions options() {
        return org.parasift.cli.documents.ReadOptions.from(readOptions());
    }
}
