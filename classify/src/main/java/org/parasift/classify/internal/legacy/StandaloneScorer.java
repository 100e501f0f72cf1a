package org.parasift.classify.internal.legacy;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.Basis;
import org.parasift.classify.Explanation;
import org.parasift.classify.Reason;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.features.internal.learned.LineMemory;
import org.parasift.text.Article;

/** Scores an English unit as an article of its own, because the text model cannot read the units around it. */
public final class StandaloneScorer implements UnitScorer {
    /** The log-odds that are added because most English lines in an article in another language are boilerplate. */
    private static final double PRIOR = 1;

    private final PreparedText article;
    private final TextModelScorer single;

    /** Creates a scorer for the text and model of another one. */
    public StandaloneScorer(TextModelScorer textScorer) {
        this.article = textScorer.text();
        this.single = new TextModelScorer(textScorer.model());
    }

    @Override
    public boolean score(int unit, double[] into) {
        open(unit);
        boolean knowsFeatures = single.score(0, into);
        into[BOILERPLATE] += PRIOR;
        return knowsFeatures;
    }

    private void open(int unit) {
        Article line = Article.of("", List.of(article.page().paragraphText(unit)));
        single.text().open(line, new Layout(line));
        single.start(LineMemory.siteKey(""));
    }

    @Override
    public OutputLayer outputLayer() {
        return single.outputLayer();
    }

    @Override
    public Basis basis(int unit) {
        return Basis.PARAGRAPH;
    }

    @Override
    public Explanation explain(Verdict verdict, int unit, int output) {
        open(unit);
        Explanation alone = single.explain(verdict, 0, output);
        List<Reason> reasons = new ArrayList<>(alone.reasons());
        reasons.add(new Reason("language:english-line", 1, PRIOR));
        return new Explanation(verdict, alone.label(), output, alone.score() + PRIOR, reasons);
    }
}
