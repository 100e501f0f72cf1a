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
 *   <li>{@code parasift.option}: a further JVM option that the launcher would like.
 *   <li>{@code parasift.spark}: the folder with Spark's settings, if the program is the Spark job.
 * </ul>
 *
 * <p>The shell, Windows and Python launchers all run this class first. The shell launcher remembers the answer for
 * command lines that name only small files.
 */
final class JvmOptions {
    static final List<String> COMMON = List.of(
            // By default, Java warns on standard output, among the results.
            "-Xlog:all=off:stdout",
            "-Xlog:all=warning:stderr",
            "-XX:+DisplayVMOutputToStderr",
            // Some libraries use sun.misc.Unsafe, which Java warns about.
            "--sun-misc-unsafe-memory-access=allow");

    /** Java copies the objects of a class cache, 3 MB, into the old generation, and does not start if they do not fit. */
    static final long ROOM_FOR_CACHE = 8 << 20;

    private JvmOptions() {}

    /** Prints the options, and starts to write the class cache if there is none. */
    public static void main(String[] args) {
        UserOptions user = new UserOptions(
                Objects.requireNonNullElse(System.getenv("PARASIFT_USER_OPTIONS"), ""),
                Runtime.getRuntime().maxMemory());
        String sparkFolder = System.getProperty("parasift.spark");
        List<String> options = new ArrayList<>();
        if (sparkFolder == null) {
            Tuning tuning = Tuning.of(List.of(args), Long.getLong("parasift.inputBytes"));
            options.addAll(optional(tuning, ClassCache.ofProgram(), user));
        } else {
            List<String> required = List.of(
                    "@" + new File(sparkFolder, "java.options"),
                    "-Dlog4j2.configurationFile=" + new File(sparkFolder, "log4j2.properties"));
            options.addAll(required);
            options.addAll(optional(Tuning.SPARK, ClassCache.ofSpark(required), user));
        }
        System.out.println(String.join(System.lineSeparator(), options));
    }

    /** Returns the options without which the program would still run. */
    private static List<String> optional(Tuning tuning, ClassCache cache, UserOptions user) {
        List<String> options = new ArrayList<>(COMMON);
        String launcherOption = System.getProperty("parasift.option");
        if (launcherOption != null && !user.sets(launcherOption)) {
            options.add(launcherOption);
        }
        options.addAll(tuning.options(user));
        if (!user.choosesClassCache() && user.oldGenerationBytes() >= ROOM_FOR_CACHE) {
            List<String> loading =
                    cache.options(ClassCache.Mode.valueOf(System.getProperty("parasift.cache", "BY_JAR")));
            options.addAll(loading);
            options.addAll(loading.isEmpty() ? List.of() : tuning.cacheOptions());
        }
        return isTestedJava() ? options : OptionTrial.accepted(options);
    }

    /** The options are known to work on this Java, so it is spared the time of a trial. */
    static boolean isTestedJava() {
        return "25".equals(System.getProperty("java.specification.version"))
                && System.getProperty("java.vm.name", "").endsWith("64-Bit Server VM");
    }
}
