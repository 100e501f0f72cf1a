package org.parasift.cli.output;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Reason;
import org.parasift.classify.RemovedSpan;
import org.parasift.classify.Verdict;
import org.parasift.cli.documents.Document;

/**
 * Formats a line of {@code removed.jsonl}.
 *
 * @deprecated Use {@link org.parasift.classify.CleanedArticle#removed}.
 */
@Deprecated(since = "0.2.0")
public record RemovedRecord(ParagraphClassifier classifier, List<String> reasons) {
    public RemovedRecord {
        reasons = List.copyOf(reasons);
    }

    public String line(
            Document.Text text,
            List<Verdict> verdicts,
            List<Cleaner.Span> spans,
            int kept,
            String file,
            boolean asJson) {
        List<RemovedSpan> removed = new ArrayList<>();
        for (Cleaner.Span span : spans) {
            int index = span.paragraph().index();
            String reason = reasons.get(index).isEmpty()
                    ? classifier
                            .explain(text.article(), index)
                            .mainReason()
                            .map(Reason::summary)
                            .orElse("")
                    : reasons.get(index);
            String content = text.article().text().substring(span.start(), span.end());
            removed.add(new RemovedSpan(verdicts.get(index), span.start(), span.end(), content, reason));
        }
        return org.parasift.io.internal.write.RemovedRecord.line(text.toIo(), removed, kept, file, asJson);
    }

    public static String failed(Document.Failed record, boolean asJson) {
        return org.parasift.io.internal.write.RemovedRecord.failed(record.toIo(), asJson);
    }

    public static String blank(String text) {
        return org.parasift.io.internal.write.RemovedRecord.blank(text);
    }
}
