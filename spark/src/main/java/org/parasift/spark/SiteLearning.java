package org.parasift.spark;

import java.util.function.Consumer;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.parasift.classify.Model;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.TemplateLearner;
import org.parasift.io.internal.template.TemplateOverrides;

/**
 * Implements {@code --learn-templates}: adds the lines that recur in a corpus to a model.
 *
 * @param file the rows of the {@code --templates} file, which the model already has and which take precedence
 * @param listener receives the templates as soon as they are learned
 */
record SiteLearning(SiteTemplates file, Consumer<TemplateLearner.Result> listener) {
    /** Returns the model with the corpus's templates and, if its features use one, a memory of the recurring lines. */
    Model learn(ArticleScan corpus, Broadcast<SharedModel> shared, JavaSparkContext context) {
        Model model = shared.value().classifier().model();
        if (SiteLines.areUsedBy(model)) {
            model = model.with(model.knowledge().adding(SiteLines.recurring(corpus, shared)));
        }
        if (!model.supportsTemplates()) {
            return model;
        }
        TemplateLearner.Result learned = CorpusTemplates.learn(corpus, shared, context);
        listener.accept(learned);
        return model.withTemplates(model.templates().plus(TemplateOverrides.learnedUnder(file, learned.templates())));
    }
}
