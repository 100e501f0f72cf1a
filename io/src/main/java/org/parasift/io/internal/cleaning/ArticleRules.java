package org.parasift.io.internal.cleaning;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.io.internal.job.JobInput;
import org.parasift.io.internal.output.FileChecksum;
import org.parasift.io.internal.template.TemplateCoverage;
import org.parasift.io.internal.template.TemplateOverrides;
import org.parasift.io.internal.write.Rescue;

/**
 * The models and rules that decide on each article.
 *
 * @param cleaner applies the classifier, the phrases and the ids
 * @param coverage has the template file, which the classifier includes
 * @param modelFile null for the built-in model
 * @param description identifies all of these in a checkpoint
 */
public record ArticleRules(
        ParagraphClassifier classifier,
        ArticleCleaner cleaner,
        Rescue rescue,
        TemplateCoverage coverage,
        @Nullable Path modelFile,
        String description) {
    /** Describes the inputs, models and rules, which must match to resume a run. */
    public String describeRun(JobInput input) {
        return input.text() + " " + description;
    }

    /**
     * Describes what determines the result of a record, whichever input it is in. The limits on size are left out, because they only
     * decide whether a record is read.
     */
    String describeRecords(JobInput input) throws IOException {
        return input.readOptions().withLargestRecord(1).withLargestRatio(1) + " " + description
                + (modelFile == null ? "" : " " + checksum(modelFile)) + " "
                + new TreeSet<>(rescue.unmatched(List.of()));
    }

    /** A pipe cannot be read again, so the checksum is then that of the loaded model. */
    private String checksum(Path file) throws IOException {
        if (Files.isRegularFile(file)) {
            return FileChecksum.of(file);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ModelFile.write(classifier.model(), bytes);
        return FileChecksum.of(bytes.toByteArray());
    }

    /** Returns the cleaner with learned templates, over which those of the file take precedence. */
    ArticleCleaner cleanerWith(SiteTemplates learned) {
        SiteTemplates more = TemplateOverrides.learnedUnder(coverage.templates(), learned);
        return cleaner.with(
                classifier.withTemplates(classifier.model().templates().plus(more)));
    }
}
