package org.parasift.train.internal.data;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.text.Hashes;
import org.parasift.train.internal.text.Sketches;

/** Detects the files, articles and standalone texts that a model was trained on, by the hashes in its manifest. */
public final class TrainedOn {
    /** The manifest key that holds the {@link #hashesOfTexts}. A fine-tuned model also has its base model's, with a prefix. */
    public static final String TEXTS = "data.textHashes";

    /** The manifest key that holds the {@link Sketches} of a model's training articles. */
    public static final String SKETCHES = "data.sketches";

    private static final String HASH = "data.sha256.";

    /** With a million training texts, about one of 300 million other texts matches by chance. */
    private static final int HASH_BYTES = 6;

    private static final Base64.Encoder LINES = Base64.getMimeEncoder(120, new byte[] {'\n'});

    private TrainedOn() {}

    /**
     * Returns the IDs of near-duplicates of a model's training articles. Standalone texts must be {@linkplain #texts
     * copies}, because short ones are often similar by chance.
     */
    public static List<String> leaked(ParagraphClassifier classifier, Corpus corpus) {
        Map<String, String> manifest = classifier.model().manifest();
        if (corpus.standalone()) {
            return texts(manifest, corpus);
        }
        String sketches = manifest.get(SKETCHES);
        return sketches == null ? List.of() : Sketches.parse(sketches).copies(corpus.articles());
    }

    /** Returns the counted rows outside the {@code leaked} training articles, or all counted rows if there are no others. */
    public static List<Example> unseen(Corpus corpus, Collection<String> leaked) {
        Set<String> copies = new HashSet<>(leaked);
        List<Example> rows = corpus.counted().stream()
                .filter(row -> !copies.contains(row.article().id()))
                .toList();
        return rows.isEmpty() ? corpus.counted() : rows;
    }

    /** Returns the files of a corpus that a model was trained on; see {@link #files(Map, Corpus)}. */
    public static List<String> files(Model model, Corpus corpus) {
        return files(model.manifest(), corpus);
    }

    /** Returns the corpus files whose hashes are in a manifest, sorted, or all files if it has every one of the texts. */
    public static List<String> files(Map<String, String> manifest, Corpus corpus) {
        Set<String> known = manifest.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(HASH))
                .map(Map.Entry::getValue)
                .collect(Collectors.toSet());
        List<String> texts = texts(manifest, corpus);
        boolean hasAllTexts =
                !texts.isEmpty() && texts.size() == corpus.articles().size();
        return corpus.sha256ByFile().entrySet().stream()
                .filter(file -> hasAllTexts || known.contains(file.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the IDs of the standalone texts that equal a training text, apart from case and whitespace. If that leaves no
     * row to score, it returns all IDs.
     */
    public static List<String> texts(Map<String, String> manifest, Corpus corpus) {
        if (!corpus.standalone() || manifest.keySet().stream().noneMatch(key -> key.endsWith(TEXTS))) {
            return List.of();
        }
        Predicate<String> trained = trainingTexts(manifest);
        Predicate<Article> isKnown = text -> trained.test(text.text());
        boolean leavesNone = corpus.counted().stream().map(Example::article).allMatch(isKnown);
        return corpus.articles().stream()
                .filter(text -> leavesNone || isKnown.test(text))
                .map(Article::id)
                .toList();
    }

    /** Returns a test for the standalone texts that a model was trained on, apart from case and whitespace. */
    public static Predicate<String> trainingTexts(Map<String, String> manifest) {
        long[] known = manifest.entrySet().stream()
                .filter(entry -> entry.getKey().endsWith(TEXTS))
                .flatMapToLong(entry -> parse(entry.getValue()))
                .sorted()
                .toArray();
        return text -> known.length > 0 && Arrays.binarySearch(known, hash(text)) >= 0;
    }

    /** Returns the manifest entry for a corpus of standalone texts: their sorted hashes in Base64. */
    public static String hashesOfTexts(Corpus corpus) {
        long[] hashes = corpus.counted().stream()
                .mapToLong(row -> hash(row.article().text()))
                .sorted()
                .distinct()
                .toArray();
        ByteBuffer bytes = ByteBuffer.allocate(HASH_BYTES * hashes.length);
        for (long hash : hashes) {
            bytes.putShort((short) (hash >> Integer.SIZE)).putInt((int) hash);
        }
        return LINES.encodeToString(bytes.array());
    }

    private static LongStream parse(String entry) {
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getMimeDecoder().decode(entry));
        return IntStream.range(0, bytes.limit() / HASH_BYTES)
                .map(i -> i * HASH_BYTES)
                .mapToLong(at -> (long) bytes.getShort(at) << Integer.SIZE
                        | Integer.toUnsignedLong(bytes.getInt(at + Short.BYTES)));
    }

    private static long hash(String text) {
        return Hashes.ofText(text) >> (Long.SIZE - Byte.SIZE * HASH_BYTES);
    }
}
