package org.parasift.classify;

import java.util.Objects;
import java.util.Optional;
import org.parasift.classify.internal.text.duplicate.DuplicateIndex;
import org.parasift.classify.internal.text.duplicate.MinHash;

/**
 * Finds the texts that nearly equal an earlier one, as {@code parasift clean --mark-duplicates} does.
 *
 * <pre>{@code
 * DuplicateFinder<String> finder = new DuplicateFinder<>();
 * for (Article article : articles) {
 *     Optional<String> duplicateOf = finder.add(article.id(), cleaner.clean(article).text());
 * }
 * }</pre>
 *
 * <p>Two texts match if their word 5-grams have a Jaccard similarity of about 0.8 or more. Case, punctuation and
 * markup are ignored, and in scripts without spaces a character counts as a word. A text with fewer than 10 words or 30
 * letters matches nothing.
 *
 * <p>The results depend only on the texts and their order. A finder keeps the id and about 400 bytes for each distinct
 * text, whatever its length. Not thread-safe.
 *
 * @param <K> the type of the ids, such as names or row numbers
 */
public final class DuplicateFinder<K> {
    private final DuplicateIndex<K> index = new DuplicateIndex<>();

    /** Creates a finder without any texts. */
    public DuplicateFinder() {}

    /**
     * Compares a text with those added before, and adds it.
     *
     * @param id the value to return for later copies of this text
     * @param text the text, preferably without its boilerplate
     * @return the id of the earliest match found, which may be a duplicate itself; empty if there is none
     */
    public Optional<K> add(K id, String text) {
        Objects.requireNonNull(id, "id");
        return MinHash.of(text).flatMap(signature -> index.add(id, signature));
    }
}
