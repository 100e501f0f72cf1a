package org.parasift.train.internal.options;

import java.util.List;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.text.Article;

/**
 * A model to fine-tune.
 *
 * @param name its name in the output
 * @param development articles that were in view while it was developed, although it was not trained on them
 */
public record StartingModel(Model model, String name, List<Article> development) {
    public StartingModel {
        development = List.copyOf(development);
    }

    public static StartingModel builtIn() {
        return new StartingModel(ParagraphClassifier.builtIn().model(), "built-in", List.of());
    }
}
