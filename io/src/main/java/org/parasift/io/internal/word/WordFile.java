package org.parasift.io.internal.word;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import org.parasift.io.internal.binary.OfficePackage;
import org.parasift.io.internal.binary.OfficePart;
import org.parasift.io.internal.binary.RowSource;
import org.parasift.io.internal.binary.TemporaryFile;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;

/**
 * Reads the paragraphs of a Word or RTF file, including those in tables, text boxes and notes. Tracked changes count as
 * accepted. Hidden text, page headers and comments are not read.
 */
public final class WordFile {
    private static final String KIND = "Word file";
    private static final Pattern RTF = Pattern.compile("(?:\u00EF\u00BB\u00BF)?\\s{0,32}(\\{\\\\rtf)");
    private static final int HEAD = 64;

    private WordFile() {}

    /** Returns whether a file with these first bytes is RTF, which may follow a byte order mark or whitespace. */
    public static boolean beginsRtf(byte[] head) {
        return RTF.matcher(new String(head, StandardCharsets.ISO_8859_1)).lookingAt();
    }

    /** Reads a Word or RTF file. Throws {@link IOException} if it is damaged or exceeds a limit. */
    public static List<WordParagraph> read(
            InputStream in, long largestRecord, int largestRatio, Consumer<String> warnings) throws IOException {
        PushbackInputStream file = new PushbackInputStream(in, HEAD);
        byte[] head = file.readNBytes(HEAD);
        Matcher rtf = RTF.matcher(new String(head, StandardCharsets.ISO_8859_1));
        int start = rtf.lookingAt() ? rtf.start(1) : 0;
        file.unread(head, start, head.length - start);
        return beginsRtf(head)
                ? RtfFile.read(file, largestRecord, warnings)
                : readPackage(file, largestRecord, largestRatio, warnings);
    }

    private static List<WordParagraph> readPackage(
            InputStream in, long largestRecord, int largestRatio, Consumer<String> warnings) throws IOException {
        try (FileChannel copy = TemporaryFile.open()) {
            long size = in.transferTo(Channels.newOutputStream(copy));
            try (OfficePackage zip =
                    new OfficePackage(copy, KIND, RowSource.Limits.of(size, largestRecord, largestRatio))) {
                return readDocument(zip, new WordText(largestRecord, warnings));
            }
        } catch (XMLStreamException | RuntimeException e) {
            throw RowSource.damaged(KIND, "", e);
        }
    }

    private static List<WordParagraph> readDocument(OfficePackage zip, WordText text)
            throws IOException, XMLStreamException {
        String main = zip.mainPart("word/document.xml");
        if (!zip.has(main)) {
            throw new ProblemException(
                    Problem.of("a ZIP archive", "a Word file").withRemedy("extract it with unzip and pass the folder"));
        }
        WordStyles styles = WordStyles.read(zip, main);
        WordNotes notes = WordNotes.read(zip, main, styles, text);
        try (OfficePart part = zip.open(main)) {
            new WordBody(part, styles, notes::take, text).read("");
            part.finish();
            return text.finish();
        }
    }
}
