package org.parasift.cli.launch;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options for the compiler and the heap that suit each kind of run. None of them changes a result.
 *
 * <p>A small input gets only the quick compiler. The limit depends on the command:
 *
 * <ul>
 *   <li>32 MB for {@code clean}, {@code classify}, {@code explain}, {@code predict}, {@code restore}, {@code templates}
 *       and {@code tokenize}.
 *   <li>4 MB for {@code evaluate}, {@code compare} and {@code tune}.
 *   <li>8 MB for {@code train} and {@code train-topic}.
 * </ul>
 *
 * <p>An input of unknown size, such as a pipe, counts as large.
 */
enum Tuning {
    /** The optimizing compiler and its profiling would take more time than they save. */
    SHORT(
            // The property tells the Python client when to replace a process whose input has grown.
            List.of("-XX:TieredStopAtLevel=1", "-Dparasift.tunedBelow=" + InputSize.LARGE),
            "-XX:+UseSerialGC",
            Heap.SMALL_YOUNG),

    LONG(
            List.of(
                    // Less inlining halves the optimizing compiler's CPU time, which it takes from the classifying
                    // threads.
                    "-XX:FreqInlineSize=60",
                    "-XX:MaxInlineLevel=6",
                    "-XX:InlineSmallCode=1000",
                    // Loops are short and vary by article, so code that is specialized for one is soon compiled again.
                    "-XX:-UseProfiledLoopPredicate",
                    "-XX:Tier4BackEdgeThreshold=1000000",
                    // Methods that are only warm stay with the quick compiler. With large pages, clean gains 5%.
                    "-XX:Tier4InvocationThreshold=40000",
                    "-XX:Tier4MinInvocationThreshold=2000",
                    "-XX:Tier4CompileThreshold=120000"),
            "-XX:+UseSerialGC",
            Heap.DEFAULT),

    /** Prediction spends its time in a few loops, which should be optimized early. */
    PREDICTING(
            List.of(
                    "-XX:FreqInlineSize=60",
                    "-XX:MaxInlineLevel=6",
                    "-XX:InlineSmallCode=1000",
                    "-XX:-UseProfiledLoopPredicate"),
            "-XX:+UseSerialGC",
            // Its objects die young, and the system has to clear every new page of a large young generation.
            Heap.SMALL_YOUNG),

    TRAINING(List.of(), "-XX:+UseSerialGC", Heap.LARGE_ARRAYS),

    /** On a small table, the quick compiler alone saves a quarter to a third of the time. */
    SHORT_TRAINING(List.of("-XX:TieredStopAtLevel=1"), "-XX:+UseSerialGC", Heap.LARGE_ARRAYS),

    SPARK(List.of(), "-XX:+UseParallelGC", Heap.DEFAULT),

    /** JMH passes the options on to the JVMs that it measures, which keep Java's defaults. */
    BENCHMARK(List.of(), null, Heap.DEFAULT),

    OTHER(List.of(), "-XX:+UseSerialGC", Heap.DEFAULT);

    /** How the serial collector divides the heap. */
    private enum Heap {
        DEFAULT,
        SMALL_YOUNG,
        /** Large arrays go straight into the old generation, and the heap grows only as needed. */
        LARGE_ARRAYS;

        /**
         * Java gives the young generation a third of the heap, and these options may only lower that. In a small heap, they would
         * leave no old generation, and Java would not start.
         */
        List<String> options(long heapBytes) {
            long defaultYoungMegabytes = (heapBytes / 3) >> 20;
            if (this == SMALL_YOUNG && defaultYoungMegabytes >= 32) {
                return List.of("-XX:MaxNewSize=32m");
            }
            if (this == LARGE_ARRAYS && defaultYoungMegabytes >= 64) {
                return List.of("-XX:MaxNewSize=64m", "-XX:MinHeapFreeRatio=10", "-XX:PretenureSizeThreshold=1m");
            }
            return List.of();
        }
    }

    /** Training and evaluation do more work per byte than cleaning, so the optimizing compiler pays off sooner. */
    private static final long SMALL_FOR_TRAINING = 8 << 20;

    private static final long SMALL_FOR_EVALUATION = 4 << 20;

    /** With these options, the size of the input says little about the work. */
    private static final List<String> COSTLY_OPTIONS = List.of("--trainer-config", "--shipped", "--development");

    @SuppressWarnings("ImmutableEnumChecker") // from List.of
    private final List<String> compiler;

    private final @Nullable String collector;

    private final Heap heap;

    Tuning(List<String> compiler, @Nullable String collector, Heap heap) {
        this.compiler = compiler;
        this.collector = collector;
        this.heap = heap;
    }

    /**
     * Selects the tuning for a command line.
     *
     * @param inputBytes the size of the input, or null to measure the files that the arguments name
     */
    static Tuning of(List<String> arguments, @Nullable Long inputBytes) {
        if (arguments.isEmpty() || arguments.getFirst().startsWith("-")) {
            return SHORT;
        }
        return switch (arguments.getFirst()) {
            case "help", "man", "completion", "inspect" -> SHORT;
            case "classify", "clean", "explain", "restore", "templates", "tokenize" ->
                isBelow(InputSize.LARGE, arguments, inputBytes) ? SHORT : LONG;
            case "predict" -> isBelow(InputSize.LARGE, arguments, inputBytes) ? SHORT : PREDICTING;
            case "compare", "evaluate", "tune" -> isBelow(SMALL_FOR_EVALUATION, arguments, inputBytes) ? SHORT : OTHER;
            case "train", "train-topic" ->
                isBelow(SMALL_FOR_TRAINING, arguments, inputBytes) ? SHORT_TRAINING : TRAINING;
            case "bench" -> BENCHMARK;
            default -> OTHER;
        };
    }

    private static boolean isBelow(long limit, List<String> arguments, @Nullable Long inputBytes) {
        for (String argument : arguments) {
            if (COSTLY_OPTIONS.contains(argument.split("=", 2)[0])) {
                return false;
            }
        }
        return (inputBytes == null ? InputSize.of(arguments) : inputBytes) < limit;
    }

    /** Returns the options for whatever the user has not chosen. */
    List<String> options(UserOptions user) {
        List<String> wanted = new ArrayList<>();
        if (!user.choosesCompiler()) {
            wanted.addAll(compiler);
        }
        if (collector != null && !user.choosesCollector()) {
            wanted.add(collector);
            if (!user.choosesGenerations()) {
                wanted.addAll(heap.options(user.heapBytes()));
                if ((this == LONG || this == PREDICTING || heap == Heap.LARGE_ARRAYS) && largePagesNeedRequest()) {
                    wanted.add("-XX:+UseTransparentHugePages"); // up to 10% faster random access to the weights
                }
            }
        }
        List<String> options = new ArrayList<>();
        for (String option : wanted) {
            if (!user.sets(option)) {
                options.add(option);
            }
        }
        return options;
    }

    /**
     * Returns the options that follow those of a class cache, which unlock them. The cache has the method profiles of a short
     * sample run, with which predicting 70 MB takes about 15% longer.
     */
    List<String> cacheOptions() {
        return this == PREDICTING ? List.of("-XX:-AOTReplayTraining") : List.of();
    }

    private static boolean largePagesNeedRequest() {
        try (InputStream mode = new FileInputStream("/sys/kernel/mm/transparent_hugepage/enabled")) {
            return new String(mode.readNBytes(256), StandardCharsets.US_ASCII).contains("[madvise]");
        } catch (IOException e) {
            return false; // not Linux
        }
    }
}
