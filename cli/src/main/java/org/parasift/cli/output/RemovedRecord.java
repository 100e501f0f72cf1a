package org.parasift.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.parasift.classify.Explanation;
import org.parasift.classify.ParagraphClassifier;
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
                    ? strongest(classifier.explain(text.article(), index))
                    : reasons.get(index);
            String content = text.article().text().substring(span.start(), span.end());
            removed.add(new RemovedSpan(verdicts.get(index), span.start(), span.end(), content, reason));
        }
        return org.parasift.io.internal.write.RemovedRecord.line(text.toIo(), removed, kept, file, asJson);
    }

    private static String strongest(Explanation why) {
        boolean positive = why.label().equals(why.verdict().label());
        return why.strongest(Integer.MAX_VALUE).stream()
                .filter(reason -> !reason.feature().equals("bias") && reason.contribution() > 0 == positive)
                .findFirst()
                .map(reason -> String.format(Locale.ROOT, "%s (%+.2f)", reason.feature(), reason.contribution()))
                .orElse("");
    }

    public static String failed(Document.Failed record, boolean asJson) {
        return org.parasift.io.internal.write.RemovedRecord.failed(record.toIo(), asJson);
    }

    public static String blank(String text) {
        return org.parasift.io.internal.write.RemovedRecord.blank(text);
    }
}
