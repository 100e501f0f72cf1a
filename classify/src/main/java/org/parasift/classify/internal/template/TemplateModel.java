package org.parasift.classify.internal.template;

import org.parasift.classify.Template;

/** Decides whether a recurring line is boilerplate. */
public final class TemplateModel {
    private TemplateModel() {}

    /** Returns the model in this jar. */
    public static TemplateModel builtIn() {
        return new TemplateModel();
    }

    Template decide(Candidate candidate) {
        LineCounts counts = candidate.counts();
        boolean drop = candidate.meanLogOdds() > -2.2
                || 4 * counts.articles() >= counts.site().articles();
        return new Template(
                counts.site().name(),
                candidate.line(),
                counts.match(),
                drop ? Template.Action.DROP : Template.Action.AUTO,
                counts.articles(),
                counts.site().articles(),
                drop ? 0.9 : 0.1,
                0);
    }
}
