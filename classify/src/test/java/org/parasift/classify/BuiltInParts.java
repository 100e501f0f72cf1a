package org.parasift.classify;

import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.language.LanguageIdModelImpl;
import org.parasift.classify.internal.parts.language.LearnedDetector;
import org.parasift.classify.internal.parts.segmenter.Segmenter;

/** Gives the tests of internal packages parts of the built-in model. */
public final class BuiltInParts {
    private static final Model MODEL = ParagraphClassifier.builtIn().model();

    private BuiltInParts() {}

    public static Segmenter segmenter() {
        return NewsModel.of(MODEL).parts().segmenter().orElseThrow();
    }

    public static LearnedDetector detector() {
        return LanguageIdModelImpl.detectorOf(MODEL.languageIdModel().orElseThrow());
    }
}
