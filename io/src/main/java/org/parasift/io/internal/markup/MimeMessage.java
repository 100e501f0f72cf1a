package org.parasift.io.internal.markup;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.train.io.Charsets;

/**
 * What a reader sees of a page that was saved as one file (MHTML), or of a message: its first page, else its first
 * plain text.
 */
public record MimeMessage(boolean isPage, MarkupSource source) {
    public static final Pattern END_OF_HEADER = Pattern.compile("\\r?\\n\\r?\\n");

    /** Parts within parts; no message has more. */
    private static final int DEEPEST = 20;

    private static final Pattern FOLD = Pattern.compile("\\r?\\n[ \\t]+");

    /** The part, if there is a page or a text; {@code named} is the character set that the user says it is in. */
    public static Optional<MimeMessage> parse(byte[] bytes, Optional<Charset> named) {
        String message = new String(bytes, StandardCharsets.ISO_8859_1);
        return part(message, true, named, 0).or(() -> part(message, false, named, 0));
    }

    private static Optional<MimeMessage> part(String part, boolean page, Optional<Charset> named, int depth) {
        Matcher end = END_OF_HEADER.matcher(part);
        if (depth > DEEPEST || !end.find()) {
            return Optional.empty();
        }
        String header = FOLD.matcher(part.substring(0, end.start())).replaceAll(" ");
        String type = field(header, "content-type");
        String body = part.substring(end.end());
        if (type.toLowerCase(Locale.ROOT).startsWith("multipart/")) {
            String boundary = Pattern.quote("--" + parameter(type, "boundary"));
            return Arrays.stream(body.split("(?m)^" + boundary + "(--)?[ \\t]*(\\r?\\n|\\z)", -1))
                    .skip(1)
                    .map(inner -> part(inner, page, named, depth + 1))
                    .flatMap(Optional::stream)
                    .findFirst();
        }
        boolean wanted = type.toLowerCase(Locale.ROOT).startsWith(page ? "text/html" : "text/plain");
        if (!wanted) {
            return Optional.empty();
        }
        byte[] content = decoded(body, field(header, "content-transfer-encoding"));
        Optional<Charset> charset = named.or(() -> Charsets.ofLabel(parameter(type, "charset")));
        return Optional.of(new MimeMessage(page, MarkupSource.decode(content, charset)));
    }

    private static String field(String header, String name) {
        Matcher field = Pattern.compile("(?im)^" + name + ":[ \\t]*(.*)$").matcher(header);
        return field.find() ? field.group(1).strip() : "";
    }

    private static String parameter(String type, String name) {
        Matcher value = Pattern.compile("(?i);\\s*" + name + "\\s*=\\s*(\"([^\"]*)\"|[^\\s;]+)")
                .matcher(type);
        return !value.find() ? "" : value.group(2) == null ? value.group(1) : value.group(2);
    }

    private static byte[] decoded(String body, String encoding) {
        byte[] bytes = body.getBytes(StandardCharsets.ISO_8859_1);
        return switch (encoding.toLowerCase(Locale.ROOT)) {
            case "base64" -> Base64.getMimeDecoder().decode(bytes);
            case "quoted-printable" -> unquoted(bytes);
            default -> bytes;
        };
    }

    /** {@code =E2=80=9C} is three bytes, and {@code =} at the end of a line joins it with the next. */
    private static byte[] unquoted(byte[] bytes) {
        ByteArrayOutputStream plain = new ByteArrayOutputStream(bytes.length);
        for (int i = 0; i < bytes.length; i++) {
            int high = i + 2 < bytes.length ? Character.digit(bytes[i + 1], 16) : -1;
            int low = high < 0 ? -1 : Character.digit(bytes[i + 2], 16);
            if (bytes[i] != '=') {
                plain.write(bytes[i]);
            } else if (low >= 0) {
                plain.write(high << 4 | low);
                i += 2;
            } else if (i + 1 < bytes.length && (bytes[i + 1] == '\n' || bytes[i + 1] == '\r')) {
                i += bytes[i + 1] == '\r' && i + 2 < bytes.length && bytes[i + 2] == '\n' ? 2 : 1;
            } else {
                plain.write('=');
            }
        }
        return plain.toByteArray();
    }
}
