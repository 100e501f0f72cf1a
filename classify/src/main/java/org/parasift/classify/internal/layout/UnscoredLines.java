package org.parasift.classify.internal.layout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.parasift.classify.internal.layout.Span.Role;
import org.parasift.text.Paragraph;

/** Collects the lines whose result does not come from their own text. */
final class UnscoredLines {
    private final Set<Span> own = new LinkedHashSet<>();

    void addFixed(Paragraph line, Role role) {
        own.add(new Span(line.index(), line.start(), line.end(), role, -1));
    }

    /** Keeps a line if any part of another one is kept. */
    void addDependent(Paragraph line, Paragraph target) {
        own.add(new Span(line.index(), line.start(), line.end(), Role.DEPENDENT, target.index()));
    }

    /** Returns the spans of these lines and of the scored ones, in text order. The latter are given in that order. */
    List<Span> mergedWith(List<Span> content) {
        if (own.isEmpty()) {
            return content;
        }
        List<Span> spans = new ArrayList<>(content);
        spans.addAll(own);
        spans.sort(Comparator.comparingInt(Span::line));
        return spans;
    }
}
