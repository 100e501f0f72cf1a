package org.parasift.features.internal.family;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.List;
import java.util.Set;

/**
 * Selected n-grams as columns for trees, which cannot read sparse features. Each column holds the weighted value of one
 * feature of the recipe's {@link SparseFamily} families, or 0. These columns come last, and linear models ignore them.
 *
 * @param keys the feature keys
 * @param names the name of each feature, such as {@code word:read more}
 */
public record TermColumns(List<Long> keys, List<String> names) implements FeatureFamily {
    /**
     * Copies the lists.
     *
     * @param keys the feature keys, at least one
     * @param names one name for each key
     */
    public TermColumns {
        keys = List.copyOf(keys);
        // Replaces unpaired surrogates now, as writing the model would.
        names = names.stream()
                .map(name -> new String(name.getBytes(UTF_8), UTF_8))
                .toList();
        if (keys.isEmpty() || keys.size() != names.size() || Set.copyOf(keys).size() != keys.size()) {
            throw new IllegalArgumentException(
                    keys.size() + " terms with " + names.size() + " names (expected distinct keys with one name each)");
        }
    }

    @Override
    public String line() {
        StringBuilder line = new StringBuilder("terms");
        for (int i = 0; i < keys.size(); i++) {
            line.append(' ').append(Long.toHexString(keys.get(i))).append('=');
            line.append(URLEncoder.encode(names.get(i), UTF_8).replace("%3A", ":"));
        }
        return line.toString();
    }
}
