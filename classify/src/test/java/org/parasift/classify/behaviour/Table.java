package org.parasift.classify.behaviour;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Holds a file of {@code spec/behaviour}: lines in sections that start with {@code [name]}. Blank lines and comments,
 * which start with one {@code #} and a space, are skipped. See {@link Sample} for the prefixes of a line.
 */
record Table(Map<String, List<String>> sections) {
    static Table read(String name) {
        String file = "/spec/behaviour/" + name + ".txt";
        try (InputStream in = Objects.requireNonNull(Table.class.getResourceAsStream(file), file)) {
            Map<String, List<String>> sections = new LinkedHashMap<>();
            List<String> section = new ArrayList<>();
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                if (line.startsWith("[") && line.endsWith("]")) {
                    section = sections.computeIfAbsent(line.substring(1, line.length() - 1), key -> new ArrayList<>());
                } else if (!line.isBlank() && !line.startsWith("# ")) {
                    section.add(line);
                }
            }
            return new Table(sections);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> section(String name) {
        return Objects.requireNonNull(sections.get(name), name);
    }

    /** Returns one sample per section. */
    List<Sample> samples() {
        return samples("");
    }

    /** Returns one sample per section whose name has the prefix. */
    List<Sample> samples(String prefix) {
        return sections.keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .map(this::sample)
                .toList();
    }

    Sample sample(String name) {
        return new Sample(name, section(name));
    }
}
