package org.parasift.io.internal.stream;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Quoting;

/**
 * Resolves charset names as browsers do, following the <a
 * href="https://encoding.spec.whatwg.org/#names-and-labels">Encoding Standard</a>. For example, {@code iso-8859-1}
 * means windows-1252, and {@code gb2312} means GB 18030.
 */
public final class Charsets {
    /** The most common charset of Western text that is not UTF-8. */
    public static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

    /** The charsets of the standard that no module of the JDK has. */
    private static final Set<String> NOT_IN_JDK = Set.of("ISO-8859-10", "ISO-8859-14");

    /** Java's name for each label, whether or not this runtime has the charset. */
    private static final Map<String, String> NAMES = load();

    private static final Map<Charset, Charset> WITH_CONTROLS = new ConcurrentHashMap<>();

    private Charsets() {}

    /** Returns the charset with this name in any case, or empty if it is unknown or unavailable. */
    public static Optional<Charset> ofLabel(String label) {
        return name(label).filter(Charset::isSupported).map(Charset::forName);
    }

    /** Returns the problem if browsers know a charset that this runtime lacks, and otherwise empty. */
    public static Optional<Problem> whyUnavailable(String label) {
        String charset = "the charset " + Quoting.quote(label.strip());
        return name(label)
                .filter(name -> !Charset.isSupported(name))
                .map(name -> NOT_IN_JDK.contains(name)
                        ? Problem.of(charset + ", which Java does not support", "another")
                                .withRemedy("convert the text to UTF-8")
                        : Problem.of(
                                charset + ", which this Java runtime lacks",
                                "one with the module jdk.charsets, such as a full JDK"));
    }

    /**
     * Like {@link #ofLabel}, for the charset declared in a {@code meta} element. UTF-16 means UTF-8 there, because the
     * element was readable as ASCII.
     */
    public static Optional<Charset> ofMeta(String label) {
        return label.strip().equalsIgnoreCase("x-user-defined")
                ? Optional.of(WINDOWS_1252)
                : ofLabel(label).map(set -> set.name().startsWith("UTF-16") ? StandardCharsets.UTF_8 : set);
    }

    /**
     * Returns a charset of the same name that reads and writes the unassigned bytes from 0x80 to 0x9F as control
     * characters, as browsers do. Only the single-byte charsets of Windows change.
     */
    public static Charset withControls(Charset charset) {
        boolean ofWindows =
                charset.name().startsWith("windows-125") || charset.name().equals("x-windows-874");
        return ofWindows ? WITH_CONTROLS.computeIfAbsent(charset, WindowsCharset::new) : charset;
    }

    private static Optional<String> name(String label) {
        return Optional.ofNullable(NAMES.get(label.strip().toLowerCase(Locale.ROOT)));
    }

    /** Each line of the table: Java's name, then labels. */
    private static Map<String, String> load() {
        Map<String, String> byLabel = new HashMap<>();
        Resources.text(Charsets.class, "charsets.txt").lines().forEach(line -> {
            String[] names = line.split(" ", -1);
            for (int i = 1; i < names.length; i++) {
                byLabel.put(names[i], names[0]);
            }
        });
        return Collections.unmodifiableMap(byLabel);
    }
}
