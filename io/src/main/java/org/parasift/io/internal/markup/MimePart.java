package org.parasift.io.internal.markup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.james.mime4j.MimeException;
import org.apache.james.mime4j.stream.EntityState;
import org.apache.james.mime4j.stream.Field;
import org.apache.james.mime4j.stream.MimeConfig;
import org.apache.james.mime4j.stream.MimeTokenStream;
import org.apache.james.mime4j.stream.RawBody;
import org.apache.james.mime4j.stream.RawField;
import org.apache.james.mime4j.stream.RawFieldParser;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.MalformedDataException;

/** A MIME entity with its parts. Only plain text and HTML are decoded. */
final class MimePart {
    private static final int MAX_DEPTH = 20;

    /** The parts of a multipart, or the message that this part encloses. */
    final List<MimePart> parts = new ArrayList<>();

    /** The values of the {@code Content-} headers and their parameters, by lower-case name. */
    private final Map<String, String> headers = new HashMap<>();

    String type = "message/rfc822";
    MarkupSource source = new MarkupSource("", 0);

    /**
     * Why the text cannot be decoded, or an empty string. That matters only if the part is in a body, so the source then
     * holds the undecoded bytes, which show whether it has text.
     */
    Optional<Problem> error = Optional.empty();

    /** Parses a message. A {@code named} charset overrides the declared ones. */
    static MimePart parse(byte[] bytes, Optional<Charset> named) {
        // The caller limits the size of the whole message.
        MimeTokenStream tokens = new MimeTokenStream(
                MimeConfig.copy(MimeConfig.PERMISSIVE).setMaxContentLen(-1).build());
        tokens.parse(new ByteArrayInputStream(bytes));
        Deque<MimePart> open = new ArrayDeque<>(List.of(new MimePart()));
        try {
            for (EntityState state = tokens.getState(); state != EntityState.T_END_OF_STREAM; state = tokens.next()) {
                MimePart part = open.getFirst();
                switch (state) {
                    case T_START_MESSAGE, T_START_BODYPART -> {
                        open.push(new MimePart());
                        part.parts.add(open.getFirst());
                    }
                    case T_END_MESSAGE, T_END_BODYPART -> open.pop();
                    case T_FIELD -> part.add(tokens.getField());
                    case T_START_MULTIPART ->
                        part.type = tokens.getBodyDescriptor().getMimeType();
                    case T_BODY -> part.read(tokens, named);
                    default -> {}
                }
                if (open.size() > MAX_DEPTH + 2) {
                    throw new MalformedDataException(0, "deeply nested MIME parts", "at most " + MAX_DEPTH + " levels");
                }
            }
        } catch (IOException | MimeException e) {
            throw new MalformedDataException(0, "malformed MIME: " + e.getMessage());
        }
        return open.getLast();
    }

    /** Returns whether this part, whose source is given, lacks its closing boundary or the end of a Base64 group. */
    boolean isCutOff(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        if (type.startsWith("multipart/")) {
            return !text.contains("--" + header("boundary") + "--");
        }
        String lastLine = text.strip().substring(text.strip().lastIndexOf('\n') + 1);
        return header("content-transfer-encoding").equalsIgnoreCase("base64") && lastLine.length() % 4 != 0;
    }

    private void add(Field field) {
        String name = field.getName().toLowerCase(Locale.ROOT);
        if (name.equals("content-type") || name.equals("content-disposition")) {
            RawBody body = RawFieldParser.DEFAULT.parseRawBody(new RawField(name, field.getBody()));
            headers.put(name, body.getValue().toLowerCase(Locale.ROOT));
            body.getParams()
                    .forEach(parameter -> headers.putIfAbsent(
                            parameter.getName().toLowerCase(Locale.ROOT).replaceFirst("\\*.*", ""),
                            parameter.getValue()));
        } else if (name.startsWith("content-")) {
            headers.put(name, field.getBody().strip());
        }
    }

    private void read(MimeTokenStream tokens, Optional<Charset> named) throws IOException {
        type = tokens.getBodyDescriptor().getMimeType();
        if (isText()) {
            // Mailers declare us-ascii by default; the content then decides.
            String declared = header("charset").equalsIgnoreCase("us-ascii") ? "" : header("charset");
            byte[] bytes = tokens.getDecodedInputStream().readAllBytes();
            try {
                source = MarkupSource.decode(bytes, named, declared);
            } catch (MalformedDataException e) {
                error = Optional.of(e.problem());
                source = new MarkupSource(new String(bytes, StandardCharsets.ISO_8859_1), 0);
            }
        }
        if (type.equals("text/plain") && header("format").equalsIgnoreCase("flowed")) {
            boolean deleteSpace = header("delsp").equalsIgnoreCase("yes");
            source = new MarkupSource(
                    FlowedText.unwrap(source.text(), deleteSpace), source.replaced(), source.problem());
        }
    }

    /** Returns the value of a header or parameter, or an empty string. */
    String header(String name) {
        return Objects.requireNonNullElse(headers.get(name), "");
    }

    boolean isText() {
        return isHtml() || type.equals("text/plain");
    }

    boolean isHtml() {
        return type.equals("text/html") || type.equals("application/xhtml+xml");
    }

    /** Returns whether the part is marked as an attachment (RFC 2183), or is a named file that is not marked as inline. */
    boolean isAttachment() {
        String disposition = header("content-disposition");
        return disposition.isEmpty() ? !header("name").isEmpty() : !disposition.equals("inline");
    }
}
