package org.parasift.cli.command.training;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.parasift.classify.Decision;
import org.parasift.classify.Explanation;
import org.parasift.classify.Model;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.classifier.ArticleScoring;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.report.FeatureDescriptions;

/**
 * Shows a few cross-validated predictions, each with the reasons of the model that made it. They are selected by their position
 * among the rows of their actual label, so an error is as likely to appear as any other row.
 */
final class HeldOutExamples {
    private static final String HEADING =
            "Held-out paragraphs, each labelled by a model that was trained on the other articles\n";
    private static final int TOPIC_WORDS = 4;

    /** The model of the fold that held an article out, by the article's id. */
    private final Map<String, Model> models = new HashMap<>();

    /** Remembers the model of a fold. */
    void add(Optional<Model> model, List<Prediction> fold) {
        model.ifPresent(
                own -> fold.forEach(row -> models.put(row.example().article().id(), own)));
    }

    /** Adds a heading and two examples of each label, unless no fold has been added. */
    void addTo(Screen screen, Evaluation evaluation) {
        if (!models.isEmpty()) {
            screen.verbatim(HEADING + examples(evaluation, 0.25))
                    .furtherExamples(examples(evaluation, 0.75))
                    .verbatim("\n");
        }
    }

    /** Describes one row of each label, at a relative position among its rows. */
    private String examples(Evaluation evaluation, double position) {
        List<String> labels = evaluation.scores().labels();
        StringBuilder text = new StringBuilder();
        for (String label : labels) {
            List<Prediction> rows = evaluation.predictions().stream()
                    .filter(row -> row.example().label().equals(label))
                    .toList();
            if (!rows.isEmpty()) {
                text.append(describe(rows.get((int) (position * rows.size())), labels));
            }
        }
        return text.toString();
    }

    private String describe(Prediction row, List<String> labels) {
        Example example = row.example();
        String probability = NumberFormats.shortProbability(row.probabilities().get(labels.indexOf(row.label())));
        String wrong = row.isWrong() ? "WRONG, it is " + example.label() + ": " : "";
        String start = String.format(Locale.ROOT, "%-9s %-6s  ", TerminalText.visible(row.label()), probability);
        String why = " ".repeat(start.length()) + "why: ";
        String text = wrong + example.text().replaceAll("\\s+", " ");
        return start + TerminalText.cut(text, Screen.WIDTH - start.length()) + "\n" + why
                + TerminalText.first(reasons(row), "; ", Screen.WIDTH - why.length()) + "\n";
    }

    /** Returns the reasons for the predicted label, strongest first. Those of story text start with its article's topic. */
    private List<String> reasons(Prediction row) {
        Model model = models.get(row.example().article().id());
        if (model == null) {
            return List.of("the other articles have only this label");
        }
        ArticleScoring scoring = ArticleClassifier.of(model).score(row.example().input());
        List<String> reasons = new ArrayList<>();
        List<String> topic = withSign(scoring.topicReasons(), 1).stream()
                .flatMap(reason -> TopicWords.word(reason).stream())
                .limit(TOPIC_WORDS)
                .toList();
        if (!topic.isEmpty() && !model.dropLabels().contains(row.label())) {
            reasons.add("geopolitics (" + String.join(", ", topic) + ")");
        }
        Explanation why = scoring.explanation(row.example().paragraph());
        if (why.verdict().decision() == Decision.DROP && model.dropLabels().contains(row.label())) {
            return scoring.removalReasons(List.of(new ArticleScoring.Dropped(why.verdict(), OptionalInt.empty())));
        }
        withSign(why.reasons(), why.label().equals(row.label()) ? 1 : -1)
                .forEach(reason -> reasons.add(FeatureDescriptions.of(reason)));
        return List.copyOf(reasons);
    }

    /** Returns the reasons whose contribution has a sign, strongest first and without the bias. */
    private static List<Reason> withSign(List<Reason> reasons, int sign) {
        return reasons.stream()
                .filter(reason ->
                        sign * reason.contribution() > 0 && !reason.feature().equals("bias"))
                .sorted(Comparator.comparingDouble(reason -> -sign * reason.contribution()))
                .toList();
    }
}
