package org.parasift.builder.bench.quality;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.parasift.bench.report.Table;
import org.parasift.builder.data.NewsData;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Prediction;
import org.parasift.train.internal.eval.Predictions;

/** Scores the built-in model without each of its parts, for {@code bench costs} and {@code bench quality}. */
final class Ablation {
    /** The hand-set rules that a model with a network can omit. */
    static final List<FixedRule> RULES = List.of(FixedRule.FOREIGN_PARAGRAPH, FixedRule.REPEATED_PARAGRAPH);

    private final Model model = ParagraphClassifier.builtIn().model().anySubject();
    private final UnseenArticles articles;
    private final List<Example> inserted;
    private final MaskedNetworks masked;
    private final long seed;

    Ablation(UnseenArticles articles, long seed) {
        this.articles = articles;
        this.inserted = articles.inserted(TestSplices.LAYERED, seed);
        this.masked = new MaskedNetworks(
                model, articles.rows().stream().map(Example::article).distinct().toList());
        this.seed = seed;
    }

    /** Masks each group of the network's inputs. */
    Table inputs(Consumer<String> progress) {
        List<List<Object>> rows = new ArrayList<>();
        rows.add(scores("Reference", "all parts", masked.unmasked()));
        masked.groups().forEach((name, inputs) -> {
            progress.accept("masking " + name);
            rows.add(scores("Inputs", "without " + name, masked.without(inputs)));
        });
        rows.add(scores("Layers", "without recurrent layers", masked.withoutRecurrentLayers()));

        List<String> head = new ArrayList<>(List.of("Group", "Recipe"));
        articles.sets().keySet().forEach(set -> head.add(set + ": average precision"));
        head.addAll(List.of("Spam removed", "Story kept"));
        TestSplices.KINDS.forEach(kind -> head.add("B: " + kind));
        head.add("B: true title dropped");
        String text =
                "Each group of inputs is fixed at its mean, without retraining and at the same drop threshold. This shows"
                        + " how much the network relies on the group; one trained without it would probably lose less. The columns that start"
                        + " with B show how much of each kind of inserted text is dropped. Intervals are 95% intervals by article."
                        + " The pass for unrelated paragraphs is off in every row. ";
        return new Table("Ablation", text + UnseenArticles.CAVEAT, String.join(" | ", head), rows);
    }

    private List<Object> scores(String group, String name, Model variant) {
        ParagraphClassifier classifier = ParagraphClassifier.of(variant);
        List<Object> row = new ArrayList<>(List.of(group, name));
        List<Prediction> all = new ArrayList<>();
        for (List<Prediction> set : articles.predict(classifier).values()) {
            row.add(SpamScores.of(set, seed).averagePrecision());
            all.addAll(set);
        }
        SpamScores overall = SpamScores.of(all, seed);
        row.add(overall.recall());
        row.add(overall.kept().value());
        for (List<Prediction> kind : TestSplices.byKind(Predictions.decisions(classifier, NewsData.LABELS, inserted))
                .values()) {
            row.add(kind.isEmpty() ? "–" : SpamScores.dropped(kind, seed));
        }
        return row;
    }

    /** Switches off each hand-set rule. */
    Table rules() {
        List<List<Object>> rows = new ArrayList<>();
        rows.add(errors("none", model));
        RULES.forEach(rule -> rows.add(errors(name(rule), NewsModel.of(model).without(rule))));
        return new Table(
                "Hand-set rules",
                "Errors with one rule switched off, on the labelled lines and on the synthetic insertions of generator B.",
                "Rule switched off | Real: story lost | Real: spam kept | Synthetic: story lost | Synthetic: spam kept",
                rows);
    }

    private List<Object> errors(String name, Model variant) {
        ParagraphClassifier classifier = ParagraphClassifier.of(variant);
        List<Object> row = new ArrayList<>(List.of(name));
        for (List<Example> lines : List.of(articles.rows(), inserted)) {
            List<Example> wrong = Predictions.decisions(classifier, NewsData.LABELS, lines).stream()
                    .filter(Prediction::isWrong)
                    .map(Prediction::example)
                    .toList();
            long missed = wrong.stream().filter(NewsData::isSpam).count();
            row.addAll(List.of(wrong.size() - missed, missed));
        }
        return row;
    }

    /** Returns the name of a rule in reports. */
    static String name(FixedRule rule) {
        return rule.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
