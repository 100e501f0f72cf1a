package org.parasift.classify.internal.parts.language;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.parasift.classify.LanguageIdModel;

/** Presents a {@link LearnedDetector} to users. */
public final class LanguageIdModelImpl extends LanguageIdModel {
    private final LearnedDetector detector;

    public LanguageIdModelImpl(LearnedDetector detector) {
        this.detector = detector;
    }

    /** Returns the detector behind an identifier. */
    public static LearnedDetector detectorOf(LanguageIdModel identifier) {
        if (identifier instanceof LanguageIdModelImpl own) {
            return own.detector;
        }
        throw new IllegalArgumentException("only Parasift may extend LanguageIdModel, not " + identifier.getClass());
    }

    @Override
    public List<String> languages() {
        return detector.codes();
    }

    @Override
    public String identify(String text) {
        return detector.identify(text);
    }

    @Override
    public void write(OutputStream out) throws IOException {
        LanguageSection.writeFile(detector, out);
    }

    @Override
    public String toString() {
        return "LanguageIdModel[" + languages().size() + " languages]";
    }
}
