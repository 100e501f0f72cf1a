package org.parasift.train.io;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Recognizes unsupported file formats and suggests how to convert them. */
public final class UnsupportedFormat {
    /** A file signature, a later marker, the format's description and the conversion hint. */
    private record Format(String start, String within, String found, String expected) {}

    private static final List<Format> FORMATS = List.of(
            new Format("%PDF-", "", "a PDF", "text; save it with pdftotext"),
            new Format(
                    "PAR1",
                    "",
                    "a Parquet file",
                    "text; save it as CSV or JSON lines, for instance with DuckDB or pandas"),
            new Format("ARROW1", "", "an Arrow file", "text; save it as CSV or JSON lines, for instance with pandas"),
            new Format("Obj\u0001", "", "an Avro file", "text; save it as JSON lines with avro-tools tojson"),
            new Format("SQLite format 3", "", "an SQLite database", "text; save its table with sqlite3 -csv -header"),
            new Format("PK\u0003\u0004", "xl/", "an Excel workbook", "text; save it as CSV UTF-8 or as text"),
            new Format("PK\u0003\u0004", "word/", "a Word document", "text; save it as plain text or HTML"),
            new Format("PK\u0003\u0004", "opendocument.spreadsheet", "a spreadsheet", "text; save it as CSV"),
            new Format(
                    "PK\u0003\u0004",
                    "opendocument.text",
                    "an OpenDocument text",
                    "text; save it as plain text or HTML"),
            new Format("PK\u0003\u0004", "epub+zip", "an EPUB book", "text; extract its HTML pages with unzip"),
            new Format("PK\u0003\u0004", "", "a ZIP archive", "text; extract it with unzip and pass the folder"),
            new Format("PK\u0005\u0006", "", "an empty ZIP archive", "text"),
            new Format(
                    "\u00D0\u00CF\u0011\u00E0",
                    "",
                    "an Office file (.xls, .doc)",
                    "text; save a workbook as CSV, a document as text"),
            new Format("{\\rtf", "", "an RTF document", "text; save it as plain text"),
            new Format("From ", "\nSubject: ", "a mailbox", "text; save its messages as separate .eml files"),
            new Format("", "ustar", "a tar archive", "text; extract it with tar -xf and pass the folder"),
            new Format("Rar!", "", "a RAR archive", "text; extract it and pass the folder"),
            new Format("7z\u00BC\u00AF", "", "a 7z archive", "text; extract it and pass the folder"),
            new Format("bplist00", "", "a Safari web archive or another property list", "text; save the page as HTML"),
            new Format("\u0089PNG", "", "an image", "text"),
            new Format("\u00FF\u00D8\u00FF", "", "an image", "text"),
            new Format("GIF8", "", "an image", "text"),
            new Format("\u0093NUMPY", "", "a NumPy array", "text; save it as CSV"));

    /** The offset of the signature in a tar archive, which begins with a file name. */
    private static final int TAR_MAGIC = 257;

    private UnsupportedFormat() {}

    /**
     * Rejects a file in an unsupported format.
     *
     * @param head the first bytes of the file
     * @throws MalformedDataException if the format is unsupported
     */
    public static void refuse(byte[] head) {
        String bytes = new String(head, StandardCharsets.ISO_8859_1);
        for (Format format : FORMATS) {
            boolean found = format.start.isEmpty()
                    ? bytes.startsWith(format.within, TAR_MAGIC)
                    : bytes.startsWith(format.start) && bytes.contains(format.within);
            if (found) {
                throw new MalformedDataException(0, format.found, format.expected);
            }
        }
    }
}
