package org.parasift.classify.internal.text.duplicate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Finds an earlier signature that is similar to each new one, by locality-sensitive hashing. Not thread-safe.
 *
 * <p>Only signatures that share a band are compared. Texts with the similarity s share one of the 16 bands with the
 * probability 1 - (1 - s^8)^16, which is 0.9999 at 0.9, and 0.06 at 0.5.
 *
 * @param <K> the type of the ids
 */
public final class DuplicateIndex<K> {
    private static final double MIN_SIMILARITY = 0.8;
    private static final int NONE = Integer.MAX_VALUE;

    private final List<K> ids = new ArrayList<>();
    private final List<MinHash> signatures = new ArrayList<>();

    /** Finds an exact copy even if all its bands are too common to be stored. */
    private final BandTable whole = new BandTable();

    private final List<BandTable> bands =
            Stream.generate(BandTable::new).limit(MinHash.BANDS).toList();

    /** Creates an empty index. */
    public DuplicateIndex() {}

    /** Adds a signature, and returns the id of the earliest similar one that is found. */
    public Optional<K> add(K id, MinHash signature) {
        IntPredicate isSimilar = position -> signatures.get(position).similarity(signature) >= MIN_SIMILARITY;
        int identical = whole.lowest(signature.allBands(), NONE, isSimilar);
        int earliest = identical;
        for (int band = 0; band < MinHash.BANDS; band++) {
            earliest = bands.get(band).lowest(signature.band(band), earliest, isSimilar);
        }
        // A near-duplicate is stored too, because the next edition may resemble only it.
        if (identical == NONE) {
            store(id, signature);
        }
        return earliest == NONE ? Optional.empty() : Optional.of(ids.get(earliest));
    }

    private void store(K id, MinHash signature) {
        int position = ids.size();
        ids.add(id);
        signatures.add(signature);
        whole.add(signature.allBands(), position);
        for (int band = 0; band < MinHash.BANDS; band++) {
            bands.get(band).add(signature.band(band), position);
        }
    }
}
