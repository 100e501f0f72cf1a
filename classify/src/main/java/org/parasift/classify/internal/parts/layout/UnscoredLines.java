package org.parasift.classify.internal.parts.layout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.parasift.classify.internal.text.units.SourceRange;
import org.parasift.classify.internal.text.units.SourceRange.Role;
import org.parasift.text.Paragraph;

/** Collects the lines whose result does not come from their own text. */
final class UnscoredLines {
    private final Set<SourceRange> own = new LinkedHashSet<>();

    void addFixed(Paragraph line, Role role) {
        own.add(new SourceRange(line.index(), line.start(), line.end(), role, -1));
    }

    /** Keeps a line if any part of another one is kept. */
    void addDependent(Paragraph line, Paragraph target) {
        own.add(new SourceRange(line.index(), line.start(), line.end(), Role.DEPENDENT, target.index()));
    }

    /** Returns the ranges of these lines and of the scored ones, in text order. The latter are given in that order. */
    List<SourceRange> mergedWith(List<SourceRange> content) {
        if (own.isEmpty()) {
            return content;
        }
        List<SourceRange> ranges = new ArrayList<>(content);
        ranges.addAll(own);
        ranges.sort(Comparator.comparingInt(SourceRange::line));
        return ranges;
    }
}
