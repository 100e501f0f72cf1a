package org.parasift.io.internal.read;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.io.document.Format;
import org.parasift.io.internal.data.DataReaders;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.markup.MimeMessage;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.stream.EncodedInput;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.UnsupportedFormat;
import org.parasift.io.internal.word.WordFile;

/**
 * Detects a file's format from its first bytes, or else from its suffix. An ambiguous file is refused with the option that resolves
 * it.
 */
final class FormatDetector {
    /** The number of bytes examined. */
    static final int HEAD = 1 << 13;

    private static final Pattern PAGE = Pattern.compile("(?is)<(!doctype\\s+html|html)(?U:\\b).*");

    private static final Pattern PART_OF_PAGE = Pattern.compile(
            "(?is)<(head|body|title|meta|link|script|style|div|p|h[1-6]|article|section|main|header|table|ul|ol|span|a|b|strong"
                    + "|center|font|img|br)(\\s[^<>]*)?/?>.*");

    /** An article whose first child could not be there in HTML. */
    private static final Pattern XML_ARTICLE =
            Pattern.compile("(?i)<article(?U:\\b)[^<>]*+>\\s*+<(?:title|headline|body|text|content|id|url|date)[\\s>]");

    private static final Pattern XML = Pattern.compile(
            "(?s)<(!DOCTYPE\\s+[a-zA-Z_]|[a-zA-Z_][\\w.:-]*(\\s+[\\w.:-]+\\s*=\\s*(\"[^\"]*\"|'[^']*'))*\\s*>).*");

    private static final Pattern OFFICE_PART = Pattern.compile("word/|xl/");
    private static final Pattern ARC = Pattern.compile("filedesc:\\S* \\S+ \\d{8,14} .*");
    private static final Pattern MESSAGE_FIELD = Pattern.compile("[A-Za-z][A-Za-z0-9-]*:( .*)?");
    private static final Pattern MESSAGE_TYPE = Pattern.compile("(?im)^content-type:\\s*(multipart|text)/");

    /** A name of up to three words, quoted or not. */
    private static final Pattern COLUMN =
            Pattern.compile("\"?([\\p{L}_#][\\p{L}\\p{N}_.-]*( [\\p{L}\\p{N}_.-]+){0,2})?\"?");

    private static final Pattern MARKDOWN = Pattern.compile("(?i)\\.(md|markdown)(\\.\\w+)?$");

    private static final List<String> SEPARATORS = List.of("\t", ",", ";", "|");

    /** The formats of the suffixes that delimited tables have. */
    private static final Set<Format> DELIMITED = Set.of(Format.CSV, Format.TSV, Format.TEXT);

    /** The formats that a suffix alone does not select. */
    private static final Set<Format> BINARY = Set.of(Format.XLSX, Format.PARQUET, Format.DOCX);

    private static final Set<String> TEXT_COLUMNS = Set.of("text", "body", "content", "maintext", "articletext");

    private static final Set<String> OTHER_COLUMNS = Set.of(
            "id", "label", "article", "paragraph", "title", "headline", "url", "date", "source", "site", "author");

    /** The maximum number of lines above a table's header. */
    private static final int MAX_TITLES = 5;

    private static final int MAX_NAME_LENGTH = 40;

    private FormatDetector() {}

    /** Detects the format from the first bytes. Throws {@link MalformedDataException} if it is unsupported or ambiguous. */
    static Format detect(byte[] head, String name, ReadSettings options) {
        if (DataReaders.beginsParquet(head)) {
            return Format.PARQUET;
        }
        if (WordFile.beginsRtf(head) || isWord(head, options.format().or(() -> Format.of(name)))) {
            return Format.DOCX;
        }
        if (DataReaders.beginsXlsx(head)) {
            return Format.XLSX;
        }
        UnsupportedFormat.refuse(head); // applies even if the user names a format
        if (options.format().isPresent()) {
            return options.format().get();
        }
        Optional<Format> named = Format.of(name).filter(format -> !BINARY.contains(format));
        String start = start(head);
        boolean mayBeTable = !isMarkdown(name) && named.map(DELIMITED::contains).orElse(true);
        if (mayBeTable && isNumbered(options) && !DataReaders.beginsJson(start)) {
            // Without a header, the first value may begin like any other format.
            return named.filter(format -> format != Format.TEXT)
                    .orElse(firstLine(start).indexOf('\t') >= 0 ? Format.TSV : Format.CSV);
        }
        // Markdown may begin with an element of HTML.
        Optional<Format> found = byContent(start, isMarkdown(name));
        if (found.isPresent()) {
            // XML and HTML share names such as article and section.
            boolean fragment = found.get() == Format.HTML
                    && !PAGE.matcher(withoutComments(start)).matches();
            boolean xml = named.equals(Optional.of(Format.XML));
            return fragment && (xml || XML_ARTICLE.matcher(start).lookingAt()) ? Format.XML : found.get();
        }
        boolean markup = start.indexOf('<') >= 0 || start.indexOf('&') >= 0;
        Format likely = named.orElse(Format.TEXT);
        if (likely == Format.TEXT || (likely == Format.HTML && !start.isEmpty() && !markup)) {
            return table(start, options).orElse(Format.TEXT);
        }
        boolean json = start.startsWith("{") || start.startsWith("[");
        return likely == Format.JSONL && !json ? knownTable(start, options).orElse(likely) : likely;
    }

