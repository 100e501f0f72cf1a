package org.parasift.builder.development;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.parasift.builder.measures.SplicedArticle;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.markup.JsonLines;
import org.parasift.train.internal.wording.ReadLog;

/**
 * The story lines of labelled articles, with the headline and lead of another story inside. That story is from another
 * site and in the same language. The articles do not depend on the comparison's seed.
 *
 * @param file the JSONL file with the titles and languages of the labelled articles
 */
record SplicedSet(ParagraphSet source, String file) implements DevelopmentSet {
    private static final long SEED = 1;
    private static final int COPIES = 3;
    private static final int LINES_BEFORE = 3;
    private static final int MIN_LEAD_CHARS = 80;
    private static final int MAX_LEAD_CHARS = 450;

    private record Header(String title, String language) {}

    /** The lines of an article that are certainly story. */
    private record Story(String id, int site, Header header, List<String> lines) {
        /** Returns the headline and the first paragraph of prose, or nothing if either is missing. */
        List<String> teaser() {
            return lines.stream()
                    .filter(line -> line.length() >= MIN_LEAD_CHARS && line.length() <= MAX_LEAD_CHARS)
                    .filter(line ->
                            !header.title.isEmpty() && !line.contains(header.title) && !header.title.contains(line))
                    .findFirst()
                    .map(lead -> List.of(header.title, lead))
                    .orElse(List.of());
        }
    }

    @Override
    public List<String> files() {
        return List.of(file, source.file());
    }

    @Override
    public List<SetResult> compare(Path folder, ModelPair models, long seed, List<ReadLog> notices) throws IOException {
        Map<String, Header> headers = new HashMap<>();
        JsonLines.read(folder.resolve(file), List.of("id"), new HashMap<>(), (json, line) -> {
            String title =
                    json.path("title").asText("").replaceAll("(?U)\\s+", " ").strip();
            headers.put(
                    json.path("id").asText(),
                    new Header(title, json.path("language").asText("")));
        });
        return source.unseen(folder, models).flatMap(rows -> splice(rows, stories(rows, headers))).stream()
                .map(rows -> LineMetrics.score(source.title() + ", spliced", file, rows, models, seed))
                .toList();
    }

    private static List<Story> stories(UnseenRows rows, Map<String, Header> headers) {
        List<Story> stories = new ArrayList<>();
        for (List<Example> article : rows.articles()) {
            String id = article.getFirst().article().id();
            List<String> lines = UnseenRows.storyLines(article);
            stories.add(new Story(
                    id, rows.sites().of(article.getFirst()), headers.getOrDefault(id, new Header("", "")), lines));
        }
        return stories;
    }

    /** Returns empty if no story has a donor. Each spliced article is resampled with the site of its host. */
    private static Optional<UnseenRows> splice(UnseenRows source, List<Story> stories) {
        List<Example> rows = new ArrayList<>();
        Map<String, Integer> siteOf = new HashMap<>();
        for (Story host : stories) {
            List<List<String>> teasers = stories.stream()
                    .filter(donor -> donor.site != host.site && donor.header.language.equals(host.header.language))
                    .map(Story::teaser)
                    .filter(teaser -> !teaser.isEmpty())
                    .toList();
            if (teasers.isEmpty() || host.lines.size() <= LINES_BEFORE) {
                continue;
            }
            for (int copy = 0; copy < COPIES; copy++) {
                String id = host.id + " " + copy;
                rows.addAll(splice(id, host, teasers));
                siteOf.put(id, host.site);
            }
        }
        return source.derive(rows, siteOf);
    }

    private static List<Example> splice(String id, Story host, List<List<String>> teasers) {
        SplittableRandom random = SplicedArticle.random(id, SEED);
        SplicedArticle article = new SplicedArticle(List.of());
        article.insertStory(0, "", host.lines);
        article.insert(random.nextInt(LINES_BEFORE, article.size()), "teaser", SplicedArticle.pick(teasers, random));
        return article.rows(id, "");
    }
}
