package org.parasift.train.report;

import com.github.mustachejava.DefaultMustacheFactory;
import com.github.mustachejava.reflect.MapObjectHandler;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.parasift.train.corpus.Hashes;
import org.parasift.train.io.Resources;

/** Renders Mustache templates with {@link #escape}. Triple braces are reserved for markup that this package generates. */
final class Html {
    private static final DefaultMustacheFactory TEMPLATES =
            new DefaultMustacheFactory(name -> new StringReader(Resources.text(Html.class, name))) {
                @Override
                public void encode(String value, Writer writer) {
                    try {
                        writer.write(escape(value));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            };

    static {
        TEMPLATES.setObjectHandler(new MapObjectHandler());
    }

    private Html() {}

    /** Renders a template inside a self-contained page. */
    static String page(String title, String template, View view) {
        String style = "\n" + Resources.text(Html.class, "report.css");
        return render(
                "page",
                View.of("title", title)
                        .and("style", style)
                        .and("styleHash", sha256(style))
                        .and("body", render(template, view)));
    }

    private static String render(String template, View view) {
        StringWriter out = new StringWriter();
        TEMPLATES.compile(template + ".mustache").execute(out, view);
        return out.toString();
    }

    /** What a Content-Security-Policy calls a style sheet that it allows, and no other. */
    static String sha256(String sheet) {
        byte[] hash = Hashes.digest(sheet.getBytes(StandardCharsets.UTF_8));
        return "sha256-" + Base64.getEncoder().encodeToString(hash);
    }

    /** Text for an element or an attribute in double quotes; characters that HTML forbids become U+FFFD. */
    static String escape(String text) {
        StringBuilder safe = new StringBuilder(text.length() + 16);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '&' -> safe.append("&amp;");
                case '<' -> safe.append("&lt;");
                case '>' -> safe.append("&gt;");
                case '"' -> safe.append("&quot;");
                case '\'' -> safe.append("&#39;");
                case '\n', '\t' -> safe.append(c);
                default -> safe.append(allowed(text, i) ? c : '\uFFFD');
            }
        }
        return safe.toString();
    }

    /** Neither a control character, nor one that turns the direction of its surroundings, nor half a pair. */
    private static boolean allowed(String text, int i) {
        char c = text.charAt(i);
        if (Character.isHighSurrogate(c)) {
            return i + 1 < text.length() && Character.isLowSurrogate(text.charAt(i + 1));
        }
        if (Character.isLowSurrogate(c)) {
            return i > 0 && Character.isHighSurrogate(text.charAt(i - 1));
        }
        boolean turns = (c >= '\u202A' && c <= '\u202E') || (c >= '\u2066' && c <= '\u2069');
        return !turns && !Character.isISOControl(c) && c != '\uFFFE' && c != '\uFFFF';
    }

    /** A text of at most so many chars; no pair is cut in two. */
    static String cut(String text, int chars) {
        if (text.length() <= chars) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(chars - 1)) ? chars - 1 : chars;
        return text.substring(0, end) + "… (" + Figures.count(text.length() - end) + " more characters)";
    }
}
