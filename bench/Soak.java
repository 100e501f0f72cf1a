import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks that speed and memory stay constant over hours. Feeds the program an endless stream of distinct articles
 * under a fixed heap and prints one line per minute. Speed is measured in CPU time, so other load hardly matters. Run
 * {@code java bench/Soak.java MINUTES} from the project folder.
 */
final class Soak {
    private static final String HEAP = "256m";
    private static final Pattern AFTER_GC = Pattern.compile("->(\\d+)M\\(");

    private Soak() {}

    public static void main(String[] args) throws Exception {
        int minutes = args.length == 0 ? 60 : Integer.parseInt(args[0]);
        Path log = Files.createTempFile("soak", ".gc");
        Path messages = Files.createTempFile("soak", ".messages");
        ProcessBuilder builder = new ProcessBuilder("./parasift", "classify", "-", "--from", "jsonl", "--threads", "1")
                .redirectError(messages.toFile());
        builder.environment().put("PARASIFT_JAVA_OPTS", "-Xms" + HEAP + " -Xmx" + HEAP + " -Xlog:gc:file=" + log);
        Process program = builder.start();
        AtomicLong written = new AtomicLong();
        Thread reader = new Thread(() -> drain(program.getInputStream(), written), "reader");
        reader.start();
        Thread writer = new Thread(() -> feed(program), "writer");
        writer.setDaemon(true);
        writer.start();
        System.out.printf("%6s %22s %15s%n", "minute", "MB per CPU second", "MB after a GC");
        int collections = 0;
        long before = 0;
        Duration usedBefore = Duration.ZERO;
        for (int minute = 1; minute <= minutes && program.isAlive(); minute++) {
            Thread.sleep(60_000);
            long now = written.get();
            Duration used = program.info().totalCpuDuration().orElse(usedBefore);
            double seconds = used.minus(usedBefore).toMillis() / 1000.0;
            List<String> all = Files.readAllLines(log);
            int least = leastAfterGc(all.subList(collections, all.size()));
            collections = all.size();
            System.out.printf(Locale.ROOT, "%6d %22.2f %15d%n", minute, (now - before) / 1e6 / seconds, least);
            before = now;
            usedBefore = used;
        }
        program.destroy();
        reader.join();
        Files.readAllLines(messages).stream().reduce((one, next) -> next).ifPresent(System.out::println);
        Files.delete(messages);
        Files.delete(log);
    }

    /** The minimum memory in use after a garbage collection. */
    private static int leastAfterGc(List<String> collections) {
        int least = Integer.MAX_VALUE;
        for (String line : collections) {
            Matcher after = AFTER_GC.matcher(line);
            least = after.find() ? Math.min(least, Integer.parseInt(after.group(1))) : least;
        }
        return least;
    }

    private static void drain(InputStream in, AtomicLong written) {
        byte[] buffer = new byte[1 << 16];
        try (in) {
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                written.addAndGet(read);
            }
        } catch (IOException e) {
            // The program has ended.
        }
    }

    /** Writes random lines of the seeds, each with a new word. */
    private static void feed(Process program) {
        SplittableRandom random = new SplittableRandom(1);
        try (Writer out = new BufferedWriter(
                new OutputStreamWriter(program.getOutputStream(), StandardCharsets.UTF_8), 1 << 16)) {
            List<String> lines = new ArrayList<>();
            try (var seeds = Files.newDirectoryStream(Path.of("seeds"), "*.txt")) {
                for (Path seed : seeds) {
                    Files.readAllLines(seed).stream()
                            .filter(line -> !line.isBlank())
                            .map(line -> line.replace("\\", "\\\\")
                                    .replace("\"", "\\\"")
                                    .replace("\t", " "))
                            .forEach(lines::add);
                }
            }
            for (long id = 0; program.isAlive(); id++) {
                out.write("{\"id\":\"" + id + "\",\"text\":\"");
                for (int line = random.nextInt(random.nextInt(10) == 0 ? 400 : 40); line >= 0; line--) {
                    String word = Long.toString(random.nextLong() & Long.MAX_VALUE, 36);
                    out.write(word + " " + lines.get(random.nextInt(lines.size())) + "\\n");
                }
                out.write("\"}\n");
            }
        } catch (IOException e) {
            // The program has ended.
        }
    }
}
