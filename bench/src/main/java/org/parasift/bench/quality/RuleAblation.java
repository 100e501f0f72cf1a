package org.parasift.bench.quality;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.bench.report.Table;
import org.parasift.classify.FixedRule;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.train.corpus.Example;
import org.parasift.train.eval.Evaluation;
import org.parasift.train.eval.Prediction;
import org.parasift.train.news.HeldOutSets;
import org.parasift.train.news.NewsData;
import org.parasift.train.news.NewsFolds;

/** Measures each hand-set rule for text by cleaning held-out articles with and without it. */
final class RuleAblation {
    /** The fold models have no trained language identifier, so only the cost report measures these rules. */
    private static final Set<FixedRule> NEED_LANGUAGE_IDENTIFIER =
            Set.of(FixedRule.REPEATED_PARAGRAPH, FixedRule.ENGLISH_PARAGRAPH);

    private RuleAblation() {}

    /** Returns the table; {@code foreign} has paragraphs in other languages, which are quoted in synthetic articles. */
    static Table table(ValidationResults results, List<String> foreign) {
        NewsFolds sites = results.heldOut().folds();
        List<List<Example>> real = new ArrayList<>();
        List<List<Example>> synthetic = new ArrayList<>();
        for (int fold = 0; fold < sites.folds(); fold++) {
            real.add(sites.labelled(fold).stream().filter(Example::counts).toList());
            synthetic.add(new ArrayList<>(HeldOutSets.unusual(sites, fold, foreign, results.seed())));
            synthetic.get(fold).addAll(results.inserted(TestSplices.LAYERED, fold));
        }
        List<Model> models = results.heldOut().models().stream()
                .map(results.decisions()::applyTo)
                .toList();
        List<List<Object>> rows = new ArrayList<>();
        rows.add(row("none", models.stream(), real, synthetic));
        for (FixedRule rule : FixedRule.values()) {
            if (!rule.isForMarkup() && !NEED_LANGUAGE_IDENTIFIER.contains(rule)) {
                rows.add(row(name(rule), models.stream().map(model -> model.without(rule)), real, synthetic));
            }
        }
        return new Table(
                "Hand-set rules",
                "Errors on held-out sites with one rule switched off, without retraining. The synthetic articles have the"
                        + " defects that the rules are meant for; most come from the generators used in training.",
                "Rule switched off | Real: story lost | Real: spam kept | Synthetic: story lost | Synthetic: spam kept",
                rows);
    }

    /** Returns the name of a rule in reports. */
    static String name(FixedRule rule) {
        return rule.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static List<Object> row(
            String name, Stream<Model> models, List<List<Example>> real, List<List<Example>> synthetic) {
        List<ParagraphClassifier> classifiers =
                models.map(ParagraphClassifier::of).toList();
        List<Object> row = new ArrayList<>(List.of(name));
        for (List<List<Example>> folds : List.of(real, synthetic)) {
            List<Example> wrong = IntStream.range(0, folds.size())
                    .mapToObj(fold -> Evaluation.decisions(classifiers.get(fold), NewsData.LABELS, folds.get(fold)))
                    .flatMap(List::stream)
                    .filter(Prediction::isWrong)
                    .map(Prediction::example)
                    .toList();
            long missed = wrong.stream().filter(NewsData::isSpam).count();
            row.addAll(List.of(wrong.size() - missed, missed));
        }
        return row;
    }
}