    /** Word and Excel files can embed each other, so the first part decides, or the name if a thumbnail fills the head. */
    private static boolean isWord(byte[] head, Optional<Format> named) {
        if (!EncodedInput.begins(head, 'P', 'K', 3, 4)) {
            return false;
        }
        Matcher part = OFFICE_PART.matcher(new String(head, StandardCharsets.ISO_8859_1));
        return part.find() ? part.group().equals("word/") : named.equals(Optional.of(Format.DOCX));
    }

    private static boolean isNumbered(ReadSettings options) {
        return options.ofRecords("", false).fields().isNumbered();
    }

    static boolean isMarkdown(String name) {
        return MARKDOWN.matcher(name).find();
    }

    /** Returns whether these complete lines identify JSON or a table, so that a pipe need not deliver more. */
    static boolean isDecided(byte[] head, ReadSettings options) {
        return head[head.length - 1] == '\n'
                && (DataReaders.beginsJson(start(head))
                        || (isNumbered(options) && start(head).matches("(?s)[^\\[{].*"))
                        || knownHeader(start(head), options, false).isPresent());
    }

    /** Decodes the first characters well enough to search for ASCII. */
    static String start(byte[] head) {
        int mark = EncodedInput.markLength(head);
        Charset set = EncodedInput.unicodeCharset(head)
                .filter(unicode -> !unicode.equals(StandardCharsets.UTF_8))
                .orElse(StandardCharsets.ISO_8859_1);
        return new String(head, mark, head.length - mark, set).stripLeading();
    }

    /** Detects a format that identifies itself in the text. */
    static Optional<Format> byContent(byte[] head) {
        return byContent(start(Arrays.copyOf(head, Math.min(HEAD, head.length))), false);
    }

    private static Optional<Format> byContent(String start, boolean markdown) {
        if (start.startsWith("WARC/") || ARC.matcher(firstLine(start)).matches()) {
            return Optional.of(Format.WARC);
        }
        if (DataReaders.beginsJson(start)) {
            return Optional.of(Format.JSONL);
        }
        String markup = withoutComments(start);
        if (PAGE.matcher(markup).matches()) {
            return Optional.of(Format.HTML);
        }
        if (start.startsWith("<?xml")) {
            return Optional.of(Format.XML);
        }
        if (!markdown && markup.startsWith("<") && markup.contains("</")) {
            return PART_OF_PAGE.matcher(markup).matches()
                    ? Optional.of(Format.HTML)
                    : XML.matcher(markup).matches() ? Optional.of(Format.XML) : Optional.empty();
        }
        return isMessage(start) ? Optional.of(Format.MHTML) : Optional.empty();
    }

    /** Detects the kind of markup from its first element or doctype. */
    private static String withoutComments(String markup) {
        String rest = markup;
        while (rest.startsWith("<!--") || rest.startsWith("<?")) {
            String end = rest.startsWith("<?") ? ">" : "-->";
            int at = rest.indexOf(end);
            rest = at < 0 ? "" : rest.substring(at + end.length()).stripLeading();
        }
        return rest;
    }

