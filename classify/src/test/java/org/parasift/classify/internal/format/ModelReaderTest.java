package org.parasift.classify.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.math.weights.LinearWeights;
import org.parasift.classify.internal.math.weights.WeightChanges;
import org.parasift.features.internal.sparse.IdfTable;

class ModelReaderTest {
    private static final long[] KEYS = {1L << 24, 200L << 24, 1L << 62};

    private final ModelReader numbers = new ModelReader(new byte[] {0, 0, 0, 7, 0, 0, 0, 8}, 8);
    private final AtomicInteger reads = new AtomicInteger();

    private Supplier<Integer> deferNumber(ModelReader reader) {
        return reader.defer(from -> from.skip(Integer.BYTES), from -> {
            reads.incrementAndGet();
            return from.readInt("number");
        });
    }

    @Test
    void anUntrustedPartIsReadAtOnce() {
        Supplier<Integer> part = deferNumber(numbers);
        assertThat(reads).hasValue(1);
        assertThat(part.get()).isEqualTo(7);
    }

    @Test
    void aTrustedPartIsReadOnceOnFirstUse() {
        ModelReader trusted = numbers.trusted();
        Supplier<Integer> part = deferNumber(trusted);
        assertThat(trusted.readInt("next")).isEqualTo(8);
        assertThat(reads).hasValue(0);

        assertThat(IntStream.range(0, 64).parallel().map(i -> part.get())).containsOnly(7);
        assertThat(reads).hasValue(1);
    }

    @Test
    void aPartThatRanOutOfMemoryIsReadAgainFromItsStart() {
        Supplier<Integer> part = numbers.trusted().defer(from -> from.skip(Integer.BYTES), from -> {
            int number = from.readInt("number");
            if (reads.incrementAndGet() == 1) {
                throw new OutOfMemoryError();
            }
            return number;
        });
        assertThatThrownBy(part::get).isInstanceOf(OutOfMemoryError.class);
        assertThat(part.get()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "true, true"})
    void weightsAreSkippedInEveryEncoding(boolean compact, boolean packed) throws IOException {
        LinearWeights exact = LinearWeights.sorted(new double[2], KEYS, new double[] {1, 2, -3, 4, 5, 0});
        LinearWeights weights = compact ? WeightChanges.compact(exact, KEYS.length) : exact;
        ModelReader from = written(to -> WeightSections.writeWeights(weights, Optional.empty(), packed, to));
        WeightSections.skipWeights(from);
        assertThat(from.hasMore()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIdfIsSkippedInEveryEncoding(boolean compact) throws IOException {
        float[] weights = {1, 2, 3};
        IdfTable idf =
                compact ? IdfTable.compact(KEYS, weights, new IdfTable.Steps(40, 0, 1)) : IdfTable.of(KEYS, weights);
        ModelReader from = written(to -> WeightSections.writeIdf(idf, to));
        assertThat(WeightSections.skipIdf(from)).isEqualTo(KEYS.length);
        assertThat(from.hasMore()).isFalse();
    }

    private static ModelReader written(ModelWriter.Output<ModelWriter> contents) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        contents.write(new ModelWriter(bytes));
        return new ModelReader(bytes.toByteArray(), bytes.size());
    }
}
