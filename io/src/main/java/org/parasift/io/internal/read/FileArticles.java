package org.parasift.io.internal.read;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.files.FileId;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.markup.EmbeddedHtml;
import org.parasift.io.internal.markup.MimeMessage;
import org.parasift.io.internal.markup.XmlText;
import org.parasift.io.internal.press.PressExports;
import org.parasift.io.internal.press.article.PressArticle;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.record.TableRow;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;
import org.parasift.io.internal.word.WordFile;
import org.parasift.io.internal.word.WordParagraph;
import org.parasift.text.ParagraphSplitter;

/** Reads a plain-text, XML, HTML, MIME or Word file into memory and splits it into articles. */
final class FileArticles extends DocumentReader {
    private static final int SHARED_COLUMNS = 100;

    private final InputStream in;
    private final String folder;
    private final FileId fileId;
    private final boolean isListed;
    private final Format format;
    private final Deque<InputDocument> documents = new ArrayDeque<>();
    private boolean done;
    private boolean skipsPages;
    private boolean hasExported;

    FileArticles(InputStream in, FolderFiles.Entry source, Format format, ReadSettings options) {
        super(in, source.name(), options, new Notices());
        this.in = in;
        this.folder = source.folder();
        this.fileId = source.id();
        this.isListed = source.isListed();
        this.format = format;
    }

    @Override
    public @Nullable InputDocument next() throws IOException {
        if (!done) {
            done = true;
            try {
                read();
            } catch (OutOfMemoryError e) {
                // This file's memory is collectable by now, and the others may need less.
                documents.clear();
                throw new ProblemException(Problem.of("out of memory").withRemedy(Phrase.LARGER_HEAP));
            }
        }
        return documents.poll();
    }

    /** Consumes the file only to test whether it is an export in HTML, Word or RTF. This does not parse ordinary pages. */
    boolean scanForExport() throws IOException {
        skipsPages = true;
        return next() != null && hasExported;
    }

    private void read() throws IOException {
        switch (format) {
            case XML -> readXml(readAll(in, options));
            case HTML -> readHtml(readAll(in, options));
            case MHTML -> readMessage(readAll(in, options));
            case DOCX -> readWord();
            default -> readText(readAll(in, options));
        }
    }

    private void readXml(byte[] bytes) {
        List<XmlText.Article> articles = XmlText.of(markup(bytes), this::warn);
        // Give all articles the same columns, so that they fit one table.
        List<String> shared = articles.stream()
                .flatMap(article -> article.fields().keySet().stream())
                .distinct()
                .limit(SHARED_COLUMNS)
                .toList();
        for (int i = 0; i < articles.size(); i++) {
            XmlText.Article article = articles.get(i);
            String own = article.id().isEmpty() ? id(i, articles.size()) : article.id();
            Map<String, String> fields = new LinkedHashMap<>();
            shared.forEach(field -> fields.put(field, ""));
            fields.putAll(article.fields());
            Map<String, String> columns = new LinkedHashMap<>(Map.of("id", own));
            fields.forEach((field, value) -> {
                if (!field.equals("id") || !(value.isEmpty() || value.equals(own))) {
                    columns.put(field.equals("id") || field.equals("text") ? field + ".1" : field, value);
                }
            });
            columns.put("text", article.text());
            Origin origin = origin(format).withRecord(TableRow.of(columns));
            if (!article.id().isEmpty()) {
                origin = identified(origin, own, numberedId(i));
            }
            String id = origin.qualifiedIdOr(own);
            if (options.markdown() && !article.html().isEmpty()) {
                // Empty paragraphs separate the parts, and mark the whole as HTML.
                String fragment = "<p></p>" + String.join("<p></p>", article.html()) + "<p></p>";
                origin = origin.withStructureIn(id, fragment, article.text());
            }
            add(id, article.text(), origin);
        }
    }

