package org.parasift.cli.internal.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.MultiLabelClassifier;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.text.ParagraphSplitter;

/**
 * Explains texts for the Python package. It reads a line of JSON with settings, and then answers a line for each text:
 *
 * <pre>
 * {"model": "/tmp/model.psm", "encoder": null, "label": null}
 * {"text": "A late goal", "columns": {}}    {"sport": [{"feature": "word:goal", "value": 0.6, "contribution": 1.2}, ...]}
 * </pre>
 */
sealed interface TextExplainer {
    /** Returns the predicted labels of a text. */
    List<String> labels(String text, Map<String, String> columns);

    /** Returns the terms of a label's score. */
    List<Reason> reasons(String text, Map<String, String> columns, String label);

    /** Answers the lines of standard input. Without a label in the settings, it explains the predicted ones. */
    static void main(String[] args) throws IOException {
        ObjectMapper json = new ObjectMapper();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        JsonNode settings = json.readTree(in.readLine());
        TextExplainer explainer = load(
                Path.of(settings.path("model").asText()),
                settings.path("encoder").textValue());
        String label = settings.path("label").textValue();
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            System.out.writeBytes(json.writeValueAsBytes(explainer.explain(json.readTree(line), label)));
            System.out.write('\n');
        }
        System.out.flush();
    }

    private static TextExplainer load(Path file, @Nullable String encoder) throws IOException {
        if (ModelContainer.isMultiLabel(Files.readAllBytes(file))) {
            return new MultiLabel(
                    encoder == null
                            ? MultiLabelClassifier.load(file)
                            : MultiLabelClassifier.load(file, Path.of(encoder)));
        }
        return new SingleLabel(
                encoder == null ? ParagraphClassifier.load(file) : ParagraphClassifier.load(file, Path.of(encoder)));
    }

    /** Returns the terms by label, the strongest first. A blank text has no label. */
    private Map<String, List<Reason>> explain(JsonNode record, @Nullable String requested) {
        String text = record.path("text").asText();
        Map<String, String> columns = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> cell : record.path("columns").properties()) {
            columns.put(cell.getKey(), cell.getValue().asText());
        }
        Map<String, List<Reason>> terms = new LinkedHashMap<>();
        if (ParagraphSplitter.trim(text).isEmpty()) {
            return terms;
        }
        for (String label : requested == null ? labels(text, columns) : List.of(requested)) {
            terms.put(
                    label,
                    reasons(text, columns, label).stream()
                            .sorted(Comparator.comparingDouble(reason -> -Math.abs(reason.contribution())))
                            .toList());
        }
        return terms;
    }

    record SingleLabel(ParagraphClassifier classifier) implements TextExplainer {
        @Override
        public List<String> labels(String text, Map<String, String> columns) {
            String label = classifier.classifyText(text, columns).label();
            return label.isEmpty() ? List.of() : List.of(label);
        }

        @Override
        public List<Reason> reasons(String text, Map<String, String> columns, String label) {
            return classifier.explainText(text, columns, label).reasons();
        }
    }

    record MultiLabel(MultiLabelClassifier classifier) implements TextExplainer {
        @Override
        public List<String> labels(String text, Map<String, String> columns) {
            return classifier.predict(text, columns).labels();
        }

        @Override
        public List<Reason> reasons(String text, Map<String, String> columns, String label) {
            return classifier.explain(text, columns, label);
        }
    }
}
