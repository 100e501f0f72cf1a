package org.parasift.io.internal.job;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.write.Rescue;

/** Warns about the ids to keep or drop that name no record, or several. Not thread-safe. */
final class ListedIds {

    private static final Phrase LIST = Phrase.of(Setting.DROP_IDS);

    private final Rescue rescue;
    private final JobContext context;
    private final Set<String> found = new HashSet<>();

    /** For each id to drop that no record has kept because several have it, the first few of their qualified ids. */
    private final Map<String, List<String>> shared = new LinkedHashMap<>();

    /** The ids that have dropped a record, and then proved to be those of others too. */
    private final Set<String> repeated = new HashSet<>();

    ListedIds(Rescue rescue, JobContext context) {
        this.rescue = rescue;
        this.context = context;
    }

    void add(InputDocument document) {
        String own = document.ownId();
        if (found.contains(own) && rescue.drops(own)) {
            warnOfRepeat(
                    own,
                    own.equals(document.id())
                            ? "more than one"
                            : "only the first, and not " + Quoting.quote(document.id()));
        } else if (!own.equals(document.id()) && rescue.drops(own)) {
            List<String> qualified = shared.computeIfAbsent(own, _ -> new ArrayList<>());
            if (qualified.size() <= Rescue.MAX_SHOWN) {
                qualified.add(document.id());
            }
        }
        if (rescue.lists(document.id())) {
            found.add(document.id());
            List<String> earlier = shared.remove(document.id());
            if (earlier != null) {
                warnOfRepeat(document.id(), "only the file of that name, and not " + Rescue.quoteFirst(earlier));
            }
        }
    }

    /** A pipe cannot be read in advance, and it may fail or never end, so this does not wait for the end of the run. */
    private void warnOfRepeat(String own, String dropped) {
        if (repeated.add(own)) {
            context.complain(describe(own, dropped + "; check that this was meant"));
        }
    }

    void warn() {
        Set<String> matched = new HashSet<>(found);
        matched.addAll(shared.keySet());
        rescue.warnings(matched).forEach(context::complain);
        shared.keySet().stream()
                .limit(Rescue.MAX_SHOWN)
                .map(this::describeNoDrop)
                .forEach(context::complain);
        if (shared.size() > Rescue.MAX_SHOWN) {
            context.complain(Problem.of(
                            "the same holds for " + NumberFormats.count(shared.size() - Rescue.MAX_SHOWN, "other id"))
                    .at(LIST));
        }
    }

    private Problem describeNoDrop(String id) {
        return describe(
                id, "none; list any of these instead: " + Rescue.quoteFirst(shared.getOrDefault(id, List.of())));
    }

    private static Problem describe(String id, String dropped) {
        return Problem.of("several records have the id " + Quoting.quote(id) + ", so it dropped " + dropped)
                .at(LIST);
    }
}