    private void readHtml(byte[] bytes) {
        String ascii = new String(bytes, StandardCharsets.ISO_8859_1).replaceFirst("^\u00EF\u00BB\u00BF", "");
        // UTF-16 has zero bytes, and shows its markers only after decoding.
        if (skipsPages && ascii.indexOf('\0') < 0 && !PressExports.mayBeInHtml(ascii)) {
            return;
        }
        String html = markup(bytes);
        boolean single = options.whole() || EmbeddedHtml.roots(ascii).size() == 1;
        List<String> pages = single ? List.of(html) : EmbeddedHtml.roots(html);
        for (int i = 0; i < pages.size(); i++) {
            addPage(id(i, pages.size()), pages.get(i));
        }
    }

    private void readMessage(byte[] bytes) {
        List<MimeMessage> messages = MimeMessage.parseAll(bytes, options.encoding(), this::warn);
        if (messages.isEmpty()) {
            throw new MalformedDataException(0, "a message without text", "a page");
        }
        for (MimeMessage message : messages) {
            String id = id(documents.size(), documents.size() + 1);
            try {
                addMessage(id, message);
            } catch (MalformedDataException e) {
                documents.add(new InputDocument.Failed(id, e.problem().at(InputFiles.shown(name))));
            }
        }
    }

    private void addMessage(String id, MimeMessage message) {
        if (message.error().isPresent()) {
            throw new MalformedDataException(0, message.error().get());
        }
        String text = text(message.source());
        if (message.isPage()) {
            addPage(id, text);
        } else {
            add(id, text, origin(format));
        }
    }

    private void addPage(String id, String html) {
        List<PressArticle> articles = PressExports.inHtml(html, this::warn);
        articles.forEach(this::addExported);
        if (articles.isEmpty() && !skipsPages) {
            documents.add(InputDocument.ofPage(
                    id, html, options.whole(), file(), origin(format), notices, options.markdown()));
        }
    }

    private void readWord() throws IOException {
        Set<String> warnings = new TreeSet<>();
        List<WordParagraph> paragraphs =
                WordFile.read(in, options.largestRecord(), options.largestRatio(), warnings::add);
        List<PressArticle> articles = PressExports.inWord(paragraphs, warnings::add);
        warnings.forEach(this::warn);
        if (!articles.isEmpty()) {
            articles.forEach(this::addExported);
        } else if (PressExports.isResultList(paragraphs)) {
            notices.skip("a list of search results", file());
        } else {
            // The suffix tells it from a copy that was saved as text.
            add(fileId.wholeOr(InputFiles.fileName(name)), WordParagraph.join(paragraphs), origin(format));
        }
    }

    /** Adds an article of an HTML or Word export. Databases name all downloads alike, so its id has the folder and suffix. */
    private void addExported(PressArticle article) {
        hasExported = true;
        int number = documents.size() + 1;
        String id = fileId.exportedOr(folder + InputFiles.fileName(name)) + number;
        Origin origin = origin(format).withRecord(TableRow.of(article.columns(id)));
        if (options.markdown() && !article.html().isEmpty() && !article.text().isBlank()) {
            origin = origin.withStructureIn(id, article.html(), article.text());
        }
        Phrase where = file().plus(": article " + number);
        // A failed record would lose the headline of an article that has nothing else.
        String text = article.text().isBlank() ? article.title() + "\n" : article.text();
        origin = origin.withExported(id, text, article);
        documents.add(
                options.emptyRows() && article.text().isBlank()
                        ? new InputDocument.Text(id, ParagraphSplitter.split(id, ""), origin)
                        : InputDocument.of(id, text, options.whole(), where, origin));
    }

