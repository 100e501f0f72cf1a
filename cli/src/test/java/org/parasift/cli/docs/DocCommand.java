package org.parasift.cli.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A command in README or {@code docs/}.
 *
 * @param shown what it prints by that page: nothing if that is not shown
 */
record DocCommand(Path page, int line, String text, List<String> shown) {
    /** Words in capitals stand for what the reader has; {@code DIR} is a folder of that name. */
    private static final Map<String, String> PLACEHOLDERS = Map.of("MODEL", "articles.psm", "COMMAND", "clean");

    private static final String PROGRAM = "(?:[A-Z_]+=\\S+ )*(?:\\./)?(?:parasift|mvnw|git|spark-submit)";
    private static final String OTHERS = "java [^`]*\\.(?:java|jar)[^`]*|for \\w+ in [^`]*; do [^`]*|\\S+\\.sh [^`]*";
    private static final Pattern LINE =
            Pattern.compile("(\\$ )?((?:source <\\(|echo '[^']*' \\| )?" + PROGRAM + " [\\w-].*|" + OTHERS + ")");

    /** In running text a program with a verb and nothing else names the verb, and so does the text of a link. */
    private static final Pattern WITHIN_TEXT =
            Pattern.compile("`(" + PROGRAM + " (?:-|[^`\\s]+ )[^`]*|\\./mvnw \\w+|" + OTHERS + ")`(?!])");

    /** A decimal number, or a reason in an explanation with its contribution. */
    static final Pattern FIGURE = Pattern.compile("(?:[+-]\\d+\\.\\d+  .*]|\\d+\\.\\d+)");

    static Stream<DocCommand> all() throws IOException {
        List<DocCommand> commands = new ArrayList<>();
        for (Path page : DocsTest.pages().toList()) {
            List<String> shown = null;
            boolean fenced = false;
            int number = 0;
            for (String line : Files.readAllLines(page)) {
                number++;
                boolean fence = line.startsWith("```");
                boolean code = !fence && (fenced || line.startsWith("    "));
                fenced ^= fence;
                String text = code && !fenced ? line.substring(4) : line;
                Matcher command = LINE.matcher(text);
                if (!code) {
                    shown = line.isEmpty() ? shown : null;
                    Matcher within = WITHIN_TEXT.matcher(line);
                    while (within.find()) {
                        commands.add(new DocCommand(page, number, filled(within.group(1)), List.of()));
                    }
                } else if (command.matches()) {
                    List<String> output = new ArrayList<>();
                    shown = command.group(1) == null ? null : output;
                    commands.add(new DocCommand(page, number, filled(command.group(2)), output));
                }
                if (shown != null && !command.matches()) {
                    shown.add(text);
                }
            }
        }
        return commands.stream();
    }

    private static String filled(String command) {
        String text = command;
        for (Map.Entry<String, String> word : PLACEHOLDERS.entrySet()) {
            text = text.replaceAll("\\b" + word.getKey() + "\\b", word.getValue());
        }
        return text;
    }

    /** Whether it builds, measures, or needs Apache Spark, a sentence encoder or the data of the built-in model. */
    boolean isSlow() {
        return text.matches(
                "(\\./mvnw|git|java|for|spark-submit|\\S+\\.sh) .*|.*(parasift (bench|spark) |\\bDIR\\b|-encoder\\b).*");
    }

    /** Whether the output shown has figures that change with the built-in model. */
    boolean showsBuiltInFigures() {
        return !text.contains(".psm") && shown.stream().anyMatch(FIGURE.asPredicate());
    }

    /** A shell for a command, in a folder that {@link DocFiles} has filled. */
    static ProcessBuilder shell(String command, Path folder) {
        ProcessBuilder builder =
                new ProcessBuilder("/bin/bash", "-e", "-o", "pipefail", "-c", command).directory(folder.toFile());
        builder.environment().merge("PATH", folder.resolve("bin").toString(), (path, bin) -> bin + ":" + path);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }

    @Override
    public String toString() {
        return page.getFileName() + ":" + line + ": " + text;
    }
}
