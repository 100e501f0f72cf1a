package org.parasift.io.internal.binary;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import org.parasift.text.ParagraphSplitter;

/**
 * Reads the paragraphs of a Word file (ECMA-376), including those in tables and text boxes. Tracked changes count as
 * accepted. Page headers, notes and comments are in other parts, which are not read.
 */
public final class WordFile {
    private static final String KIND = "Word file";
    private static final Pattern RTF = Pattern.compile("(?:\u00EF\u00BB\u00BF)?\\s{0,32}(\\{\\\\rtf)");
    private static final int HEAD = 64;

    /** The memory that a paragraph or bookmark takes besides its text. */
    private static final int OVERHEAD_BYTES = 16;

    private final OfficePart part;
    private final long largestRecord;
    private final Consumer<String> warnings;
    private final List<WordParagraph> paragraphs = new ArrayList<>();

    /** The text of the open paragraphs, innermost first. A text box has paragraphs inside a paragraph. */
    private final Deque<StringBuilder> open = new ArrayDeque<>();

    private final List<String> bookmarks = new ArrayList<>();
    private boolean ruled;
    private boolean hidden;
    private long size;

    private WordFile(OfficePart part, long largestRecord, Consumer<String> warnings) {
        this.part = part;
        this.largestRecord = largestRecord;
        this.warnings = warnings;
    }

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
                            new OfficePackage(copy, KIND, RowSource.Limits.of(size, largestRecord, largestRatio));
                    OfficePart part = openDocument(zip)) {
                return new WordFile(part, largestRecord, warnings).readParagraphs();
            }
        } catch (XMLStreamException | RuntimeException e) {
            throw RowSource.damaged(KIND, "", e);
        }
    }

    private static OfficePart openDocument(OfficePackage zip) throws IOException, XMLStreamException {
        String main = zip.mainPart("word/document.xml");
        if (!zip.has(main)) {
            throw new IOException("a ZIP archive (expected a Word file; extract it with unzip and pass the folder)");
        }
        return zip.open(main);
    }

    private List<WordParagraph> readParagraphs() throws IOException, XMLStreamException {
        for (String name = part.next("p"); !name.isEmpty() || !open.isEmpty(); name = part.next("p")) {
            switch (name) {
                case "p" -> beginParagraph();
                case "" -> endParagraph();
                case "r" -> hidden = false;
                case "vanish" -> hidden = !List.of("0", "false", "off").contains(part.attribute("val"));
                case "t" -> append(part.literalText().replace('\n', ' '));
                case "br", "cr" -> append("\n");
                case "tab", "ptab" -> append("\t");
                case "noBreakHyphen" -> append("-");
                case "symEx" -> append(Character.toString(Integer.parseInt(part.attribute("char"), 16))); // an emoji
                case "bookmarkStart" -> addBookmark(part.attribute("name"));
                case "line" -> ruled = true;
                case "prstGeom" -> ruled |= part.attribute("prst").equals("line");
                case "altChunk" ->
                    warnings.accept("an embedded document was not read; to include it, save the file in Word");
                case "footnoteReference", "endnoteReference" -> warnings.accept("footnotes and endnotes were not read");
                // tab stops, tracked changes, phonetic readings, and the copy of a drawing for older programs
                case "pPr", "del", "moveFrom", "rPrChange", "rt", "Fallback" -> part.skipElement();
                default -> {}
            }
        }
        part.finish();
        return paragraphs;
    }

    private void beginParagraph() throws IOException {
        reserve(OVERHEAD_BYTES);
        open.push(new StringBuilder());
    }

    private void endParagraph() {
        paragraphs.add(new WordParagraph(ParagraphSplitter.trim(open.pop().toString()), bookmarks, ruled));
        bookmarks.clear();
        ruled = false;
        part.release();
    }

    private void append(String text) throws IOException {
        if (!hidden && !open.isEmpty()) {
            reserve(text.length());
            open.element().append(text);
        }
    }

    private void addBookmark(String name) throws IOException {
        reserve(OVERHEAD_BYTES + name.length());
        bookmarks.add(name);
    }

    private void reserve(int bytes) throws IOException {
        size += bytes;
        if (size > largestRecord) {
            throw new IOException("a text of more than " + largestRecord + " bytes (see --largest-record)");
        }
    }
}
