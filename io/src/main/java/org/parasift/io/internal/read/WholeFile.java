package org.parasift.io.internal.read;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Document;
import org.parasift.io.document.Format;
import org.parasift.io.document.ReadOptions;
import org.parasift.io.internal.markup.MimeMessage;
import org.parasift.train.io.MalformedDataException;
import org.parasift.train.io.Notices;

/** Reads a file that is one web page, as HTML or MHTML. */
final class WholeFile extends DocumentReader {
    private final InputStream in;
    private final Format format;
    private boolean done;

    WholeFile(InputStream in, String name, Format format, ReadOptions options) {
        super(in, name, options, new Notices());
        this.in = in;
        this.format = format;
    }

    @Override
    public @Nullable Document next() throws IOException {
        if (done) {
            return null;
        }
        done = true;
        byte[] bytes = readAll(in, options);
        if (format == Format.HTML) {
            return page(markup(bytes, options.encoding()));
        }
        MimeMessage message = MimeMessage.parse(bytes, options.encoding())
                .orElseThrow(() -> new MalformedDataException(0, "a message without text", "a page"));
        replaced += message.source().replaced();
        String text = message.source().text();
        return message.isPage()
                ? page(text)
                : Document.of(InputFiles.id(name), text, options.whole(), InputFiles.shown(name), origin(format));
    }

    private Document page(String html) {
        return Document.ofPage(
                InputFiles.id(name), html, options.whole(), InputFiles.shown(name), origin(format), notices);
    }
}
