package org.parasift.bench.jmh;

import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.parasift.bench.text.LabelledText;
import org.parasift.features.FeatureExtractor;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.FeatureVector;
import org.parasift.features.Page;
import org.tribuo.util.tokens.universal.UniversalTokenizer;

/** How fast are unigrams and bigrams extracted from texts of 1.3 kB? Each method returns the feature count. */
@State(Scope.Thread)
@Label(value = "How fast are words and word pairs extracted?", items = "texts")
public class ExtractBench {
    private final List<LabelledText> texts = LabelledText.generatedUpTo(4_000_000);
    private final long bytes = LabelledText.utf8Bytes(texts);
    private final FeatureExtractor extractor = FeatureRecipe.texts().compile();
    private final Page page = new Page();
    private final FeatureVector vector = new FeatureVector();
    private final TribuoPipeline tribuo = new TribuoPipeline(new ParasiftTokenizer());
    private final TribuoPipeline universal = new TribuoPipeline(new UniversalTokenizer());

    /** Extracts 64-bit keys into a reused vector. */
    @Benchmark
    @Label(value = "Parasift", ours = true)
    public long parasift(Counters work) {
        return sum(work, text -> {
            page.open(text, extractor.tokenizer());
            extractor.extract(page, 0, vector);
            return vector.size();
        });
    }

    /** Runs Tribuo's pipeline on Parasift's tokens, which gives the same features as sorted strings. */
    @Benchmark
    @Label("Tribuo, Parasift tokenizer")
    public long tribuo(Counters work) {
        return sum(work, text -> tribuo.extract(text).size());
    }

    /** Runs Tribuo's pipeline with its UniversalTokenizer and lowercasing. */
    @Benchmark
    @Label("Tribuo, UniversalTokenizer")
    public long tribuoUniversal(Counters work) {
        return sum(
                work, text -> universal.extract(text.toLowerCase(Locale.ROOT)).size());
    }

    private long sum(Counters work, ToIntFunction<String> features) {
        long sum = 0;
        for (LabelledText text : texts) {
            sum += features.applyAsInt(text.text());
        }
        work.add(bytes, texts.size());
        return sum;
    }
}
