package org.parasift.cli.launch;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Prints the JVM options for a command line, one per line. The launcher puts the user's own options after them.
 *
 * <p>The launcher starts this class on the program's class path, with the program's arguments and standard input. The environment
 * variable {@code PARASIFT_USER_OPTIONS} holds all of the user's options, which must not apply to this JVM itself. These system
 * properties are optional:
 *
 * <ul>
 *   <li>{@code parasift.cache}: a constant of {@link ClassCache.Mode}.
 *   <li>{@code parasift.inputBytes}: the size of the input, if the arguments do not name it.
 *   <li>{@code parasift.spark}: the folder with Spark's settings, if the program is the Spark job.
 * </ul>
 *
 * <p>The shell, Windows and Python launchers all run this class first. The shell launcher remembers the answer for
 * command lines that name only small files.
 */
final class JvmOptions {
    private static final List<String> COMMON = List.of(
            // By default, Java warns on standard output, among the results.
            "-Xlog:all=off:stdout",
            "-Xlog:all=warning:stderr",
            "-XX:+DisplayVMOutputToStderr",
            // Some libraries use sun.misc.Unsafe, which Java warns about.
            "--sun-misc-unsafe-memory-access=allow");

    private JvmOptions() {}

    /** Prints the options, and starts to write the class cache if there is none. */
    public static void main(String[] args) {
        UserOptions user = new UserOptions(Objects.requireNonNullElse(System.getenv("PARASIFT_USER_OPTIONS"), ""));
        String sparkFolder = System.getProperty("parasift.spark");
        List<String> options = new ArrayList<>(COMMON);
        Tuning tuning =
                sparkFolder == null ? Tuning.of(List.of(args), Long.getLong("parasift.inputBytes")) : Tuning.SPARK;
        ClassCache cache;
        if (sparkFolder == null) {
            cache = ClassCache.ofProgram();
        } else {
            List<String> required = List.of(
                    "@" + new File(sparkFolder, "java.options"),
                    "-Dlog4j2.configurationFile=" + new File(sparkFolder, "log4j2.properties"));
            options.addAll(required);
            cache = ClassCache.ofSpark(required);
        }
        options.addAll(tuning.options(user));
        if (!user.choosesClassCache()) {
            List<String> loading =
                    cache.options(ClassCache.Mode.valueOf(System.getProperty("parasift.cache", "BY_JAR")));
            options.addAll(loading);
            options.addAll(loading.isEmpty() ? List.of() : tuning.cacheOptions());
        }
        System.out.println(String.join(System.lineSeparator(), options));
    }
}
