package org.parasift.io.internal.read;

import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;
import org.parasift.io.internal.binary.WordFile;

/** Recognizes the RTF files of a folder, and the results that {@code clean --out-dir} has written for them. */
public final class RtfNames {
    private static final String RTF_SUFFIX = "(?i)\\.rtf(\\.(gz|zst|xz|br))?";
    private static final String DOC_SUFFIX = "(?i)\\.doc";

    /** What follows the name of the source in {@code a.rtf.txt} and {@code a.rtf_2.jsonl}. */
    private static final String OPTIONAL_RESULT = "((_\\d+)?\\.(txt|jsonl?|[ct]sv))?$";

    private static final Pattern RTF = Pattern.compile(RTF_SUFFIX + "$");
    private static final Pattern DOC = Pattern.compile(DOC_SUFFIX + "$");
    private static final Pattern RTF_OR_RESULT = Pattern.compile(RTF_SUFFIX + OPTIONAL_RESULT);
    private static final Pattern DOC_OR_RESULT = Pattern.compile(DOC_SUFFIX + OPTIONAL_RESULT);

    private RtfNames() {}

    /** Returns whether a file is RTF. Classic Nexis names it {@code .doc}, which Word's binary format has too. */
    public static boolean isRtf(String name, FileContent content) {
        if (!hasDocSuffix(name)) {
            return hasRtfSuffix(name);
        }
        try (InputStream in = content.open()) {
            return WordFile.beginsRtf(in.readNBytes(FormatDetector.HEAD));
        } catch (IOException e) {
            return false; // it is reported as a file of another type
        }
    }

    /** Returns whether a file that a folder's listing has accepted is neither RTF nor the result of an RTF file. */
    public static boolean isOtherFormat(String name) {
        return !RTF_OR_RESULT.matcher(name).find()
                && !DOC_OR_RESULT.matcher(name).find();
    }

    /** Returns the name of the {@code .doc} file from which a result was written, or else the name itself. */
    static String docSource(String name) {
        return DOC_OR_RESULT.matcher(name).replaceFirst(match -> match.group().substring(0, ".doc".length()));
    }

    static boolean hasRtfSuffix(String name) {
        return RTF.matcher(name).find();
    }

    static boolean hasDocSuffix(String name) {
        return DOC.matcher(name).find();
    }
}
