package org.parasift.classify.internal.legacy;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.internal.legacy.pieces.PieceColumns;
import org.parasift.classify.internal.legacy.pieces.PieceThresholds;
import org.parasift.classify.internal.parts.segmenter.Segmenter;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;

/** Corrects the scores of the pieces of divided paragraphs, which were computed as if each were a whole paragraph. */
public final class PiecePass implements Pass {
    /**
     * The number of characters above which the trees may lower the score of a piece, but not raise it. They read character
     * counts and take large ones for a sign of boilerplate, whereas the paragraph model keeps a story of any length.
     */
    private static final int LONG_TEXT = 30_000;

    private final Segmenter segmenter;
    private final TextModelScorer textScorer;
    private final OutputLayer outputLayer;

    public PiecePass(Segmenter segmenter, TextModelScorer textScorer) {
        this.segmenter = segmenter;
        this.textScorer = textScorer;
        this.outputLayer = OutputLayer.logistic(textScorer.model().outputLayer().labels());
    }

    @Override
    public void run(UnitTable table) {
        UnitLayout layout = table.layout();
        if (layout == null || layout.segments().isEmpty()) {
            return;
        }
        PieceColumns columns = columns(table, layout);
        boolean isLong = columns.characters() > LONG_TEXT;
        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            if (isScoredPiece(unit, layout)) {
                double logOdds = segmenter.segmentTrees().score(columns.row(i))
                        + PieceThresholds.offset(segmenter.thresholds(), layout.kind(i));
                if (isLong) {
                    logOdds = Math.min(logOdds, PieceColumns.logOdds(unit.scores.probability()));
                }
                unit.segmentScores = new UnitScores(textScorer);
                unit.segmentScores.compute(new PieceScorer(outputLayer, unit.scores, logOdds), i);
            }
        }
    }

    private static boolean isScoredPiece(Unit unit, UnitLayout layout) {
        return layout.kind(unit.index) != Segment.Kind.LINE
                && !unit.scores.scorer().basis(unit.index).isUnreadable();
    }

    private static PieceColumns columns(UnitTable table, UnitLayout layout) {
        List<String> texts = new ArrayList<>(table.size());
        double[] spam = new double[table.size()];
        for (int i = 0; i < spam.length; i++) {
            texts.add(layout.layout().text(i));
            spam[i] = table.get(i).scores.probability();
        }
        return new PieceColumns(texts, layout.segments(), spam, table.isOtherLanguage());
    }
}
