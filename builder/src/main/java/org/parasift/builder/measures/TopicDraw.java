package org.parasift.builder.measures;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.parasift.builder.topic.TopicData;
import org.parasift.train.internal.markup.JsonLines;
import org.parasift.train.internal.topic.TopicArticle;

/** Selects the articles of a development set for the topic by how they were drawn. */
public enum TopicDraw {
    /** Drawn without regard to any prediction. */
    SAMPLED,
    /** Collected because an earlier model dropped them. They would bias a comparison with that model. */
    MISSED;

    /** Reads these articles from a file. */
    public TopicData read(Path file) throws IOException {
        Set<String> missed = new HashSet<>();
        JsonLines.read(file, List.of("id", "text"), new HashMap<>(), (json, line) -> {
            if (json.path("draw").asText().equals("missed")) {
                missed.add(json.path("id").asText());
            }
        });
        TopicData all = TopicData.labelled(file);
        List<TopicArticle> selected = all.articles().stream()
                .filter(article -> this == (missed.contains(article.id()) ? MISSED : SAMPLED))
                .toList();
        return new TopicData(selected, all.hashes());
    }
}
