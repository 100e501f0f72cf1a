package org.parasift.io.internal.stream;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes unsupported file formats and suggests how to convert them. */
public final class UnsupportedFormat {
    /** A file signature, a later marker, the format's description, the conversion hint and the usual suffixes. */
    private record Format(String start, String within, String found, String expected, List<String> suffixes) {
        boolean names(String file) {
            String name = file.toLowerCase(Locale.ROOT);
            return suffixes.stream().anyMatch(suffix -> !suffix.isEmpty() && name.endsWith("." + suffix));
        }
    }

    /** One format per line; a tilde in a marker stands for a line feed. */
    private static final List<Format> FORMATS = """
            %PDF-||a PDF|text; download it as Word, RTF or HTML, or convert it with pdftotext|pdf
            PAR1||a Parquet file|text; save it as CSV or JSON lines, for instance with DuckDB or pandas|
            ARROW1||an Arrow file|text; save it as CSV or JSON lines, for instance with pandas|arrow feather
            Obj\001||an Avro file|text; save it as JSON lines with avro-tools tojson|avro
            SQLite format 3||an SQLite database|text; save its table with sqlite3 -csv -header|sqlite sqlite3
            PK\003\004|xl/|an Excel workbook|text; save it as CSV UTF-8 or as text|
            PK\003\004|word/|a Word document|text; save it as plain text or HTML|
            PK\003\004|opendocument.spreadsheet|a spreadsheet|text; save it as CSV|ods
            PK\003\004|opendocument.text|an OpenDocument text|text; save it as plain text or HTML|odt
            PK\003\004|epub+zip|an EPUB book|text; extract its HTML pages with unzip|epub
            PK\003\004||a ZIP archive|text; extract it with unzip and pass the folder|zip
            PK\005\006||an empty ZIP archive|text|
            \320\317\021\340||an Office file (.xls, .doc)|text; save a workbook as CSV, a document as .docx or text|doc xls
            {\\rtf||an RTF document|text; save it as plain text|
            From |~Subject: |a mailbox|text; save its messages as separate .eml files|mbox
            |ustar|a tar archive|text; extract it with tar -xf and pass the folder|tar tgz tar.gz tar.xz tar.zst
            Rar!||a RAR archive|text; extract it and pass the folder|rar
            7z\274\257||a 7z archive|text; extract it and pass the folder|7z
            bplist00||a Safari web archive or another property list|text; save the page as HTML|webarchive
            \211PNG||an image|text|png
            \377\330\377||an image|text|jpg jpeg
            GIF8||an image|text|gif
            \223NUMPY||a NumPy array|text; save it as CSV|npy
            """.lines().map(line -> line.split("\\|", -1)).map(parts ->
            new Format(parts[0], parts[1].replace('~', '\n'), parts[2], parts[3], List.of(parts[4].split(" ", -1)))).toList();

    /** The offset of the signature in a tar archive, which begins with a file name. */
    private static final int TAR_MAGIC = 257;

    /** Matches the first declaration, which comments may precede. */
    private static final Pattern ARFF = Pattern.compile("(?id)(?:\\s*+%.*+)*+\\s*+@relation\\s");

    /** Matches a label and the first two of its numbered features. */
    private static final Pattern LIBSVM = Pattern.compile("[-+0-9.,]++(?: (?:qid|[0-9]++):[-+0-9.eE]++){2}(?!\\S)");

    /** Matches quoted column names and the start of a row, with spaces between the values. */
    private static final Pattern SPACED = Pattern.compile(
            "\"[^\"\\s]++\"(?:(?: \"[^\"\\s]++\")++\\r?\\n(?:\"[^\"]*+\"|[-.\\d]++)|\\r?\\n\"1\") [-\"\\d]");

    private UnsupportedFormat() {}

    /** Describes a file whose suffix is that of an unsupported format, and how to convert it. */
    public static Optional<String> conversion(String file) {
        return FORMATS.stream()
                .filter(format -> format.names(file))
                .findFirst()
                .map(format ->
                        format.found + format.expected.replaceFirst("^text", "").replaceFirst("^;", ":"));
    }

    /** Throws {@link MalformedDataException} if labelled data with this name and beginning is in another toolkit's format. */
    public static void refuseToolkitData(String file, String head) {
        if (ARFF.matcher(head).lookingAt() || (head.startsWith("%") && file.endsWith(".arff"))) {
            throw new MalformedDataException(0, "an ARFF file of Weka", "a table or JSON; save it as CSV");
        }
        if (LIBSVM.matcher(head).lookingAt()) {
            throw new MalformedDataException(0, "feature vectors in LIBSVM format", "a table or JSON with the texts");
        }
    }

    /** Throws {@link MalformedDataException} if a text begins like a table whose separator is a space. */
    public static void refuseSpacedTable(String start) {
        if (SPACED.matcher(start).lookingAt()) {
            throw new MalformedDataException(
                    1,
                    "values separated by spaces, as R's write.table saves them",
                    "commas, semicolons, tabs or bars; save the table with write.csv");
        }
    }

    /** Throws {@link MalformedDataException} if a file with these first bytes has an unsupported format. */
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
