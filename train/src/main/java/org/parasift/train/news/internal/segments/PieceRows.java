package org.parasift.train.news.internal.segments;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Trees;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.language.EnglishCheck;
import org.parasift.classify.internal.segmenter.DividedArticle;
import org.parasift.classify.internal.segmenter.GapModel;
import org.parasift.classify.internal.segmenter.LearnedJoiner;
import org.parasift.classify.internal.segmenter.LineDivider;
import org.parasift.classify.internal.segmenter.LineDivider.Scope;
import org.parasift.classify.internal.segmenter.Piece;
import org.parasift.classify.internal.segmenter.PieceFeatures;
import org.parasift.classify.internal.segmenter.PieceGroups;
import org.parasift.classify.internal.segmenter.Segmenter;
import org.parasift.classify.internal.text.Layout;
import org.parasift.classify.internal.text.LineJoiner;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Divides articles as a classifier does, and extracts the features of their pieces. Owned by one thread. */
final class PieceRows {
    private final ParagraphClassifier classifier;
    private final LineDivider divider;
    private final LineJoiner joiner;

    /**
     * A piece with its numbers of labelled characters.
     *
     * @param cutsSentence whether it starts or ends inside a sentence of the story
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Row(float[] features, Piece.Kind kind, int story, int spam, boolean cutsSentence) {}

    /**
     * The pieces of an article.
     *
     * @param story the number of story characters in the article
     * @param lost the number of them in lines that are dropped whole
     */
    record Extracted(List<Row> rows, int story, int lost) {}

    /** Takes a text model that joins lines with the same gap model and trees. */
    PieceRows(Model model, GapModel gaps, Trees joins, Segmenter.Margins margins, EnglishCheck english) {
        this.classifier = ParagraphClassifier.of(model);
        this.divider = new LineDivider(gaps, margins, english);
        this.joiner = new LearnedJoiner(gaps, joins::score, english);
    }

    Extracted extract(Scrape scrape) {
        Article article = scrape.article();
        List<Verdict> lines = classifier.classify(article);
        int lost = 0;
        for (Verdict verdict : lines) {
            Paragraph line = verdict.paragraph();
            lost += verdict.decision() == Decision.DROP ? scrape.storyChars(line.start(), line.end()) : 0;
        }
        DividedArticle divided = divider.divide(article, line -> scope(lines.get(line)));
        List<Row> rows = divided.isDivided() ? rows(scrape, divided, lines) : List.of();
        return new Extracted(rows, scrape.storyChars(0, scrape.length()), lost);
    }

    private static Scope scope(Verdict line) {
        if (line.decision() == Decision.DROP || line.basis().isUnreadable()) {
            return Scope.NONE;
        }
        return line.basis() == Basis.JOINED_LINES
                ? Scope.FLATTENED
                : Scope.forSpamProbability(line.probability("spam"));
    }

    private List<Row> rows(Scrape scrape, DividedArticle divided, List<Verdict> lines) {
        Article restored = divided.restored();
        List<Verdict> verdicts = classifier.classify(restored);
        PieceGroups groups = new PieceGroups(divided, new Layout(restored, joiner)::paragraphOf);
        double[] spam = new double[groups.pieces().size()];
        for (int i = 0; i < spam.length; i++) {
            spam[i] = verdicts.get(groups.restoredLine(i)).probability("spam");
        }
        PieceFeatures features = new PieceFeatures(
                divided.source(), groups.pieces(), spam, line -> lines.get(line).probability("spam"));
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < spam.length; i++) {
            Piece piece = groups.pieces().get(i);
            boolean isScored = piece.kind() == Piece.Kind.FLATTENED || piece.kind() == Piece.Kind.ATTACHED;
            if (isScored && !verdicts.get(groups.restoredLine(i)).basis().isUnreadable()) {
                rows.add(new Row(
                        features.row(i),
                        piece.kind(),
                        scrape.storyChars(piece.start(), piece.end()),
                        scrape.spamChars(piece.start(), piece.end()),
                        scrape.isInsideSentence(piece.start()) || scrape.isInsideSentence(piece.end())));
            }
        }
        return rows;
    }
}
