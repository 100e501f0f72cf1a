package org.parasift.cli.label;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The command {@code label} in a JVM of its own, whose messages seem to go to a terminal. */
final class LabelProcess implements AutoCloseable {
    private final Process process;
    private final BufferedReader messages;

    /** The printed address, with its token. */
    final String link;

    private LabelProcess(Process process) throws IOException {
        this.process = process;
        this.messages = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        this.link = awaitLine("page ").substring("page".length()).strip();
    }

    /** Starts the command in a folder, without a desktop. */
    static LabelProcess start(Path folder, String... arguments) throws IOException {
        return start(folder, Map.of(), arguments);
    }

    /** Starts the command in a folder. It has a desktop only if the variables describe one. */
    static LabelProcess start(Path folder, Map<String, String> variables, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dparasift.terminal=2",
                "-cp",
                System.getProperty("java.class.path"),
                "org.parasift.cli.Main",
                "label"));
        words.addAll(List.of(arguments));
        if (variables.isEmpty()) {
            words.add("--no-browser");
        }
        ProcessBuilder builder =
                new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().putAll(variables);
        return new LabelProcess(builder.start());
    }

    /** Returns the next message that contains a text. */
    String awaitLine(String text) throws IOException {
        List<String> others = new ArrayList<>();
        for (String line = messages.readLine(); line != null; line = messages.readLine()) {
            if (line.contains(text)) {
                return line;
            }
            others.add(line);
        }
        throw new AssertionError("no message has '" + text + "': " + others);
    }

    /** Sends the signal to terminate, which a JVM handles like Ctrl-C. */
    void terminate() {
        process.toHandle().destroy();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
