package org.parasift.train.internal.finetune;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.parasift.classify.Template;
import org.parasift.classify.internal.parts.template.TemplateKeys;
import org.parasift.train.corpus.Example;

/** Finds the spam lines that several labelled articles share. Lines match as site templates do. Owned by one thread. */
final class Recurrence {
    private final TemplateKeys keys = new TemplateKeys();
    private final Set<Long> shared = new HashSet<>();

    Recurrence(List<Example> rows) {
        Map<Long, String> firstArticle = new HashMap<>();
        for (Example row : rows.stream().filter(TrainingRow::isSpam).toList()) {
            for (long key : keysOf(row)) {
                String first = firstArticle.putIfAbsent(key, row.article().id());
                if (first != null && !first.equals(row.article().id())) {
                    shared.add(key);
                }
            }
        }
    }

    boolean recurs(Example row) {
        return keysOf(row).stream().anyMatch(shared::contains);
    }

    private List<Long> keysOf(Example row) {
        keys.open(row.text());
        return Stream.of(Template.Match.values())
                .map(keys::key)
                .filter(key -> key != TemplateKeys.NONE)
                .toList();
    }
}
