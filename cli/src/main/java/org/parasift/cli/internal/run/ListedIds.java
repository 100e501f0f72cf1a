package org.parasift.cli.internal.run;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.parasift.cli.command.options.RescueOptions;
import org.parasift.cli.output.Console;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.write.Rescue;

/** Warns about the ids of {@code --keep-ids} and {@code --drop-ids} that name no record, or several. Not thread-safe. */
final class ListedIds {
    private static final int MAX_SHOWN = 5;

    private final Rescue rescue;
    private final Set<String> found = new HashSet<>();

    /** For each id to drop that several records have, the first few of their qualified ids. */
    private final Map<String, List<String>> shared = new LinkedHashMap<>();

    ListedIds(Rescue rescue) {
        this.rescue = rescue;
    }

    void add(InputDocument document) {
        if (rescue.lists(document.id())) {
            found.add(document.id());
        }
        String own = document.ownId();
        if (!own.equals(document.id()) && rescue.drops(own)) {
            List<String> qualified = shared.computeIfAbsent(own, _ -> new ArrayList<>());
            if (qualified.size() <= MAX_SHOWN) {
                qualified.add(document.id());
            }
        }
    }

    void warn(Console console) {
        Set<String> matched = new HashSet<>(found);
        matched.addAll(shared.keySet());
        RescueOptions.tellUnmatched(rescue, console, matched);
        shared.keySet().stream().limit(MAX_SHOWN).map(this::describe).forEach(console::complain);
        if (shared.size() > MAX_SHOWN) {
            console.complain(
                    "--drop-ids: the same holds for " + NumberFormats.count(shared.size() - MAX_SHOWN, "other id"));
        }
    }

    /** The first record from a pipe keeps its id. */
    private String describe(String id) {
        String result = found.contains(id)
                ? "dropped only the first, because a pipe cannot be read in advance; the others are "
                : "dropped none; list any of these instead: ";
        return "--drop-ids: several records have the id " + MalformedDataException.quote(id) + ", so it " + result
                + RescueOptions.quoteFirst(shared.getOrDefault(id, List.of()));
    }
}
