package org.parasift.builder.development;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.parasift.train.internal.wording.ReadLog;

/** A set in one file whose texts form named groups, with one result for each group. */
interface GroupedSet<T> extends DevelopmentSet {
    String file();

    /** Returns the texts by group, and adds the file's hash to {@code hashes}. */
    Map<String, List<T>> read(Path path, Map<String, String> hashes) throws IOException;

    /** Scores both models on one group. */
    SetResult score(String group, List<T> texts, ModelPair models, TrainingOverlap overlap, long seed);

    @Override
    default List<String> files() {
        return List.of(file());
    }

    @Override
    default List<SetResult> compare(Path folder, ModelPair models, long seed, List<ReadLog> notices)
            throws IOException {
        Map<String, String> hashes = new HashMap<>();
        Map<String, List<T>> groups = read(folder.resolve(file()), hashes);
        TrainingOverlap overlap = TrainingOverlap.ofFile(hashes, models);
        return groups.entrySet().stream()
                .map(group -> score(group.getKey(), group.getValue(), models, overlap, seed))
                .toList();
    }
}
