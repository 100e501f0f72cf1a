package org.parasift.cli.common;

import java.io.Console;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Finds the outputs that are terminals if no launcher has described them, as with {@code java -jar}. */
final class Terminals {
    private static final int FILE_TYPE = 0170000;
    private static final int CHARACTER_DEVICE = 0020000;

    private Terminals() {}

    /** Returns those of the descriptors {@code 1} and {@code 2} that are terminals. */
    static String descriptors() {
        if (FileSystems.getDefault().supportedFileAttributeViews().contains("unix")) {
            return (isDevice("/dev/fd/1") ? "1" : "") + (isDevice("/dev/fd/2") ? "2" : "");
        }
        return hasConsole() ? "12" : "";
    }

    /** Unlike {@link System#console}, this also works if the input is a pipe. */
    private static boolean isDevice(String descriptor) {
        try {
            Map<String, Object> file = Files.readAttributes(Path.of(descriptor), "unix:mode,rdev");
            return file.get("mode") instanceof Integer mode
                    && (mode & FILE_TYPE) == CHARACTER_DEVICE
                    && !Files.getAttribute(Path.of("/dev/null"), "unix:rdev").equals(file.get("rdev"));
        } catch (IOException e) {
            return false; // the descriptor is closed
        }
    }

    @SuppressWarnings("SystemConsoleNull") // Java 25 has no console if the streams are redirected
    private static boolean hasConsole() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }
}
