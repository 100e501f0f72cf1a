package org.parasift.train.internal.html;

import com.github.mustachejava.DefaultMustacheFactory;
import com.github.mustachejava.MustacheException;
import com.github.mustachejava.reflect.MapObjectHandler;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.parasift.io.internal.stream.Resources;
import org.parasift.train.internal.text.Hashes;

/** Renders Mustache templates with {@link #escape}. Triple braces are reserved for markup that Parasift generates. */
public final class Html {
    /** Marks the place of the body in a page. An escaped title cannot contain it. */
    private static final String BODY = "<!-- body -->";

    private static final DefaultMustacheFactory TEMPLATES =
            new DefaultMustacheFactory(name -> new StringReader(resource(name))) {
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
    public static String page(String title, String template, Map<String, Object> view) {
        return page(title, render(template, view));
    }

    /** Wraps markup that is already escaped in a self-contained page. */
    public static String page(String title, String body) {
        return page(title, body, "", "");
    }

    /** Renders a template inside a self-contained page, with the style sheet of the same name. */
    public static String styledPage(String title, String template, Map<String, Object> view) {
        return page(title, render(template, view), resource(template + ".css"), "");
    }

    /** Renders a template inside a self-contained page, with the style sheet and the script of the same name. */
    public static String interactivePage(String title, String template, Map<String, Object> view) {
        StringWriter out = new StringWriter();
        try {
            writeInteractivePage(out, title, template, view);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString();
    }

    /** Writes an {@linkplain #interactivePage interactive page} without holding it in memory. */
    public static void writeInteractivePage(Writer out, String title, String template, Map<String, Object> view)
            throws IOException {
        String frame = page(title, BODY, resource(template + ".css"), resource(template + ".js"));
        int body = frame.indexOf(BODY);
        out.write(frame, 0, body);
        try {
            TEMPLATES.compile(template + ".mustache").execute(out, view);
        } catch (MustacheException | UncheckedIOException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof IOException failedWrite) {
                    throw failedWrite;
                }
            }
            throw e;
        }
        out.write(frame.substring(body + BODY.length()));
    }

    private static String page(String title, String body, String extraStyle, String script) {
        String style = "\n" + resource("plot.css") + resource("report.css") + extraStyle;
        Map<String, Object> view =
                new HashMap<>(Map.of("title", title, "style", style, "body", body, "script", script));
        view.putAll(Map.of("styleHash", sha256(style), "scriptHash", sha256(script)));
        return render("page", view);
    }

    static String resource(String name) {
        return Resources.text(Html.class, "/org/parasift/train/internal/report/" + name);
    }

    private static String render(String template, Map<String, Object> view) {
        StringWriter out = new StringWriter();
        TEMPLATES.compile(template + ".mustache").execute(out, view);
        return out.toString();
    }

    /** Returns the hash by which a Content-Security-Policy allows a style sheet or script. */
    private static String sha256(String source) {
        byte[] hash = Hashes.digest(source.getBytes(StandardCharsets.UTF_8));
        return "sha256-" + Base64.getEncoder().encodeToString(hash);
    }

    /** Escapes text for an element or a double-quoted attribute. Characters that HTML forbids become U+FFFD. */
    public static String escape(String text) {
        StringBuilder safe = new StringBuilder(text.length() + 16);
        text.codePoints().forEach(c -> {
            switch (c) {
                case '&' -> safe.append("&amp;");
                case '<' -> safe.append("&lt;");
                case '>' -> safe.append("&gt;");
                case '"' -> safe.append("&quot;");
                case '\'' -> safe.append("&#39;");
                case '\n', '\t' -> safe.appendCodePoint(c);
                default -> safe.appendCodePoint(allowed(c) ? c : '\uFFFD');
            }
        });
        return safe.toString();
    }

    /** Rejects control characters, bidirectional overrides and unpaired surrogates. */
    private static boolean allowed(int c) {
        boolean turns = (c >= '\u202A' && c <= '\u202E') || (c >= '\u2066' && c <= '\u2069');
        boolean unpaired = Character.getType(c) == Character.SURROGATE;
        return !turns && !unpaired && !Character.isISOControl(c) && c != '\uFFFE' && c != '\uFFFF';
    }

    /** Truncates a text without splitting a surrogate pair, and appends the number of characters omitted. */
    public static String cut(String text, int chars) {
        if (text.length() <= chars) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(chars - 1)) ? chars - 1 : chars;
        return text.substring(0, end) + String.format(Locale.ROOT, "… (%,d more characters)", text.length() - end);
    }
}
