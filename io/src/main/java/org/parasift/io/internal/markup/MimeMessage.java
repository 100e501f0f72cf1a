package org.parasift.io.internal.markup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.james.mime4j.MimeException;
import org.apache.james.mime4j.stream.EntityState;
import org.apache.james.mime4j.stream.MimeConfig;
import org.apache.james.mime4j.stream.MimeTokenStream;
import org.apache.james.mime4j.stream.RecursionMode;
import org.parasift.train.io.Charsets;
import org.parasift.train.io.MalformedDataException;

/** Extracts the first HTML part of an MHTML page or email message, or else its first plain text part. */
public record MimeMessage(boolean isPage, MarkupSource source) {
    public static final Pattern END_OF_HEADER = Pattern.compile("\\r?\\n\\r?\\n");

    /** The maximum nesting depth of parts. */
    private static final int DEEPEST = 20;

    /** Returns the first HTML part, or else the first plain text part. A {@code named} charset overrides the declared one. */
    public static Optional<MimeMessage> parse(byte[] bytes, Optional<Charset> named) {
        // The caller limits the size of the whole message.
        MimeTokenStream parts = new MimeTokenStream(
                MimeConfig.copy(MimeConfig.PERMISSIVE).setMaxContentLen(-1).build());
        parts.setRecursionMode(RecursionMode.M_NO_RECURSE); // an attached message is not the text
        parts.parse(new ByteArrayInputStream(bytes));
        Optional<MimeMessage> text = Optional.empty();
        int depth = 0;
        try {
            for (EntityState state = parts.getState(); state != EntityState.T_END_OF_STREAM; state = parts.next()) {
                depth += state == EntityState.T_START_MULTIPART ? 1 : state == EntityState.T_END_MULTIPART ? -1 : 0;
                if (depth > DEEPEST) {
                    throw new MalformedDataException(0, "deeply nested MIME parts", "at most " + DEEPEST + " levels");
                }
                String type =
                        state == EntityState.T_BODY ? parts.getBodyDescriptor().getMimeType() : "";
                if (type.equals("text/html")) {
                    return Optional.of(new MimeMessage(true, body(parts, named)));
                }
                if (type.equals("text/plain") && text.isEmpty()) {
                    text = Optional.of(new MimeMessage(false, body(parts, named)));
                }
            }
        } catch (IOException | MimeException e) {
            throw new MalformedDataException(0, "malformed MIME: " + e.getMessage());
        }
        return text;
    }

    private static MarkupSource body(MimeTokenStream part, Optional<Charset> named) throws IOException {
        // mime4j reports us-ascii when nothing is declared; the content then decides.
        Optional<Charset> declared = Optional.ofNullable(
                        part.getBodyDescriptor().getCharset())
                .filter(label -> !label.equalsIgnoreCase("us-ascii"))
                .flatMap(Charsets::ofLabel);
        return MarkupSource.decode(part.getDecodedInputStream().readAllBytes(), named.or(() -> declared));
    }
}
