package org.parasift.builder.development;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.parasift.builder.development.ChangedDecisions.Unit;
import org.parasift.builder.development.Metric.Kind;
import org.parasift.classify.CleanedArticle;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.markup.JsonLines;

/**
 * Articles and single paragraphs whose lines are in groups, such as {@code unrelated} and {@code digression}. They are
 * cleaned with the topic filter, and resampled by article. A line counts as kept only if all of it is.
 */
record UnrelatedSet(String file) implements GroupedSet<UnrelatedSet.Text> {
    private static final String NOTICES = "notice, teaser";

    /** The groups that should be removed. The others are story, and a line without a group is not scored. */
    private static final Set<String> SPAM = Set.of("unrelated", "spam", NOTICES);

    record Text(Article article, List<String> groups) {}

    @Override
    public SetResult score(String name, List<Text> texts, ModelPair models, TrainingOverlap overlap, long seed) {
        Map<String, List<Observation<Double>>> hits = hitsByGroup(texts, models);
        return new SetResult(
                "Unrelated, " + name,
                file,
                texts.size(),
                "article",
                texts.size(),
                overlap,
                metrics(hits, seed),
                List.of(),
                Optional.of(changedDecisions(hits)));
    }

    @Override
    public Map<String, List<Text>> read(Path path, Map<String, String> hashes) throws IOException {
        Map<String, List<Text>> sets = new TreeMap<>();
        JsonLines.read(path, List.of("set"), hashes, (json, number) -> {
            List<String> lines = new ArrayList<>();
            List<String> groups = new ArrayList<>();
            for (JsonNode line : json.path("lines")) {
                Article own = ParagraphSplitter.split("", line.path(0).asText());
                own.paragraphs().forEach(paragraph -> lines.add(own.text(paragraph)));
                groups.addAll(Collections.nCopies(
                        own.paragraphs().size(), line.path(1).asText()));
            }
            if (lines.isEmpty()) {
                throw new InputException(path.toString(), number, "no text", "lines of [text, group]");
            }
            sets.computeIfAbsent(json.path("set").asText(), name -> new ArrayList<>())
                    .add(new Text(Article.of("", lines), groups));
        });
        return sets;
    }

    private static Map<String, List<Observation<Double>>> hitsByGroup(List<Text> texts, ModelPair models) {
        Map<String, List<Observation<Double>>> byGroup = new TreeMap<>();
        for (int i = 0; i < texts.size(); i++) {
            Text text = texts.get(i);
            CleanedArticle a = models.a().cleaner().clean(text.article);
            CleanedArticle b = models.b().cleaner().clean(text.article);
            for (int line = 0; line < text.groups.size(); line++) {
                byGroup.computeIfAbsent(text.groups.get(line), group -> new ArrayList<>())
                        .add(new Observation<>(i, hit(text, line, a), hit(text, line, b)));
            }
        }
        byGroup.remove("");
        return byGroup;
    }

    private static List<Metric> metrics(Map<String, List<Observation<Double>>> byGroup, long seed) {
        List<Metric> metrics = new ArrayList<>();
        byGroup.forEach((group, hits) -> metrics.add(
                SPAM.contains(group)
                        ? Metrics.mean((group.equals(NOTICES) ? "notices" : group) + " removed", Kind.OTHER, hits, seed)
                        : Metrics.mean(
                                (group.equals("digression") ? "digressions" : "story") + " kept",
                                Kind.STORY,
                                hits,
                                seed)));
        return metrics;
    }

    private static ChangedDecisions changedDecisions(Map<String, List<Observation<Double>>> byGroup) {
        List<Observation<Double>> story = new ArrayList<>();
        List<Observation<Double>> spam = new ArrayList<>();
        byGroup.forEach((group, hits) -> (SPAM.contains(group) ? spam : story).addAll(hits));
        return ChangedDecisions.of(Unit.LINE, story, spam);
    }

    private static double hit(Text text, int line, CleanedArticle cleaned) {
        boolean isKept = cleaned.text(line).equals(text.article.text(line));
        return isKept != SPAM.contains(text.groups.get(line)) ? 1 : 0;
    }
}
