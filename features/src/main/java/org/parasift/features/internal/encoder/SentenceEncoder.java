package org.parasift.features.internal.encoder;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.encoder.EncoderRuntime.Encoding;
import org.parasift.features.internal.text.ArticleText;

/**
 * Turns texts into the vectors that a model reads: those of a pretrained encoder, centred on the training
 * texts. The encoder is opened at its first use, so a model can be inspected without it. Thread-safe. Any method that needs the
 * encoder may throw {@link EncoderException}.
 */
public final class SentenceEncoder {
    private static final String PROBE = "The ministers met in Genève on 3 May, and agreed on a ceasefire.";

    /** The least cosine of the probe's vector and the stored one. Quantized encoders vary most between processors. */
    private static final double MIN_SIMILARITY = 0.98;

    private final LongAdder truncated = new LongAdder();
    private volatile EncoderReference reference;
    private volatile @Nullable Path modelFile;
    private volatile @Nullable Opened opened;

    /** The encodings so far, by text. Null until {@link #encodeAll}, so that a stream of texts takes no memory. */
    private volatile @Nullable Map<String, Encoding> kept;

    private record Opened(EncoderRuntime.Folder folder, EncoderRuntime.Encoder encoder) {}

    /** Receives the number of encoded texts, from one thread at a time. */
    public interface Progress {
        void encoded(int done, int total);
    }

    /** Refers to the encoder of a stored model, without opening it. */
    public SentenceEncoder(EncoderReference reference) {
        this.reference = reference;
    }

    /**
     * Opens an encoder for a new model. Call {@link #fit} next.
     *
     * @param prefix is put before every text; null selects the folder's default prompt, if it has one
     */
    public static SentenceEncoder forTraining(Path path, @Nullable String prefix) {
        EncoderRuntime.Folder folder = EncoderModule.runtime().read(path);
        String prompt = folder.prefix(prefix);
        Opened opened = new Opened(folder, folder.load());
        float[] probe = opened.encoder().encode(PROBE).vector();
        String location = EncoderSearch.storedPath(path);
        SentenceEncoder encoder = new SentenceEncoder(
                new EncoderReference(location, folder.graph(), folder.hash(), prompt, probe, new float[probe.length]));
        encoder.opened = opened;
        return encoder;
    }

    public EncoderReference reference() {
        return reference;
    }

    public int dimensions() {
        return reference.centre().length;
    }

    /** Sets the model file near which the encoder is searched. */
    public void searchNear(Path file) {
        modelFile = file;
    }

    /** Opens the encoder from one of these folders. If there are none, it is searched for. */
    public void open(List<Path> folders) {
        opened = load(folders);
    }

    /** Searches for the encoder without loading it. The result is empty if it, or the optional module, is missing. */
    public Optional<Path> locate() {
        try {
            return Optional.of(find(List.of()).path());
        } catch (EncoderException notFound) {
            return Optional.empty();
        }
    }

    /** Returns the folder that the encoder is read from. */
    public EncoderRuntime.Folder folder() {
        return opened().folder();
    }

    /** Describes how the vectors of a text's tokens become one, as in {@code mean pooling}. */
    public String pooling() {
        return opened().encoder().pooling();
    }

    /** Encodes the training texts, and centres all vectors on them. */
    public void fit(List<String> texts, Progress progress) {
        encodeAll(texts, progress);
        double[] sum = new double[dimensions()];
        List<String> read = asRead(texts);
        for (String text : read) {
            float[] vector = encoding(text).vector();
            Arrays.setAll(sum, d -> sum[d] + vector[d]);
        }
        float[] centre = new float[sum.length];
        for (int d = 0; d < sum.length; d++) {
            centre[d] = (float) (sum[d] / Math.max(1, read.size()));
        }
        reference = reference.withCentre(centre);
    }

    /** Encodes texts on all cores. From then on every vector is kept, so that no text is encoded twice. */
    public void encodeAll(List<String> texts, Progress progress) {
        Map<String, Encoding> encodings = Objects.requireNonNullElseGet(kept, ConcurrentHashMap::new);
        int before = encodings.size();
        List<String> read = asRead(texts);
        List<String> distinct = read.stream()
                .filter(text -> !encodings.containsKey(text))
                .distinct()
                .toList();
        AtomicInteger next = new AtomicInteger();
        Object reporting = new Object();
        // Texts vary in cost, so each thread takes the next one instead of a fixed range.
        IntStream.range(0, Runtime.getRuntime().availableProcessors())
                .parallel()
                .forEach(thread -> {
                    for (int i = next.getAndIncrement(); i < distinct.size(); i = next.getAndIncrement()) {
                        encodings.put(distinct.get(i), encode(distinct.get(i)));
                        synchronized (reporting) {
                            progress.encoded(encodings.size() - before, distinct.size());
                        }
                    }
                });
        kept = encodings;
        truncated.add(
                read.stream().map(this::encoding).filter(Encoding::isTruncated).count());
    }

    /** Returns how many texts exceeded the length limit: those of {@link #encodeAll}, or else one for each call of {@link #fill}. */
    public long truncated() {
        return truncated.sum();
    }

    /** Writes the centred vector of a text, which the caller scales. That of a blank text is zero. */
    public void fill(String text, float[] into, int at) {
        float[] centre = reference.centre();
        float[] vector = text.isBlank() ? centre : encoding(text.strip()).vector();
        for (int d = 0; d < centre.length; d++) {
            into[at + d] = vector[d] - centre[d];
        }
    }

    /** Returns the texts that {@link #fill} will encode. Feature extraction has normalized their characters by then. */
    private static List<String> asRead(List<String> texts) {
        List<String> read = new ArrayList<>();
        ArticleText normalized = new ArticleText();
        for (String text : texts) {
            normalized.copy(text);
            read.add(new String(normalized.chars(), 0, normalized.length(0)).strip());
        }
        read.removeIf(String::isEmpty);
        return read;
    }

    private Encoding encoding(String text) {
        Map<String, Encoding> known = kept;
        if (known != null) {
            return known.computeIfAbsent(text, this::encode);
        }
        Encoding encoding = encode(text);
        truncated.add(encoding.isTruncated() ? 1 : 0);
        return encoding;
    }

    private Encoding encode(String text) {
        return opened().encoder().encode(reference.prefix() + text);
    }

    private synchronized Opened opened() {
        Opened current = opened;
        if (current == null) {
            current = load(List.of());
            opened = current;
        }
        return current;
    }

    private EncoderRuntime.Folder find(List<Path> given) {
        List<Path> folders = given.isEmpty() ? EncoderSearch.likelyFolders(reference, modelFile) : given;
        return EncoderSearch.find(reference, folders, EncoderModule.runtime());
    }

    private Opened load(List<Path> given) {
        EncoderRuntime.Folder folder = find(given);
        EncoderRuntime.Encoder encoder = folder.load();
        double similarity = cosine(encoder.encode(PROBE).vector(), reference.probe());
        if (similarity < MIN_SIMILARITY) {
            throw new EncoderException(
                    String.format(
                            Locale.ROOT,
                            "%s gives other vectors than in training: cosine %.3f, expected at least %s",
                            folder.path(),
                            similarity,
                            MIN_SIMILARITY),
                    "train again on this machine, preferably with an encoder that is not quantized");
        }
        return new Opened(folder, encoder);
    }

    private static double cosine(float[] one, float[] other) {
        return one.length != other.length
                ? 0
                : IntStream.range(0, one.length)
                        .mapToDouble(d -> one[d] * other[d])
                        .sum();
    }
}
