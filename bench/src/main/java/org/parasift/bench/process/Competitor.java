package org.parasift.bench.process;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.parasift.bench.text.LabelledText;

/**
 * A text classifier run as an external program. All use unigrams and bigrams unless their label says otherwise.
 *
 * @param name a stable identifier
 * @param label the display name for prediction
 * @param trainLabel the display name for training
 * @param trains whether it trains its own model rather than reusing that of an earlier system
 * @param modelFile the name of the model file
 */
public record Competitor(
        String name,
        String label,
        String trainLabel,
        boolean ours,
        boolean trains,
        String modelFile,
        Function<Inputs, List<String>> train,
        Function<Inputs, List<String>> predict) {
    /** The prefix of fastText's labels. */
    public static final String LABEL_PREFIX = "__label__";

    /** The number of training threads: all cores, as for Parasift. */
    private static final String CORES = Integer.toString(Runtime.getRuntime().availableProcessors());

    private static final List<String> FASTTEXT_SETTINGS = List.of("-wordNgrams", "2", "-epoch", "5", "-thread", CORES);

    /**
     * The settings with the fastest prediction. By default fastText allocates 2 million buckets of 100 dimensions;
     * these smaller ones suffice for a few thousand texts.
     */
    private static final List<String> FASTTEXT_SMALL = List.of("-bucket", "200000", "-dim", "10");

    /** Disables bigrams, which gives Tribuo's fastest prediction. Its model file does not store this setting. */
    private static final String TRIBUO_WORDS = "--words-alone";

    /**
     * The inputs of all systems: a model folder, the training rows as CSV and in fastText's format, and the texts to
     * classify, one per line.
     */
    public record Inputs(Path folder, Path csv, Path fastText, Path texts) {
        /** Writes the training rows to a folder in both formats. Each text must be a single line. */
        public static Inputs write(Path folder, List<LabelledText> rows) throws IOException {
            Inputs inputs = new Inputs(
                    folder, folder.resolve("train.csv"), folder.resolve("train.txt"), folder.resolve("texts.txt"));
            try (BufferedWriter csv = Files.newBufferedWriter(inputs.csv);
                    BufferedWriter lines = Files.newBufferedWriter(inputs.fastText)) {
                csv.write("label,text\n");
                for (LabelledText row : rows) {
                    csv.write(quoted(row.label()) + "," + quoted(row.text()) + "\n");
                    lines.write(LABEL_PREFIX + row.label() + " " + row.text() + "\n");
                }
            }
            return inputs;
        }

        private static String quoted(String field) {
            return "\"" + field.replace("\"", "\"\"") + "\"";
        }

        private String file(String name) {
            return folder.resolve(name).toString();
        }
    }

    /** Returns the trained model's file. */
    public Path model(Inputs inputs) {
        return inputs.folder().resolve(modelFile);
    }

    /** Returns another Parasift command that runs on the trained model and its training rows. */
    List<String> onTrainingRows(String verb, Inputs inputs) {
        String launcher = train.apply(inputs).getFirst();
        return List.of(
                launcher, verb, inputs.csv().toString(), "-m", model(inputs).toString());
    }

    /** Removes whitespace from a label, so that every system can print it. */
    public static String oneWord(String label) {
        return label.replaceAll("[\\s\\p{Cntrl}\\p{Z}]+", "-");
    }

    /** Counts the printed labels that equal the expected ones. */
    public int right(Path printed, List<String> expected) throws IOException {
        List<String> given = Files.readAllLines(printed);
        if (given.size() != expected.size()) {
            throw new IOException(name + " returned " + given.size() + " labels for " + expected.size() + " texts");
        }
        int right = 0;
        for (int i = 0; i < given.size(); i++) {
            right += oneWord(given.get(i)).replaceFirst("^" + LABEL_PREFIX, "").equals(expected.get(i)) ? 1 : 0;
        }
        return right;
    }

    /**
     * Runs {@code parasift train} and {@code predict} through the launcher, including JVM start-up.
     *
     * @param trainer a trainer for the recipe {@code texts}, or empty for the default options
     */
    public static Competitor parasift(Path launcher, Optional<String> trainer, int threads) {
        List<String> method = trainer.map(name -> List.of("--recipe", "texts", "--trainer", name, "--most-probable"))
                .orElse(List.of());

        String program = launcher.toString();
        String model = "parasift.psm";
        return new Competitor(
                threads == 1 ? "parasift" : "parasift" + threads,
                threads == 1 ? "parasift predict" : "parasift predict --threads " + threads,
                "parasift train, including cross-validation",
                true,
                threads == 1,
                model,
                in -> command(List.of(program, "train", in.csv.toString(), "-o", in.file(model)), method),
                in -> command(
                        List.of(program, "predict", "-m", in.file(model), "--from", "lines", "--to", "labels"),
                        List.of("--threads", String.valueOf(threads), in.texts.toString())));
    }

    /**
     * Runs {@code fasttext supervised} and {@code predict}. For reproducibility, it uses one thread unless the settings
     * ask for more.
     */
    public static Competitor fastText(List<String> settings) {
        return fastText("fasttext", "", settings);
    }

    /** Runs fastText with custom settings, such as {@code -lr 1 -epoch 25}. */
    static Competitor ownFastText(String settings) {
        String name = "fasttext-own";
        List<String> all = command(List.of("-thread", CORES), List.of(settings.split(" +")));
        return fastText(name, ", " + settings, " " + settings, ".bin", in -> supervised(in, name, all));
    }

    private static Competitor fastText(String name, String variant, List<String> settings) {
        return fastText(name, variant, ", 5 epochs" + variant, ".bin", in -> supervised(in, name, settings));
    }

    /** Runs fastText with the default model, quantized as its manual recommends for limited memory. */
    private static Competitor quantizedFastText() {
        String name = "fasttext-quantized";
        return fastText(name, ", quantized", ", 5 epochs, quantized", ".ftz", in -> {
            // Quantization retrains on the pruned vocabulary, so it needs the training rows too.
            String both = "in=$1 out=$2; shift 2; \"$@\" && exec fasttext quantize -input \"$in\" -output \"$out\""
                    + " -qnorm -retrain -epoch 1 -cutoff 100000 -verbose 0 -thread " + CORES;
            return command(
                    List.of("sh", "-c", both, "sh", in.fastText().toString(), in.file(name)),
                    supervised(in, name, FASTTEXT_SETTINGS));
        });
    }

    private static Competitor fastText(
            String name, String variant, String trainVariant, String suffix, Function<Inputs, List<String>> train) {
        String model = name + suffix;
        Function<Inputs, List<String>> predict =
                in -> List.of("fasttext", "predict", in.file(model), in.texts.toString());
        String label = "fasttext predict" + variant;
        return new Competitor(name, label, "fasttext supervised" + trainVariant, false, true, model, train, predict);
    }

    private static List<String> supervised(Inputs in, String output, List<String> settings) {
        List<String> files = List.of("-input", in.fastText().toString(), "-output", in.file(output));
        return command(command(List.of("fasttext", "supervised", "-thread", "1", "-verbose", "0"), files), settings);
    }

    /**
     * Runs Tribuo's text pipeline through {@code parasift bench tribuo-…}, with the trainer {@code logistic} or {@code
     * liblinear} and Tribuo's defaults.
     */
    public static Competitor tribuo(Path jar, String trainer) {
        return tribuo(jar, List.of("--trainer", trainer));
    }

    /** Runs Tribuo with custom options of {@code tribuo-train}. */
    public static Competitor tribuo(Path jar, List<String> settings) {
        return tribuo(jar, "tribuo", "", settings);
    }

    private static Competitor tribuo(Path jar, String name, String variant, List<String> settings) {
        String model = name + ".model";
        return new Competitor(
                name,
                "Tribuo text pipeline" + variant,
                "Tribuo text pipeline, " + String.join(" ", settings),
                false,
                true,
                model,
                in -> command(Programs.ofJar(jar, "tribuo-train", in.csv.toString(), in.file(model)), settings),
                in -> command(
                        Programs.ofJar(jar, "tribuo-predict", in.file(model), in.texts.toString()),
                        settings.stream().filter(TRIBUO_WORDS::equals).toList()));
    }

    private static List<String> command(List<String> first, List<String> then) {
        return Stream.concat(first.stream(), then.stream()).toList();
    }

    /** Returns the systems that are installed. */
    static List<Competitor> all(Path root, Optional<String> trainer) {
        Path launcher = root.resolve("parasift").toAbsolutePath();
        List<Competitor> all = new ArrayList<>(List.of(parasift(launcher, trainer, 1), parasift(launcher, trainer, 2)));
        if (Programs.isInstalled("fasttext")) {
            all.add(fastText(FASTTEXT_SETTINGS));
            all.add(fastText("fasttext-default", ", default options", List.of("-thread", CORES)));
            all.add(fastText("fasttext-small", ", small model", command(FASTTEXT_SETTINGS, FASTTEXT_SMALL)));
            all.add(quantizedFastText());
        }
        Path jar = Path.of(System.getProperty("java.class.path")).toAbsolutePath();
        if (jar.toString().toLowerCase(Locale.ROOT).endsWith(".jar") && Files.isRegularFile(jar)) {
            all.add(tribuo(jar, "logistic"));
            all.add(tribuo(jar, "tribuo-words", ", unigrams only", List.of("--trainer", "logistic", TRIBUO_WORDS)));
        }
        return all;
    }
}
