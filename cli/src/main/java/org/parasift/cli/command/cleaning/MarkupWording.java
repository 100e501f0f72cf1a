package org.parasift.cli.command.cleaning;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.parasift.classify.Reason;

/** Describes the markup model's features, whose names have the form {@code family:detail}. */
final class MarkupWording {
    /** Describes each family of numeric features, with {@code %s} for the detail. */
    private static final Map<String, String> NUMBERS = Map.of(
            "block", "text of the block, %s",
            "near", "nearby blocks, %s",
            "copy", "repeated text, %s",
            "match", "words shared with the %s",
            "link", "links, %s",
            "place", "position on the page, %s",
            "container", "enclosing elements, %s",
            "prose", "surrounding prose, %s",
            "story", "likely story blocks, %s");

    private MarkupWording() {}

    /** Describes a reason, including its value; empty if it is not from the markup model. */
    static Optional<String> of(Reason reason) {
        int colon = reason.feature().indexOf(':');
        String family = reason.feature().substring(0, Math.max(0, colon));
        String detail = reason.feature().substring(colon + 1).replace('-', ' ');
        String no = reason.value() == 0 ? ": no" : "";
        String number = reason.value() == Math.rint(reason.value())
                ? Long.toString((long) reason.value())
                : String.format(Locale.ROOT, "%.2f", reason.value());
        if (reason.feature().equals("link:text")) {
            return Optional.of("fraction of the text in links: " + number);
        }
        return switch (family) {
            case "tag" -> Optional.of("marked up as " + detail + no);
            case "class" -> Optional.of("in an element whose class or id suggests “" + detail + "”" + no);
            case "phrase" -> Optional.of("has a phrase of the kind “" + detail + "”" + no);
            case "role" -> Optional.of("has the role “" + detail + "”" + no);
            case "part" -> Optional.of("rule: " + detail);
            default ->
                Optional.ofNullable(NUMBERS.get(family)).map(words -> words.replace("%s", detail) + ": " + number);
        };
    }
}
