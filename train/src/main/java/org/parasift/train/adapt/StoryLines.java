package org.parasift.train.adapt;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.parasift.features.LineMemory;
import org.parasift.features.Page;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;

/**
 * Holds the hashed lines of an article, to find lines that recur on its site. Copies of a story are identified by their longest
 * paragraph and count once, so a reprinted story does not look like boilerplate. Only models with the feature family
 * {@code site-memory} use these counts; all others use {@link org.parasift.classify.TemplateLearner}.
 *
 * @param story the hash of the longest paragraph
 * @param lines the hashes of all lines
 */
public record StoryLines(long story, Set<Long> lines) {
    /** The number of stories in which a line must appear to count as recurring. */
    public static final int LEAST = 4;

    public StoryLines {
        lines = Set.copyOf(lines);
    }

    /** Hashes the lines of an article with the tokenizer of the model that will use them. The page is a reusable buffer. */
    public static StoryLines of(Article article, Page page, Tokenizer tokenizer) {
        page.open(article, tokenizer);
        Set<Long> lines = new HashSet<>();
        long story = 0;
        int longest = 0;
        for (int p = 0; p < page.paragraphs(); p++) {
            long line = LineMemory.lineKey(page, p);
            int length = article.paragraphs().get(p).length();
            if (line != 0 && length > longest) {
                longest = length;
                story = line;
            }
            lines.add(line);
        }
        lines.remove(0L);
        return new StoryLines(story, lines);
    }

    /** Finds the lines that recur in the articles of a single site. */
    public static LineMemory recurring(List<StoryLines> articles) {
        TreeMap<Long, int[]> counts = new TreeMap<>();
        stories(articles).forEach((line, stories) -> count(counts, line, stories.size()));
        return memory(counts);
    }

    /** Finds the lines that recur on each site, given its articles. They also apply to articles whose site is unknown. */
    public static LineMemory recurring(Map<String, List<StoryLines>> sites) {
        TreeMap<Long, int[]> counts = new TreeMap<>();
        long unknown = LineMemory.siteKey("");
        sites.forEach((name, articles) -> stories(articles).forEach((line, stories) -> {
            count(counts, LineMemory.lineKey(line, unknown), stories.size());
            if (!name.isEmpty()) {
                count(counts, LineMemory.lineKey(line, LineMemory.siteKey(name)), stories.size());
            }
        }));
        return memory(counts);
    }

    /** Returns the stories in which each recurring line appears. */
    private static Map<Long, Set<Long>> stories(List<StoryLines> articles) {
        Map<Long, Set<Long>> stories = new HashMap<>();
        for (StoryLines article : articles) {
            article.lines.forEach(line ->
                    stories.computeIfAbsent(line, unseen -> new HashSet<>()).add(article.story));
        }
        stories.values().removeIf(in -> in.size() < LEAST);
        return stories;
    }

    private static void count(TreeMap<Long, int[]> counts, long key, int stories) {
        int[] known = counts.computeIfAbsent(key, unseen -> new int[2]);
        known[0] += stories;
        known[1]++;
    }

    private static LineMemory memory(TreeMap<Long, int[]> counts) {
        return LineMemory.of(
                counts.keySet().stream().mapToLong(Long::longValue).toArray(),
                counts.values().stream().mapToInt(count -> count[0]).toArray(),
                counts.values().stream().mapToInt(count -> count[1]).toArray());
    }
}
