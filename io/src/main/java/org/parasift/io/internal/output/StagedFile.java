package org.parasift.io.internal.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line in the lists of {@link StagedFiles}, such as {@code 7 512:9a3e01c4 410:77b0d2e5 world%2Ftalks.md;}.
 *
 * @param number the name of the file that holds the new content
 * @param before the checksum of the file to replace
 * @param after the checksum of the new content
 * @param name the path of the file to replace, relative to the folder
 */
public record StagedFile(int number, String before, String after, String name) {
    private static final Pattern LINE = Pattern.compile("(\\d{1,9}) (\\S+) (\\S+) ([\\w.*+%-]+);");

    /** Parses a line. Returns empty for one that an interruption has cut off. */
    static Optional<StagedFile> parse(String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String name = URLDecoder.decode(parts.group(4), UTF_8);
        return Optional.of(new StagedFile(Integer.parseInt(parts.group(1)), parts.group(2), parts.group(3), name));
    }

    /** Formats the line, starting with a line break in case the previous one was cut off. */
    String line() {
        return "\n" + number + " " + before + " " + after + " " + URLEncoder.encode(name, UTF_8) + ";";
    }

    /** Returns whether the new content differs. Otherwise it is not stored, and the file is left alone. */
    boolean isChange() {
        return !before.equals(after);
    }
}