    private static boolean isMessage(String start) {
        if (!MESSAGE_FIELD.matcher(firstLine(start)).matches()) {
            return false;
        }
        Matcher end = MimeMessage.END_OF_HEADER.matcher(start);
        String header = end.find() ? start.substring(0, end.start()) : "";
        return MESSAGE_TYPE.matcher(header).find()
                && header.toLowerCase(Locale.ROOT).contains("mime-version:");
    }

    private static String firstLine(String start) {
        return start.lines().findFirst().orElse("");
    }

    /** Detects a table whose first line names a text column, and refuses anything else that looks like a table. */
    private static Optional<Format> table(String start, ReadSettings options) {
        UnsupportedFormat.refuseSpacedTable(start);
        Optional<Format> known = knownTable(start, options);
        if (known.isEmpty()
                && headers(start, options).stream().anyMatch(header -> !isProse(header) && !isSalutation(header))) {
            Phrase formats = Phrase.clauses(
                    " and ", Phrase.of(Setting.INPUT_FORMAT, "csv"), Phrase.of(Setting.INPUT_FORMAT, "text"));
            throw new MalformedDataException(
                    0,
                    Problem.of("a file that may be a table", "a text")
                            .withRemedy(Phrase.of("see ").plus(formats)));
        }
        return known;
    }

    private static Optional<Format> knownTable(String start, ReadSettings options) {
        Optional<Format> table = knownHeader(start, options, false);
        String rest = start;
        for (int titles = 0; table.isEmpty() && titles < MAX_TITLES && rest.indexOf('\n') >= 0; titles++) {
            rest = rest.substring(rest.indexOf('\n') + 1).stripLeading();
            table = knownHeader(rest, options, true);
        }
        return table;
    }

    /** Detects the kind of table that begins here. Below other lines, a header must name two known columns. */
    private static Optional<Format> knownHeader(String start, ReadSettings options, boolean below) {
        for (List<String> header : headers(start, options)) {
            List<String> plain = header.stream().map(FormatDetector::plain).toList();
            boolean text =
                    plain.contains(plain(options.text())) || plain.stream().anyMatch(TEXT_COLUMNS::contains);
            boolean usual = plain.stream().anyMatch(OTHER_COLUMNS::contains);
            if (text && (below ? usual && !isProse(header) : usual || !isProse(header))) {
                return Optional.of(firstLine(start).indexOf('\t') >= 0 ? Format.TSV : Format.CSV);
            }
        }
        return Optional.empty();
    }

    /** "Text, photos and video" is not a header. */
    private static boolean isProse(List<String> header) {
        return header.stream().anyMatch(column -> column.startsWith(" "));
    }

    /** "Madam President," is not a header: its only separator ends the line. */
    private static boolean isSalutation(List<String> header) {
        return header.size() == 2 && header.get(1).isBlank();
    }

    /** Returns the column names in the first line, for each separator that makes it a header and the next line a row. */
    private static List<List<String>> headers(String start, ReadSettings options) {
        List<String> lines = start.lines()
                .filter(line ->
                        !line.isBlank() && !line.toLowerCase(Locale.ROOT).startsWith("sep="))
                .limit(2)
                .toList();
        List<List<String>> headers = new ArrayList<>();
        for (String separator : SEPARATORS) {
            if (lines.size() == 2
                    && lines.get(0).contains(separator)
                    && (lines.get(1).contains(separator) || lines.get(1).startsWith("\""))) {
                List<String> columns = List.of(lines.get(0).split(Pattern.quote(separator), -1));
                int values = lines.get(1).split(Pattern.quote(separator), -1).length;
                boolean names = columns.stream()
                                .allMatch(
                                        column -> COLUMN.matcher(column.strip()).matches())
                        || (!isProse(columns)
                                && columns.stream().map(FormatDetector::plain).anyMatch(TEXT_COLUMNS::contains)
                                && columns.stream().allMatch(column -> column.length() <= MAX_NAME_LENGTH));
                boolean hasLongName = options.text().contains(" ")
                        && columns.stream().map(FormatDetector::plain).anyMatch(plain(options.text())::equals);
                // A quoted text may continue on the next line.
                boolean open = lines.get(1).chars().filter(c -> c == '"').count() % 2 == 1;
                if ((names || hasLongName) && (values >= columns.size() || (open && !isProse(columns)))) {
                    headers.add(columns);
                }
            }
        }
        return headers;
    }

    private static String plain(String column) {
        return column.toLowerCase(Locale.ROOT).replaceAll("[\"\\s_-]", "");
    }
}
