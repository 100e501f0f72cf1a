package org.parasift.train.eval;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.parasift.classify.Model;
import org.parasift.train.corpus.Corpus;

/** Detects evaluation files that a model was trained on. */
public final class TrainedOn {
    private static final String HASH = "data.sha256.";

    private TrainedOn() {}

    /** Returns the corpus files whose hashes are in the model's manifest, sorted. Copied rows are not detected. */
    public static List<String> files(Model model, Corpus corpus) {
        return files(model.manifest(), corpus);
    }

    /** Returns the corpus files whose hashes are in a manifest, sorted. */
    public static List<String> files(Map<String, String> manifest, Corpus corpus) {
        Set<String> known = manifest.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(HASH))
                .map(Map.Entry::getValue)
                .collect(Collectors.toSet());
        return corpus.hashes().entrySet().stream()
                .filter(file -> known.contains(file.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
