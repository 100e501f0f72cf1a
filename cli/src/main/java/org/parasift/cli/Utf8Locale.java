package org.parasift.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Restarts the program if the system locale is not UTF-8, as in many containers. Java cannot handle non-ASCII file names in such a
 * locale, and only a new JVM can use another.
 */
final class Utf8Locale {
    /** Set in the restarted JVM to prevent a further restart. */
    private static final String STARTED_AGAIN = "PARASIFT_UTF8_LOCALE";

    /** The NUL-terminated arguments of this JVM, as Linux provides them. */
    private static final Path COMMAND = Path.of("/proc/self/cmdline");

    private Utf8Locale() {}

    /** Restarts the program in a UTF-8 locale and returns its exit code, or empty if no restart is needed. */
    static OptionalInt run(String... args) throws IOException, InterruptedException {
        boolean good = System.getProperty("sun.jnu.encoding", "").equalsIgnoreCase("UTF-8")
                || Arrays.stream(args).noneMatch(Utf8Locale::mayNameOthers)
                || System.getenv(STARTED_AGAIN) != null
                || !Files.isReadable(COMMAND);
        if (good) {
            return OptionalInt.empty();
        }
        ProcessBuilder again = new ProcessBuilder("/bin/sh", "-c", "exec" + quote(Files.readAllBytes(COMMAND)));
        again.environment().putAll(Map.of("LC_ALL", "C.UTF-8", STARTED_AGAIN, "1"));
        Process program = again.inheritIO().start();
        Runtime.getRuntime().addShutdownHook(new Thread(program::destroy, "end of the program"));
        return OptionalInt.of(program.waitFor());
    }

    /** Returns whether an argument is non-ASCII, or a folder that may contain non-ASCII names. */
    private static boolean mayNameOthers(String arg) {
        return !StandardCharsets.US_ASCII.newEncoder().canEncode(arg)
                || (!arg.isEmpty() && Files.isDirectory(Path.of(arg)));
    }

    /** Converts NUL-terminated arguments to shell words, escaping every byte. */
    static String quote(byte[] args) {
        StringBuilder words = new StringBuilder();
        boolean begins = true;
        for (byte b : args) {
            words.append(begins ? " \"$(printf %b '" : "");
            words.append(b == 0 ? "')\"" : String.format(Locale.ROOT, "\\0%03o", b & 0xFF));
            begins = b == 0;
        }
        return words.toString();
    }
}
