package org.parasift.io.internal.read;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Document;
import org.parasift.io.document.Format;
import org.parasift.io.document.ReadOptions;
import org.parasift.io.internal.markup.MimeMessage;
import org.parasift.io.internal.markup.XmlText;
import org.parasift.train.io.MalformedDataException;
import org.parasift.train.io.Notices;
import org.parasift.train.io.TableRow;

/** Reads a file at once: plain text, a web page, or XML, which may contain several articles. */
final class WholeFile extends DocumentReader {
    private static final int SHARED_COLUMNS = 100;

    private final InputStream in;
    private final Format format;
    private final Deque<Document> documents = new ArrayDeque<>();
    private boolean done;

    WholeFile(InputStream in, String name, Format format, ReadOptions options) {
        super(in, name, options, new Notices());
        this.in = in;
        this.format = format;
    }

    @Override
    public @Nullable Document next() throws IOException {
        if (!done) {
            done = true;
            read(readAll(in, options));
        }
        return documents.poll();
    }

    private void read(byte[] bytes) {
        String id = InputFiles.id(name);
        switch (format) {
            case HTML -> addPage(id, markup(bytes, options.encoding()));
            case MHTML -> {
                MimeMessage message = MimeMessage.parse(bytes, options.encoding())
                        .orElseThrow(() -> new MalformedDataException(0, "a message without text", "a page"));
                replaced += message.source().replaced();
                String text = message.source().text();
                if (message.isPage()) {
                    addPage(id, text);
                } else {
                    add(id, text, origin(format));
                }
            }
            case XML -> {
                List<XmlText.Article> articles = XmlText.of(markup(bytes, options.encoding()));
                // Give all articles the same columns, so that they fit one table.
                List<String> shared = articles.stream()
                        .flatMap(article -> article.fields().keySet().stream())
                        .distinct()
                        .limit(SHARED_COLUMNS)
                        .toList();
                for (int i = 0; i < articles.size(); i++) {
                    String own = articles.get(i).id();
                    String name = articles.size() == 1 ? id : own.isEmpty() ? id + ":" + (i + 1) : own;
                    Map<String, String> columns = new LinkedHashMap<>(Map.of("id", name));
                    for (String field : shared) {
                        columns.putIfAbsent(field, articles.get(i).fields().getOrDefault(field, ""));
                    }
                    articles.get(i).fields().forEach(columns::putIfAbsent);
                    columns.put("text", articles.get(i).text());
                    add(
                            name,
                            articles.get(i).text(),
                            origin(format).withRows(List.of(TableRow.of(columns)), List.of()));
                }
            }
            default -> {
                String text = decode(bytes, InputFiles.shown(name));
                String encoding = decoder.isUtf8() ? "" : encoding(bytes, text);
                boolean mark = decoder.byteOrderMark();
                List<String> pieces = options.whole() ? List.of(text) : PressExport.split(text);
                for (int i = 0; i < pieces.size(); i++) {
                    add(
                            pieces.size() == 1 ? id : id + ":" + (i + 1),
                            pieces.get(i),
                            new Document.Origin(name, "", format, mark && i == 0, encoding, Optional.empty()));
                    // Only the first piece has a byte order mark.
                    encoding = Map.of("UTF-16", "UTF-16BE", "x-UTF-16LE-BOM", "UTF-16LE")
                            .getOrDefault(encoding, encoding);
                }
            }
        }
    }

    /** Returns the charset other than UTF-8 that reproduces the bytes of a plain text, or an empty string. */
    private String encoding(byte[] bytes, String text) {
        return Stream.concat(
                        options.encoding().stream(),
                        Stream.of("windows-1252", "UTF-16LE", "UTF-16BE", "UTF-16", "x-UTF-16LE-BOM")
                                .map(Charset::forName))
                .filter(set -> set.canEncode() && Arrays.equals(text.getBytes(set), bytes))
                .findFirst()
                .map(Charset::name)
                .orElse("");
    }

    private void addPage(String id, String html) {
        documents.add(Document.ofPage(id, html, options.whole(), InputFiles.shown(name), origin(format)));
    }

    private void add(String id, String text, Document.Origin origin) {
        documents.add(Document.of(id, text, options.whole(), InputFiles.shown(name), origin));
    }
}
