package org.parasift.cli.internal.explain;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.MultiLabelPrediction;
import org.parasift.classify.Reason;
import org.parasift.cli.output.MultiLabelText;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.text.Article;

/**
 * Explains the predictions of a multi-label model, label by label.
 *
 * @param requested the labels to explain; if empty, the predicted ones, or else the most probable one
 */
public record LabelExplanations(MultiLabelClassifier classifier, List<String> requested, ContributionList list) {
    public String of(InputDocument.Text document) {
        Article article = document.article();
        MultiLabelPrediction prediction = classifier.predict(document.input());
        StringBuilder out = new StringBuilder(document.id() + ": " + article.text() + "\n");
        out.append("labels: " + (prediction.labels().isEmpty() ? "none" : String.join("; ", prediction.labels())));
        out.append(" (" + MultiLabelText.rule(classifier.model()) + ")\n\n");
        for (String label : labelsToExplain(prediction)) {
            Double own = classifier.thresholds().get(label);
            out.append(label + ", probability " + NumberFormats.probability(prediction.probability(label))
                    + (own == null ? "" : ", own threshold " + own)
                    + (prediction.labels().contains(label) ? "; predicted\n" : "; not predicted\n"));
            List<Reason> reasons = classifier.explain(document.input(), label);
            List<Reason> strongestFirst = reasons.stream()
                    .sorted(Comparator.comparingDouble((Reason reason) -> -Math.abs(reason.contribution()))
                            .thenComparing(Reason::feature))
                    .toList();
            list.append(out, strongestFirst, ContributionList.sum(reasons), label);
        }
        return out.toString();
    }

    private List<String> labelsToExplain(MultiLabelPrediction prediction) {
        if (!requested.isEmpty()) {
            return requested;
        }
        if (!prediction.labels().isEmpty()) {
            return prediction.labels();
        }
        return List.of(Collections.max(classifier.labels(), Comparator.comparingDouble(prediction::probability)));
    }
}
