package org.parasift.builder.generators;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.parasift.classify.internal.parts.language.LanguageDetector;

/** Generates training texts of one kind. */
interface Generator {
    /** Returns about {@code count} texts, or fewer if the pools lack the material. The same draws give the same texts. */
    List<GeneratedText> generate(Pools pools, int count, Draws draws);

    /** Returns a generator that applies an edit to one random story after another. */
    static Generator editing(Consumer<Draft> edit) {
        return (pools, count, draws) ->
                edited(pools.hosts.isEmpty() ? 0 : count, () -> new Draft(pools.hosts.draw(draws), pools, draws), edit);
    }

    /** Does the same with English stories only. */
    static Generator editingEnglish(Consumer<Draft> edit) {
        return (pools, count, draws) -> {
            List<LabelledText> hosts = pools.hosts.in(LanguageDetector.ENGLISH);
            return edited(hosts.isEmpty() ? 0 : count, () -> new Draft(draws.pick(hosts), pools, draws), edit);
        };
    }

    private static List<GeneratedText> edited(int count, Supplier<Draft> drafts, Consumer<Draft> edit) {
        List<GeneratedText> texts = new ArrayList<>();
        while (texts.size() < count) {
            Draft draft = drafts.get();
            edit.accept(draft);
            texts.add(draft.finish());
        }
        return texts;
    }
}
