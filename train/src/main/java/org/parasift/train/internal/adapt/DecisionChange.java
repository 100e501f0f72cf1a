package org.parasift.train.internal.adapt;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.Decision;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;

/** Identifies a paragraph on which two models decide differently. {@code article} indexes the compared list. */
public record DecisionChange(int article, int paragraph, Decision before, Decision after) {
    /** Finds all paragraphs on which two models decide differently, in order. */
    public static List<DecisionChange> between(
            ParagraphClassifier before, ParagraphClassifier after, List<? extends ArticleInput> articles) {
        List<DecisionChange> changes = new ArrayList<>();
        for (int a = 0; a < articles.size(); a++) {
            List<Verdict> old = before.classify(articles.get(a));
            List<Verdict> fresh = after.classify(articles.get(a));
            for (int p = 0; p < old.size(); p++) {
                if (old.get(p).decision() != fresh.get(p).decision()) {
                    changes.add(new DecisionChange(
                            a, p, old.get(p).decision(), fresh.get(p).decision()));
                }
            }
        }
        return changes;
    }

    /** {@return whether exactly one of the models drops the paragraph} */
    public boolean isAboutDropping() {
        return before == Decision.DROP || after == Decision.DROP;
    }
}
