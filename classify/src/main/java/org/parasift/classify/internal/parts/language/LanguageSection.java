package org.parasift.classify.internal.parts.language;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.internal.format.ModelContainer;

/** Stores a {@link LearnedDetector} in a file that has no other section. */
public final class LanguageSection {
    /** The tag of the section. */
    public static final String TAG = "LGID";

    /** The first format version that has it. */
    public static final int VERSION = 5;

    private LanguageSection() {}

    /** Writes the file. */
    public static void writeFile(LearnedDetector detector, OutputStream out) throws IOException {
        ModelContainer.write(VERSION, to -> to.section(TAG, detector::write), out);
    }

    /** Reads the file; throws {@link ModelFormatException} if it is invalid. */
    public static LearnedDetector readFile(byte[] bytes) {
        try {
            return new ModelContainer(ModelContainer.open(bytes), List.of(TAG)).required(TAG, LearnedDetector::read);
        } catch (IllegalArgumentException e) {
            throw new ModelFormatException(String.valueOf(e.getMessage()), e);
        }
    }
}
