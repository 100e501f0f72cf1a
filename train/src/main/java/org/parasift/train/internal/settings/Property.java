package org.parasift.train.internal.settings;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.train.corpus.InputException;

/** An entry of a properties file, with the 1-based line on which it starts. */
public record Property(int line, String key, String value) {
    /** Parses a file in order. Each entry goes to {@link Properties} separately, because that class reports no lines. */
    public static List<Property> parse(String file, String text) {
        List<String> lines = text.replaceFirst("^\uFEFF", "").lines().toList();
        List<Property> entries = new ArrayList<>();
        int start = 0;
        while (start < lines.size()) {
            int end = endOfEntry(lines, start);
            int line = start + 1;
            Properties entry = load(file, line, String.join("\n", lines.subList(start, end)));
            for (String key : entry.stringPropertyNames()) {
                entries.add(new Property(line, key, entry.getProperty(key).strip()));
            }
            start = end;
        }
        return entries;
    }

    /** Returns the exclusive end of the entry or comment that begins at a line. */
    private static int endOfEntry(List<String> lines, int start) {
        String first = lines.get(start).stripLeading();
        int end = start + 1;
        if (first.startsWith("#") || first.startsWith("!")) {
            return end;
        }
        while (end < lines.size() && continues(lines.get(end - 1))) {
            end++;
        }
        return end;
    }

    /** Returns whether a line ends in a backslash that is not itself escaped. */
    private static boolean continues(String line) {
        return line.replace("\\\\", "").endsWith("\\");
    }

    private static Properties load(String file, int line, String entry) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(entry));
        } catch (IllegalArgumentException e) {
            throw new InputException(file, line, Quoting.quote(entry), "four hexadecimal digits after \\u", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties;
    }
}
