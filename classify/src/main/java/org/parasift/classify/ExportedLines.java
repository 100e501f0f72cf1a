package org.parasift.classify;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.parasift.classify.CleanedArticle.ExportedLine;
import org.parasift.classify.ExportedHeader.KeptLine;
import org.parasift.classify.ExportedHeader.KeptLines;
import org.parasift.classify.PhraseRules.Phrase;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/** Collects the predictions for the headline and the kept fields of one exported article, whose text lacks them. */
final class ExportedLines {
    /** The rule for a line of a headline that no phrase matches. */
    private static final String HEADLINE = "headline of a press export";

    private final Article article;
    private final ParagraphClassifier classifier;
    private final PhraseRules rules;
    private final List<ExportedLine> lines = new ArrayList<>();

    ExportedLines(Article article, ParagraphClassifier classifier, PhraseRules rules) {
        this.article = article;
        this.classifier = classifier;
        this.rules = rules;
    }

    /** Returns the lines; {@code keepsHeadline} is the decision for a line of the headline that no phrase matches. */
    List<ExportedLine> collect(KeptLines fields, boolean keepsHeadline) {
        fields.above().forEach(field -> add(field.text(), 0, field.phrase()));
        for (String line : classifier.exportedHeader(article).headline()) {
            if (!isListed(line, fields)) {
                addHeadline(line, keepsHeadline);
            }
        }
        fields.below().forEach(field -> add(field.text(), article.text().length(), field.phrase()));
        return List.copyOf(lines);
    }

    /** A kept line may have a label such as {@code HEADLINE:}. */
    private boolean isListed(String headline, KeptLines fields) {
        return Stream.concat(fields.above().stream(), fields.below().stream())
                        .map(KeptLine::text)
                        .anyMatch(field -> field.endsWith(headline))
                || article.paragraphs().stream().map(article::text).anyMatch(headline::equals);
    }

    private void addHeadline(String line, boolean keptByDefault) {
        Phrase phrase = rules.winners(List.of(line)).get(0);
        if (phrase == null) {
            add(line, 0, keptByDefault, HEADLINE);
        } else {
            add(line, 0, phrase);
        }
    }

    private void add(String line, int offset, Phrase phrase) {
        add(line, offset, phrase.keep(), phrase.reason());
    }

    /** The model only chooses among the labels that fit the decision. */
    private void add(String line, int offset, boolean keep, String rule) {
        int index = article.paragraphs().size() + lines.size();
        Paragraph place = new Paragraph(index, index, offset, offset);
        Verdict own = classifier.classifyText(line);
        Verdict placed = new Verdict(place, own.label(), own.probability(), own.decision(), own.probabilities());
        Model model = classifier.model();
        List<String> dropLabels = model.labelRules().dropLabels(model.policy());
        lines.add(new ExportedLine(line, PhraseRules.decide(placed, dropLabels, keep), rule));
    }
}
