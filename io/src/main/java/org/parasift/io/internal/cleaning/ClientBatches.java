package org.parasift.io.internal.cleaning;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.json.JsonWriter;
import org.parasift.io.internal.template.SiteMatches;
import org.parasift.io.internal.template.TemplateCoverage;

/**
 * Checks the sites in each batch of a client against the template file. The batches of several threads or generators may be
 * interleaved, so each has a name. Thread-safe.
 */
final class ClientBatches {
    private final TemplateCoverage coverage;
    private final Map<String, SiteMatches> open = new HashMap<>();

    /** The warnings on the file itself, which the first batch to end receives. */
    private final List<String> unreported;

    ClientBatches(TemplateCoverage coverage) {
        this.unreported = new ArrayList<>(coverage.fileWarnings());
        this.coverage = coverage;
    }

    /** Counts an article of a batch, unless its text is missing. */
    synchronized void add(String batch, InputDocument.Text text) {
        if (!text.article().paragraphs().isEmpty()) {
            open.computeIfAbsent(batch, absent -> new SiteMatches()).add(text.templateSiteSupplier(), coverage.sites());
        }
    }

    /** Ends a batch whose articles have all been answered, and returns its warnings as a line of JSON. */
    synchronized String end(String batch) {
        SiteMatches matches = Objects.requireNonNullElseGet(open.remove(batch), SiteMatches::new);
        List<JsonWriter> warnings = Stream.concat(unreported.stream(), coverage.warnings(matches).stream())
                .map(warning -> new JsonWriter().put("message", warning))
                .toList();
        unreported.clear();
        return new JsonWriter().put("warnings", warnings) + "\n";
    }
}
