package org.parasift.classify.internal.math.tree;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The columns that an ensemble splits on. The others affect neither its scores nor its explanations, so they need not be
 * computed. The trees are searched on first use. Owned by one thread.
 */
public final class UsedColumns {
    /** Includes every column, as training requires. Thread-safe. */
    public static final UsedColumns ALL = new UsedColumns(null);

    private final @Nullable Ensemble trees;
    private @Nullable Set<String> used;

    private UsedColumns(@Nullable Ensemble trees) {
        this.trees = trees;
    }

    /** Returns the columns of an ensemble. */
    public static UsedColumns of(Ensemble trees) {
        return new UsedColumns(trees);
    }

    /** Returns whether any of these columns is used. */
    public boolean includeAny(List<String> names) {
        if (trees == null) {
            return true;
        }
        if (used == null) {
            used = find(trees.nodes());
        }
        for (int i = 0; i < names.size(); i++) {
            if (used.contains(names.get(i))) {
                return true;
            }
        }
        return false;
    }

    private static Set<String> find(TreeNodes nodes) {
        boolean[] isUsed = new boolean[nodes.columns().size()];
        for (int node = 0; node < nodes.size(); node++) {
            if (!nodes.isLeaf(node)) {
                isUsed[nodes.column(node)] = true;
            }
        }
        Set<String> names = new HashSet<>();
        for (int column = 0; column < isUsed.length; column++) {
            if (isUsed[column]) {
                names.add(nodes.columns().get(column));
            }
        }
        return names;
    }
}
