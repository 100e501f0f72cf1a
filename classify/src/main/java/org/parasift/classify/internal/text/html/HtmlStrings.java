package org.parasift.classify.internal.text.html;

import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import org.parasift.classify.WebPage;

/** Reads a string that a program passes to a model as the readers read a table cell. Thread-safe. */
public final class HtmlStrings {
    private HtmlStrings() {}

    /**
     * Returns the visible text of HTML, and any other string as it is. Without {@code parasift-io}, inline tags are text.
     *
     * @throws IllegalArgumentException if the string has HTML blocks and {@code parasift-io} is absent
     */
    public static String text(String value) {
        Objects.requireNonNull(value, "text");
        boolean isParsed = HtmlCheck.isHtml(value) && (Installed.PARSER.isPresent() || HtmlCheck.hasBlocks(value));
        return isParsed ? parser().text(value) : value;
    }

    /**
     * Parses a string if it is a complete HTML document.
     *
     * @throws IllegalArgumentException if it is one and {@code parasift-io} is absent
     */
    public static Optional<WebPage> page(String value) {
        Objects.requireNonNull(value, "text");
        return HtmlCheck.isPage(value) ? Optional.of(parser().page(value)) : Optional.empty();
    }

    private static HtmlParser parser() {
        return Installed.PARSER.orElseThrow(() -> new IllegalArgumentException(
                "the text is HTML, which only ArticleIO.fromHtml can read; add the dependency org.parasift:parasift-io."
                        + " To treat the tags as words, pass ParagraphSplitter.split(id, text)."));
    }

    /** Defers the search until the first HTML. */
    private static final class Installed {
        static final Optional<HtmlParser> PARSER = ServiceLoader.load(
                        HtmlParser.class, HtmlParser.class.getClassLoader())
                .findFirst();
    }
}
