import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/**
 * Checks that time grows linearly with article length, by measuring the built-in model's CPU time on articles of 5 kB
 * to 5 MB. Run {@code java -cp cli/target/parasift.jar bench/Growth.java} from the project folder.
 */
final class Growth {
    private static final int USUAL = 5_000;

    private Growth() {}

    public static void main(String[] args) {
        Map<String, IntFunction<String>> kinds = new LinkedHashMap<>();
        kinds.put("distinct lines", i -> "The talks of day " + i + " went on in Geneva, officials said on Tuesday.\n");
        kinds.put("one endless line", i -> "On day " + i + " the talks went on in Geneva. ");
        kinds.put("one word per line", i -> "word" + i + "\n");
        kinds.put("all lines equal", i -> "The talks went on in Geneva, officials said on Tuesday.\n");
        kinds.put(
                "all lines equal except one word",
                i -> "The talks went on in Geneva, said official" + i + " on Tuesday.\n");
        ParagraphClassifier classifier = ParagraphClassifier.builtIn();
        System.out.printf("%-32s%12s%12s%12s%12s  kB per CPU second%n", "", "5 kB", "50 kB", "500 kB", "5 MB");
        kinds.forEach((kind, line) -> {
            time(classifier, line, 100); // JIT warm-up
            System.out.printf("%-32s", kind);
            for (int times = 1; times <= 1_000; times *= 10) {
                System.out.printf(Locale.ROOT, "%,12.0f", USUAL * times / 1e3 / time(classifier, line, times));
            }
            System.out.println();
        });
    }

    /** Returns the seconds per article. Small articles are classified repeatedly. */
    private static double time(ParagraphClassifier classifier, IntFunction<String> line, int times) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; text.length() < USUAL * times; i++) {
            text.append(line.apply(i));
        }
        Article article = ParagraphSplitter.split("a", text.toString());
        int rounds = Math.max(1, 500 / times);
        long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        for (int round = 0; round < rounds; round++) {
            classifier.classify(article);
        }
        return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before) / 1e9 / rounds;
    }
}
