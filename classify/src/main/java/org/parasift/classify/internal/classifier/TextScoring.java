package org.parasift.classify.internal.classifier;

import java.util.List;
import org.parasift.classify.Decision;
import org.parasift.classify.Explanation;
import org.parasift.classify.Probabilities;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NetworkEngine;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.classify.internal.text.LabelList;
import org.parasift.classify.internal.unit.ArticleSettings;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.features.internal.pool.ScratchPool;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/** Classifies and explains texts that stand alone, each as one paragraph. Tags are ordinary text. Immutable and thread-safe. */
public final class TextScoring {
    private final ModelImpl model;
    private final ScratchPool<Analyzer> analyzers;
    private final ArticleSettings settings;

    TextScoring(ModelImpl model, ScratchPool<Analyzer> analyzers, ArticleSettings settings) {
        this.model = model;
        this.analyzers = analyzers;
        this.settings = settings;
    }

    /** Classifies a text. A blank one gets an empty label and probabilities of 0. */
    public Verdict classify(String text) {
        return isBlank(text)
                ? ofBlank(text)
                : analyzers.use(analyzer -> UnitResults.verdict(unit(analyzer, text), range(text), model));
    }

    /** Explains the prediction of {@link #classify}. That for a blank text has no reasons. */
    public Explanation explain(String text) {
        return isBlank(text)
                ? new Explanation(ofBlank(text), "", 0, 0, List.of())
                : analyzers.use(analyzer -> UnitResults.explanation(unit(analyzer, text), range(text), model));
    }

    /** Explains the score of one label, and throws {@link IllegalArgumentException} if the model has no such label. */
    public Explanation explain(String text, String label) {
        int index = LabelList.indexOf(label, model.labels());
        return isBlank(text)
                ? new Explanation(ofBlank(text), label, 0, 0, List.of())
                : analyzers.use(analyzer -> UnitResults.explanation(unit(analyzer, text), range(text), model, index));
    }

    private static boolean isBlank(String text) {
        return ParagraphSplitter.trim(text).isEmpty();
    }

    private Verdict ofBlank(String text) {
        Probabilities none =
                new Probabilities(model.labels(), new double[model.labels().size()]);
        return new Verdict(range(text), "", 0, Decision.KEEP, none);
    }

    private static Paragraph range(String text) {
        return new Paragraph(0, 0, 0, text.length());
    }

    private Unit unit(Analyzer analyzer, String text) {
        UnitTable table = analyze(analyzer, text);
        // A line of nothing but Markdown syntax has no unit.
        boolean byLine = table.size() == 0 || isTunedOnTexts();
        return byLine ? table.ofLine(0) : table.get(0);
    }

    private boolean isTunedOnTexts() {
        return model.engine() instanceof NetworkEngine network
                && network.networkParts().singleTexts() != null;
    }

    private UnitTable analyze(Analyzer analyzer, String text) {
        if (isTunedOnTexts()) {
            return analyzer.analyze(Article.of("", List.of(text)), settings); // as training reads it
        }
        if (model.engine().readsOneLineAsArticle()) {
            Article line = ParagraphSplitter.split("", text);
            if (line.paragraphs().size() == 1) {
                return analyzer.analyze(line, settings);
            }
        }
        return analyzer.analyze(text, settings);
    }
}
