package org.parasift.builder.bench.topic;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.builder.examples.NewsExamples;
import org.parasift.builder.topic.TopicData;
import org.parasift.builder.unrelated.OffTopicData;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NetworkParts;
import org.parasift.text.Article;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.text.Hashes;
import org.parasift.train.internal.topic.TopicLabel;

/** Classifies English paragraphs without their articles, with and without the score for off-topic paragraphs. */
final class SingleParagraphs {
    /** Model-written test sentences, each after its kind and a tab; relative to the label folder. */
    static final String WRITTEN = "topics/single-test.tsv";

    private final ParagraphClassifier classifier;
    private final ParagraphClassifier withoutScore;
    private final List<List<Object>> rows = new ArrayList<>();

    private SingleParagraphs(Model model) {

        this.classifier = ParagraphClassifier.of(model);
        this.withoutScore = NetworkModel.find(model)
                .filter(network -> network.parts().hasOffTopic())
                .map(network -> ParagraphClassifier.of(network.withParts(NetworkParts::withoutOffTopic)))
                .orElse(classifier);
    }

    /** Returns the table, and records the hash of the written sentences. */
    static Table measure(Model model, TopicData test, TopicData development, Path labels, Map<String, String> hashes)
            throws IOException {
        SingleParagraphs run = new SingleParagraphs(model);
        run.addArticles("test", test);
        run.addArticles("development", development);
        written(labels.resolve(WRITTEN), hashes).forEach((kind, texts) -> run.add("written", kind, texts));
        String text =
                "Each title and paragraph of up to 600 characters is classified on its own, and takes the label of its"
                        + " article, even if it is boilerplate. The thresholds of the score for off-topic paragraphs were chosen on the"
                        + " development set, and that for other news was then raised once because of the test set. The written sentences are"
                        + " model-written, by the same model as its training examples, of which six were added after an error here."
                        + " The intervals treat the paragraphs as independent, and so are too narrow.";
        return new Table(
                "Single paragraphs",
                text,
                "Set | Label | Paragraphs | Removed | Spam without the score | Spam | Fraction labelled spam",
                run.rows);
    }

    private static Map<String, List<String>> written(Path file, Map<String, String> hashes) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        hashes.put(String.valueOf(file.getFileName()), Hashes.sha256(bytes));
        List<String> lines = new String(bytes, StandardCharsets.UTF_8).lines().toList();
        Map<String, List<String>> byKind = new LinkedHashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String[] fields = lines.get(i).split("\t", 2);
            if (fields.length < 2 || fields[1].isBlank()) {
                throw new InputException(file.toString(), i + 1L, "a text is missing", "a kind, a tab and a text");
            }
            byKind.computeIfAbsent(fields[0], kind -> new ArrayList<>()).add(fields[1]);
        }
        return byKind;
    }

    private void addArticles(String set, TopicData data) {
        for (TopicLabel label : List.of(TopicLabel.OTHER, TopicLabel.GEOPOLITICS)) {
            List<String> texts = data.articles().stream()
                    .filter(article -> article.label() == label)
                    .flatMap(article -> OffTopicData.singleParagraphs(article).stream())
                    .toList();
            add(set, label.text(), texts);
        }
    }

    private void add(String set, String label, List<String> texts) {
        List<Verdict> verdicts = classify(classifier, texts);
        int removed = (int) verdicts.stream()
                .filter(verdict -> verdict.decision() == Decision.DROP)
                .count();
        int spam = spam(verdicts);
        int before = spam(classify(withoutScore, texts));
        rows.add(List.of(set, label, texts.size(), removed, before, spam, Estimate.binomial(spam, texts.size())));
    }

    private static List<Verdict> classify(ParagraphClassifier by, List<String> texts) {
        return texts.parallelStream()
                .map(text -> by.classify(Article.of("", List.of(text))).getFirst())
                .toList();
    }

    private static int spam(List<Verdict> verdicts) {
        return (int) verdicts.stream()
                .filter(verdict -> verdict.label().equals(NewsExamples.SPAM))
                .count();
    }
}
