package org.parasift.cli.common.options;

import org.parasift.io.internal.document.ReadSettings;
import picocli.CommandLine.Option;

/** Options of commands that read unlabelled articles from any location. They can be sent to Spark executors. */
public class ArticleOptions extends ReadingOptions {
    private static final long serialVersionUID = 1;

    @Option(
            names = {"--id-column", "--id-field"},
            paramLabel = "NAME",
            description = "Column or field identifying the record (default: id, or the file name and record number).")
    private String id = "id";

    @Option(names = "--whole", description = "Treat each text as one paragraph, even if it contains line breaks.")
    private boolean whole;

    /** Uses the default values. */
    protected ArticleOptions() {}

    /** Uses the default values with another record size limit, in bytes. */
    public ArticleOptions(long largestRecord) {
        this.largestRecord = largestRecord;
    }

    @Override
    public ReadSettings readOptions() {
        return super.readOptions().withId(id).withWhole(whole);
    }
}
