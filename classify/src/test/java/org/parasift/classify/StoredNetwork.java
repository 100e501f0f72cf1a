package org.parasift.classify;

import org.parasift.classify.internal.model.ModelSections;

/** The built-in model of release 0.7.0, for tests of rules that need realistic scores, which retraining must not change. */
final class StoredNetwork {
    private static final ParagraphClassifier CLASSIFIER = read();

    private StoredNetwork() {}

    /** Returns its classifier, or the built-in one in a checkout without the git history. */
    static ParagraphClassifier classifier() {
        return CLASSIFIER;
    }

    static ArticleCleaner cleaner() {
        return ArticleCleaner.of(CLASSIFIER);
    }

    private static ParagraphClassifier read() {
        byte[] bytes = StoredTrees.builtInModelAt("d00be5e7");
        return bytes.length == 0 ? ParagraphClassifier.builtIn() : ParagraphClassifier.of(ModelSections.parse(bytes));
    }
}
