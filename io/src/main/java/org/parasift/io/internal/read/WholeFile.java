package org.parasift.io.internal.read;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Document;
import org.parasift.io.document.Format;
import org.parasift.io.document.ReadOptions;
import org.parasift.io.internal.markup.MimeMessage;
import org.parasift.train.io.MalformedDataException;
import org.parasift.train.io.Notices;

/** Reads a file that is one web page, or one message with its attached messages. */
final class WholeFile extends DocumentReader {
    private final InputStream in;
    private final Format format;
    private final String where;
    private List<MimeMessage> messages = List.of();
    private int read;
    private boolean done;

    WholeFile(InputStream in, String name, Format format, ReadOptions options) {
        super(in, name, options, new Notices());
        this.in = in;
        this.format = format;
        this.where = InputFiles.shown(name);
    }

    @Override
    public @Nullable Document next() throws IOException {
        if (!done) {
            done = true;
            byte[] bytes = readAll(in, options);
            if (format == Format.HTML) {
                return page(InputFiles.id(name), markup(bytes, options.encoding()));
            }
            messages = MimeMessage.parseAll(bytes, options.encoding(), notice -> notices.add(notice, where));
            if (messages.isEmpty()) {
                throw new MalformedDataException(0, "a message without text", "a page");
            }
        }
        if (read == messages.size()) {
            return null;
        }
        MimeMessage message = messages.get(read++);
        String id = InputFiles.id(name) + (read == 1 ? "" : ":" + read);
        replaced += message.source().replaced();
        String text = message.source().text();
        return message.isPage() ? page(id, text) : Document.of(id, text, options.whole(), where, origin(format));
    }

    private Document page(String id, String html) {
        return Document.ofPage(id, html, options.whole(), where, origin(format), notices);
    }
}
