package org.parasift.builder.unrelated;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.parasift.builder.unrelated.Text.Kind;
import org.parasift.builder.unrelated.Text.Line;
import org.parasift.builder.unrelated.Text.Subject;
import org.parasift.train.internal.settings.Settings;

/** Generates training articles from the texts of one fold: as they are, shortened, and with unrelated paragraphs inside. */
final class Insertions {
    /** The numbers of paragraphs to insert, which are equally likely. */
    private static final List<Integer> COUNTS = List.of(1, 1, 1, 2, 2, 3, 5);

    private static final int SHORTEST = 3;
    private static final int LONGEST_SHORT = 8;

    private final Map<Pool, List<Line>> pools = new HashMap<>();
    private final SplittableRandom random;
    private final Settings settings;

    private record Pool(String language, boolean isWritten, boolean onlyAdvertisements) {}

    Insertions(List<Text> texts, Settings settings, SplittableRandom random) {
        this.random = random;
        this.settings = settings;
        for (Text text : texts) {
            for (Line line : text.lines()) {
                if (line.kind() == Kind.ADVERTISEMENT) {
                    pool(text.language(), text.isWritten(), true).add(line);
                }
                if (line.kind() == Kind.ADVERTISEMENT || line.kind() == Kind.SOFT_NEWS) {
                    pool(text.language(), text.isWritten(), false).add(line);
                }
            }
        }
    }

    private List<Line> pool(String language, boolean isWritten, boolean onlyAdvertisements) {
        return pools.computeIfAbsent(new Pool(language, isWritten, onlyAdvertisements), key -> new ArrayList<>());
    }

    /** Returns an article and its variants. */
    List<Text> variants(Text article) {
        List<Line> story =
                article.lines().stream().filter(line -> !line.kind().isSpam()).toList();
        if (story.size() < 2) {
            return List.of();
        }
        List<Text> variants = new ArrayList<>(List.of(article));
        if (article.isWritten()) {
            variants.add(article.with(story));
        } else if (story.size() > LONGEST_SHORT && random.nextBoolean()) {
            story = story.subList(random.nextInt(2), random.nextInt(SHORTEST, LONGEST_SHORT + 1));
            variants.add(article.with(story));
        }
        if (article.subject() == Subject.GEOPOLITICS
                || random.nextDouble() < settings.number("unrelated.article.other-topic-fraction")) {
            variants.add(withInsertions(article.with(story)));
        }
        return List.copyOf(variants);
    }

    /** A story on an unknown topic gets only advertisements, because soft news could be on its own topic. */
    private Text withInsertions(Text story) {
        List<Line> lines = new ArrayList<>(story.lines());
        int count = Math.min(lines.size(), COUNTS.get(random.nextInt(COUNTS.size())));
        for (int i = 0; i < count; i++) {
            List<Line> pool = pool(story.language(), random.nextBoolean(), story.subject() == Subject.ANY);
            if (!pool.isEmpty()) {
                lines.add(random.nextInt(lines.size() + 1), pool.get(random.nextInt(pool.size())));
            }
        }
        return story.with(lines);
    }
}
