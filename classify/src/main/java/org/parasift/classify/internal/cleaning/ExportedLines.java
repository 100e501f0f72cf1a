package org.parasift.classify.internal.cleaning;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.classifier.ArticleScoring;
import org.parasift.classify.internal.cleaning.HeaderRules.RuledLine;
import org.parasift.classify.internal.cleaning.PhraseRules.Phrase;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * Computes the predictions for the headline and the kept fields of an exported article.
 *
 * @param isRemoved tests the index of a paragraph
 * @param keepsHeadline the decision for a line of the headline that no phrase matches
 */
record ExportedLines(ArticleScoring scoring, IntPredicate isRemoved, boolean keepsHeadline) {
    /** The rule for a line of a headline that no phrase matches. */
    private static final String HEADLINE = "headline of a press export";

    /** Returns the predictions in the order of the export; see {@link CleaningResult#exportedLines}. */
    List<ExportedLine> of(HeaderRules header, List<RuledLine> keptBelow, boolean wholeHeadline) {
        List<ExportedLine> lines = new ArrayList<>();
        for (RuledLine line : header.headlineAndKeptAbove()) {
            if ((wholeHeadline || line.phrase().isPresent()) && !hasEqualParagraph(line)) {
                lines.add(predict(line, lines.size(), 0));
            }
        }
        for (RuledLine line : keptBelow) {
            lines.add(predict(line, lines.size(), scoring.article().text().length()));
        }
        return List.copyOf(lines);
    }

    private boolean isKept(RuledLine line) {
        return line.phrase().map(Phrase::keep).orElse(keepsHeadline);
    }

    /** A paragraph can replace the line only if it has the same decision. */
    private boolean hasEqualParagraph(RuledLine line) {
        Article article = scoring.article();
        return article.paragraphs().stream()
                .filter(paragraph -> article.text(paragraph).equals(line.text()))
                .anyMatch(paragraph -> isRemoved.test(paragraph.index()) != isKept(line));
    }

    /** The model only chooses among the labels that fit the decision, unless it has no label to drop. */
    private ExportedLine predict(RuledLine line, int number, int offset) {
        int index = scoring.article().paragraphs().size() + number;
        Paragraph place = new Paragraph(index, index, offset, offset);
        Verdict own = scoring.texts().classify(line.text());
        Verdict placed = new Verdict(place, own.label(), own.probability(), own.decision(), own.probabilities());
        ModelImpl model = scoring.model();
        List<String> dropLabels = model.metadata().labelRules().dropLabels(model.policy());
        boolean modelDecides = line.phrase().isEmpty() && Collections.disjoint(model.labels(), dropLabels);
        return new ExportedLine(
                line.text(),
                modelDecides ? placed : PhraseRules.decide(placed, dropLabels, isKept(line)),
                line.phrase().map(Phrase::reason).orElse(HEADLINE));
    }
}
