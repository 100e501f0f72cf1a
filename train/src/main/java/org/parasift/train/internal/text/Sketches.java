package org.parasift.train.internal.text;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.text.Article;

/**
 * MinHash sketches of a model's training articles, stored in its manifest so that evaluations can exclude them.
 *
 * <p>A sketch is the {@value #SIZE} smallest shingle hashes of an article. Its ID is not stored.
 * Two articles are near-duplicates if they share half of the hashes that both sketches cover. A text of one short
 * paragraph matches only texts that are nearly the same as a whole. {@link #toString} writes
 * one line per article, and {@link #parse} reads them back.
 */
public final class Sketches {
    private static final int SIZE = 16;

    /** The minimum number of shared 32-bit hashes that rules out chance. Shorter sketches must match entirely. */
    private static final int ENOUGH = 4;

    /** A sketch that reaches beyond this quarter of the hash range has fewer than about 64 shingles. */
    private static final int SNIPPET = 1 << 30;

    private final List<int[]> sketches;

    private Sketches(List<int[]> sketches) {
        this.sketches = sketches;
    }

    /** Sketches articles. */
    public static Sketches of(List<Article> articles) {
        return new Sketches(articles.stream().map(Sketches::sketch).toList());
    }

    /** Returns these sketches and further ones. */
    public Sketches plus(Sketches other) {
        return new Sketches(
                Stream.concat(sketches.stream(), other.sketches.stream()).toList());
    }

    /** Returns the IDs of the given articles that are near-duplicates of a sketched one, in order. */
    public List<String> copies(List<Article> articles) {
        List<int[]> own = articles.parallelStream().map(Sketches::sketch).toList();
        // The articles are indexed, because they are usually far fewer than the sketches.
        Map<Integer, List<Integer>> byHash = new HashMap<>();
        for (int a = 0; a < own.size(); a++) {
            for (int hash : own.get(a)) {
                byHash.computeIfAbsent(hash, first -> new ArrayList<>(1)).add(a);
            }
        }
        boolean[] isCopy = new boolean[own.size()];
        for (int[] known : sketches) {
            for (int hash : known) {
                for (int a : byHash.getOrDefault(hash, List.of())) {
                    isCopy[a] = isCopy[a] || same(own.get(a), known);
                }
            }
        }
        return IntStream.range(0, isCopy.length)
                .filter(a -> isCopy[a])
                .mapToObj(a -> articles.get(a).id())
                .toList();
    }

    /** The smallest hashes, unsigned and ascending. Few of an article's hashes are among them, so the others are not sorted. */
    private static int[] sketch(Article article) {
        int[] least = new int[SIZE];
        int size = 0;
        for (long shingle : Shingles.all(article)) {
            int hash = (int) (shingle >>> 32);
            int at = size;
            while (at > 0 && Integer.compareUnsigned(hash, least[at - 1]) < 0) {
                at--;
            }
            if (at < SIZE && (at == 0 || least[at - 1] != hash)) {
                size = Math.min(size + 1, SIZE);
                System.arraycopy(least, at, least, at + 1, size - at - 1);
                least[at] = hash;
            }
        }
        return Arrays.copyOf(least, size);
    }

    /** A full sketch covers the hashes up to its last one only, so greater ones of the other sketch are not compared. */
    private static boolean same(int[] a, int[] known) {
        if (Math.min(a.length, known.length) < ENOUGH) {
            return Arrays.equals(a, known);
        }
        int i = 0;
        int j = 0;
        int common = 0;
        while (i < a.length && j < known.length) {
            int order = Integer.compareUnsigned(a[i], known[j]);
            common += order == 0 ? 1 : 0;
            i += order <= 0 ? 1 : 0;
            j += order >= 0 ? 1 : 0;
        }
        int comparedA = j == known.length && known.length < SIZE ? a.length : i;
        int comparedB = i == a.length && a.length < SIZE ? known.length : j;
        // A line or paragraph may be boilerplate, so an article that merely contains it is no copy.
        boolean snippet = known.length < SIZE || Integer.compareUnsigned(known[SIZE - 1], SNIPPET) > 0;
        return common >= ENOUGH
                && (snippet
                        ? 4 * common >= 3 * Math.max(comparedA, comparedB)
                        : 2 * common >= Math.min(comparedA, comparedB));
    }

    /** Parses the output of {@link #toString}. Throws {@link IllegalArgumentException} for a malformed line. */
    public static Sketches parse(String text) {
        List<int[]> sketches = new ArrayList<>();
        for (String line : text.lines().toList()) {
            int space = line.lastIndexOf(' ');
            byte[] bytes = space < 0 ? new byte[1] : Base64.getDecoder().decode(line.substring(space + 1));
            if (bytes.length % 4 != 0 || bytes.length > 4 * SIZE) {
                throw new IllegalArgumentException("sketch " + Quoting.quote(line));
            }
            int[] hashes = new int[bytes.length / 4];
            ByteBuffer.wrap(bytes).asIntBuffer().get(hashes);
            sketches.add(hashes);
        }
        return new Sketches(sketches);
    }

    /** Returns the distinct sketches as numbered lines, whose order does not depend on that of the articles. */
    @Override
    public String toString() {
        List<String> lines =
                sketches.stream().map(Sketches::encoded).distinct().sorted().toList();
        StringBuilder text = new StringBuilder();
        for (int line = 0; line < lines.size(); line++) {
            text.append(line + 1).append(' ').append(lines.get(line)).append('\n');
        }
        return text.toString();
    }

    private static String encoded(int[] hashes) {
        ByteBuffer bytes = ByteBuffer.allocate(4 * hashes.length);
        bytes.asIntBuffer().put(hashes);
        return Base64.getEncoder().encodeToString(bytes.array());
    }
}
