package org.parasift.train.internal.adapt;

import org.parasift.classify.Model;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.internal.finetune.FineTuner;

/**
 * Holds a model adapted to a site: it is {@linkplain FineTuner fine-tuned} on the labelled articles, and stores the
 * {@linkplain org.parasift.classify.SiteTemplates templates} of the unlabelled ones. Use {@link SiteAdapter} to adapt repeatedly.
 *
 * @param paragraphs the number of unlabelled paragraphs
 * @param recurring how many of them match a template
 * @param changed how many of them get a different decision from the adapted model
 */
public record Adaptation(Model model, int paragraphs, int recurring, int changed) {
    /** The minimum number of articles for a held-out comparison. */
    public static final int LEAST_HELD_OUT = SiteAdapter.MIN_HELD_OUT;

    /** Adapts a model with a prepared adapter; see {@link SiteAdapter#adapted}. */
    public static Adaptation of(SiteAdapter site, Corpus labelled, long seed) {
        Model adapted = site.adapted(labelled, seed);
        return new Adaptation(adapted, site.paragraphs(), site.recurring(), site.changedBy(adapted));
    }
}