    private void readText(byte[] bytes) {
        String text = decode(bytes, InputFiles.shown(name));
        String encoding = decoder.isUtf8() ? "" : encoding(bytes, text);
        boolean verbatim = options.whole() || options.format().isPresent() || FormatDetector.isMarkdown(name);
        List<PressArticle> articles = options.whole() ? List.of() : PressExports.inText(text, this::warn);
        List<String> pieces = articles.isEmpty()
                ? List.of(text)
                : articles.stream().map(PressArticle::text).toList();
        UnaryOperator<String> withoutHtml = articles.isEmpty() ? EmbeddedHtml::inText : PressExports::withoutHtml;
        for (int i = 0; i < pieces.size(); i++) {
            String id = id(i, pieces.size());
            String piece = pieces.get(i);
            boolean mark = decoder.byteOrderMark() && i == 0;
            Origin origin = new Origin(name, "", format, mark, encoding);
            String plain = verbatim ? piece : withoutHtml.apply(piece);
            if (!plain.equals(piece)) {
                Phrase remedy = Phrase.of(Setting.INPUT_FORMAT, "text").plus(" keeps it");
                notices.add(Problem.of("HTML converted to text").withRemedy(remedy), InputFiles.shown(name));
            }
            if (!plain.equals(piece) || !articles.isEmpty()) {
                Map<String, String> columns = articles.isEmpty()
                        ? new LinkedHashMap<>(Map.of("id", id))
                        : articles.get(i).columns(id);
                columns.put("text", plain);
                origin = origin.withRecord(TableRow.of(columns));
                if (!plain.equals(piece)) {
                    origin = origin.withBytes(((mark ? "\uFEFF" : "") + piece).getBytes(origin.charset()));
                }
            }
            if (!articles.isEmpty()) {
                origin = origin.withExported(id, plain, articles.get(i));
            }
            add(id, plain, origin);
            // Only the first piece has a byte order mark.
            encoding =
                    Map.of("UTF-16", "UTF-16BE", "x-UTF-16LE-BOM", "UTF-16LE").getOrDefault(encoding, encoding);
        }
    }

    /** Returns the charset that reproduces the bytes of a text that is not UTF-8, or an empty string if none does. */
    private String encoding(byte[] bytes, String text) {
        return Stream.concat(
                        options.encoding().stream(),
                        Stream.of("UTF-16LE", "UTF-16BE", "UTF-16", "x-UTF-16LE-BOM")
                                .map(Charset::forName))
                .filter(set -> set.canEncode() && Arrays.equals(text.getBytes(set), bytes))
                .findFirst()
                .map(Charset::name)
                .orElse("");
    }

    private void warn(String warning) {
        notices.add(warning, InputFiles.shown(name));
    }

    private String id(int index, int count) {
        return count == 1 ? fileId.wholeOr(InputFiles.id(name)) : numberedId(index);
    }

    private String numberedId(int index) {
        return fileId.numberedOr(InputFiles.id(name)) + (index + 1);
    }

    private void add(String id, String text, Origin origin) {
        boolean isBlank = ParagraphSplitter.trim(text).isEmpty();
        if (isBlank && isListed && FolderFiles.isWord(name)) {
            notices.skip("an empty Word file", file());
        } else if (isBlank && options.emptyRows() && mayBeBlank(id, origin)) {
            documents.add(new InputDocument.Text(id, ParagraphSplitter.split(id, text), origin));
        } else if (isBlank && isListed && mayBeBlank(id, origin)) {
            notices.skip("a blank text", file());
        } else {
            documents.add(InputDocument.of(id, text, options.whole(), file(), origin));
        }
    }

    /**
     * Returns whether a blank text hides nothing: it is one of a file's records, or a text file such as the result for an off-topic
     * article. Markup may hold text that was not found, and an empty page or standard input is a
     * sign that a download or command has failed.
     */
    private boolean mayBeBlank(String id, Origin origin) {
        return switch (format) {
            case XML -> !id.equals(id(0, 1));
            case TEXT ->
                origin.records().isEmpty()
                        && !name.equals(InputFiles.STANDARD_INPUT)
                        && Format.of(name).orElse(Format.TEXT) == Format.TEXT;
            default -> false;
        };
    }

    private Phrase file() {
        return Phrase.of(InputFiles.shown(name));
    }
}
