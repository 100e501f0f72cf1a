package org.parasift.io.internal.markup;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.nodes.Entities;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * The body of an MHTML page or email message: its inline parts in order, with HTML preferred among alternatives.
 *
 * @param error why a part cannot be decoded, in which case the source is empty
 */
public record MimeMessage(boolean isPage, MarkupSource source, Optional<Problem> error) {
    public static final Pattern END_OF_HEADER = Pattern.compile("\\r?\\n\\r?\\n");

    /** Matches a blank line, or the end of a line that is too long to have been wrapped. */
    private static final Pattern PARAGRAPH_END = Pattern.compile("\\n\\s*\\n|\\n(?<=[^\\n]{100}\\n)");

    /** Media types whose omission is not worth a warning. */
    private static final Pattern NO_STORY =
            Pattern.compile("(image|audio|video|font)/.*|.*(signature|pgp-keys|vcard|calendar|/css)");

    /** Returns the body and those of attached messages, and tells {@code notices} what was skipped or is missing. */
    public static List<MimeMessage> parseAll(byte[] bytes, Optional<Charset> named, Consumer<String> notices) {
        List<MimeMessage> bodies = new ArrayList<>();
        List<MimePart> messages = new ArrayList<>(List.of(MimePart.parse(bytes, named)));
        if (messages.getFirst().parts.stream().anyMatch(part -> part.isCutOff(bytes))) {
            notices.accept("the message is cut off inside a MIME part, so its text may be incomplete");
        }
        for (int i = 0; i < messages.size(); i++) {
            List<MimePart> parts = messages.get(i).parts.stream()
                    .flatMap(part -> shown(part).stream())
                    .toList();
            // A message without a body is read for its attachments.
            boolean hasBody = parts.stream().anyMatch(part -> !part.isAttachment() && hasText(part));
            List<MimePart> body = new ArrayList<>();
            for (MimePart part : parts) {
                if (!part.parts.isEmpty()) {
                    messages.add(part);
                    notices.accept("an attached message was read as a separate article");
                } else if (!part.source.text().isEmpty() && !(hasBody && part.isAttachment())) {
                    body.add(part);
                } else if (!NO_STORY.matcher(part.type).matches() && (part.isAttachment() || !part.isText())) {
                    notices.accept("attachment skipped: " + part.type.replaceAll("\\p{C}", "?"));
                }
            }
            if (hasBody || body.stream().anyMatch(MimeMessage::hasText) || (!body.isEmpty() && messages.size() == 1)) {
                bodies.add(join(body));
            }
        }
        return bodies;
    }

    /** Resolves multiparts into the parts that a mail program presents. Attached messages are not entered. */
    private static List<MimePart> shown(MimePart part) {
        if (!part.type.startsWith("multipart/")) {
            return List.of(part);
        }
        if (part.type.equals("multipart/alternative")) {
            return part.parts.stream()
                    .map(MimeMessage::shown)
                    .reduce((one, other) -> rank(other) > rank(one) ? other : one)
                    .orElse(List.of());
        }
        Stream<MimePart> parts = part.parts.stream();
        if (part.type.equals("multipart/related")) {
            // The root is named by "start" (RFC 2387). Other parts with an address are its frames and resources.
            String start = part.header("start").replaceAll("[<>]", "");
            Optional<MimePart> root = part.parts.stream()
                    .filter(child -> !start.isEmpty()
                            && child.header("content-id").replaceAll("[<>]", "").equals(start))
                    .findFirst()
                    .or(() -> part.parts.stream()
                            .filter(child -> child.isText() || !child.parts.isEmpty())
                            .findFirst());
            parts = parts.filter(child -> root.equals(Optional.of(child))
                    || (child.header("content-id") + child.header("content-location")).isEmpty());
        }
        return parts.flatMap(child -> shown(child).stream()).toList();
    }

    /** Ranks HTML with text above plain text, and that above no text. */
    private static int rank(List<MimePart> alternative) {
        return alternative.stream()
                .filter(part -> !part.isAttachment() && hasText(part))
                .mapToInt(part -> part.isHtml() ? 2 : 1)
                .max()
                .orElse(0);
    }

    private static boolean hasText(MimePart part) {
        return !(part.isHtml() ? HtmlText.of(part.source.text()) : part.source.text()).isBlank();
    }

    private static MimeMessage join(List<MimePart> parts) {
        boolean page = parts.stream().anyMatch(MimePart::isHtml);
        for (MimePart part : parts) {
            if (part.error.isPresent()) {
                return new MimeMessage(page, new MarkupSource("", 0), part.error);
            }
        }
        String text = parts.stream()
                .map(part -> page ? asHtml(part) : part.source.text())
                .collect(Collectors.joining(page ? "<br>" : "\n\n"));
        long replaced = parts.stream().mapToLong(part -> part.source.replaced()).sum();
        Optional<MalformedDataException> problem =
                parts.stream().flatMap(part -> part.source.problem().stream()).findFirst();
        return new MimeMessage(page, new MarkupSource(text, replaced, problem), Optional.empty());
    }

    private static String asHtml(MimePart part) {
        // The part's address is the base of its links, unless it declares its own (RFC 2557).
        String address = part.header("content-location");
        return part.isHtml()
                ? part.source.text() + (address.isEmpty() ? "" : "<base href='" + Entities.escape(address) + "'>")
                : PARAGRAPH_END
                        .splitAsStream(part.source.text())
                        .map(paragraph -> "<p>" + Entities.escape(paragraph) + "</p>")
                        .collect(Collectors.joining());
    }
}
