package org.parasift.classify.behaviour;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that a model cannot pass the behaviour tests by memorizing its written training texts. */
class HeldOutTablesTest {
    private static final Path ROOT = Path.of(System.getProperty("parasift.root", ".."));
    private static final Pattern IGNORED = Pattern.compile("\\{\\w+\\}|[^\\p{L}\\p{N}]");
    private static final Pattern LANGUAGE_AND_KIND = Pattern.compile("^\\S+ \\S+ ");
    private static final Pattern LANGUAGE = Pattern.compile("^[a-z]{2,3} ");
    private static final Pattern FIELD_SEPARATOR = Pattern.compile(" \\| ");
    private static final Pattern JSON_LINE_BOUNDARY = Pattern.compile("(?<!\\\\)\"|\\\\n");

    @Test
    void noTableLineIsATrainingLine() throws IOException {
        Set<String> training = trainingLines().stream()
                .map(HeldOutTablesTest::key)
                .filter(key -> !key.isEmpty())
                .collect(Collectors.toSet());

        assertThat(tableLines())
                .filteredOn(line -> training.contains(key(Sample.withoutPrefix(line))))
                .isEmpty();
    }

    private static List<String> trainingLines() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path file : files("train/labels/synthetic", ".*\\.txt")) {
            for (String line : Files.readAllLines(file)) {
                lines.add(line);
                lines.add(LANGUAGE.matcher(line).replaceFirst(""));
            }
        }
        for (Path file : files("train/labels/synthetic", ".*\\.jsonl")) {
            JSON_LINE_BOUNDARY.splitAsStream(Files.readString(file)).forEach(lines::add);
        }
        for (Path file : files("train/labels/languages", "written.*\\.txt")) {
            for (String line : Files.readAllLines(file)) {
                lines.add(LANGUAGE_AND_KIND.matcher(line).replaceFirst(""));
            }
        }
        for (Path file : files("train/src/main/resources", "layouts\\.txt")) {
            for (String line : Files.readAllLines(file)) {
                // The tables fill their slots with the same names.
                if (line.startsWith("countries ") || line.startsWith("days ")) {
                    continue;
                }
                // The first field names the list, and braces mark a pattern.
                FIELD_SEPARATOR
                        .splitAsStream(line)
                        .skip(1)
                        .filter(phrase -> !phrase.contains("{"))
                        .forEach(lines::add);
            }
        }
        return lines;
    }

    private static List<String> tableLines() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path file : files("classify/src/test/resources/spec/behaviour", ".*\\.txt")) {
            // The README's example uses the most common prompts, which any training set contains.
            if (!file.endsWith("readme.txt")) {
                Table.read(file.getFileName().toString().replace(".txt", ""))
                        .sections()
                        .values()
                        .forEach(lines::addAll);
            }
        }
        return lines;
    }

    private static List<Path> files(String folder, String namePattern) throws IOException {
        try (Stream<Path> all = Files.walk(ROOT.resolve(folder))) {
            List<Path> files = all.filter(file -> file.getFileName().toString().matches(namePattern))
                    .sorted()
                    .toList();
            assertThat(files).as("%s in %s", namePattern, folder).isNotEmpty();
            return files;
        }
    }

    /** Ignores case, punctuation, whitespace and slots. */
    private static String key(String line) {
        return IGNORED.matcher(line.toLowerCase(Locale.ROOT)).replaceAll("");
    }
}
