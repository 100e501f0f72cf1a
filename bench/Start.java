import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.tools.ToolProvider;

/**
 * Measures start-up time as the median of nine interleaved runs of {@code --version}, of classifying one article and
 * of an empty Java program. On Linux, run {@code java bench/Start.java} from the project folder. Pass the launchers
 * of other versions to compare them.
 */
final class Start {
    private static final int ROUNDS = 9;

    private Start() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("start");
        Path source = Files.writeString(
                folder.resolve("Nothing.java"), "class Nothing { public static void main(String[] args) {} }");
        ToolProvider.getSystemJavaCompiler().run(null, null, null, source.toString());

        Map<String, List<String>> commands = new LinkedHashMap<>();
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        commands.put("an empty Java program", List.of(java, "-cp", folder.toString(), "Nothing"));
        List<String> launchers = new ArrayList<>(List.of("./parasift"));
        launchers.addAll(List.of(args));
        for (List<String> words :
                List.of(List.of("--version"), List.of("classify", "seeds/001_2224c2a5299d7cdb.txt"))) {
            for (String launcher : launchers) {
                List<String> command = new ArrayList<>(List.of(launcher));
                command.addAll(words);
                commands.put(String.join(" ", command), command);
            }
        }

        for (List<String> command : commands.values()) {
            run(command); // builds the program if necessary
        }
        Thread.sleep(20_000); // the first start of a build stores its classes in the background
        Map<String, double[][]> times = new LinkedHashMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (Map.Entry<String, List<String>> command : commands.entrySet()) {
                double[][] all = times.computeIfAbsent(command.getKey(), name -> new double[2][ROUNDS]);
                double cpu = childrenSeconds();
                long began = System.nanoTime();
                run(command.getValue());
                all[0][round] = (System.nanoTime() - began) / 1e9;
                all[1][round] = childrenSeconds() - cpu;
            }
        }
        System.out.printf("| | seconds | CPU, seconds |%n|---|---|---|%n");
        times.forEach((name, all) ->
                System.out.printf(Locale.ROOT, "| `%s` | %.2f | %.2f |%n", name, median(all[0]), median(all[1])));
    }

    private static void run(List<String> command) throws IOException, InterruptedException {
        int code = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start()
                .waitFor();
        if (code != 0) {
            throw new IOException(String.join(" ", command) + " exited with code " + code);
        }
    }

    /** Returns the CPU time of all child processes that have ended. */
    private static double childrenSeconds() throws IOException {
        String[] fields = Files.readString(Path.of("/proc/self/stat"))
                .replaceFirst(".*\\) ", "")
                .split(" ");
        return (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) / 100.0;
    }

    private static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }
}
