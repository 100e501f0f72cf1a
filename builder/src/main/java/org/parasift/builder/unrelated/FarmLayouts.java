package org.parasift.builder.unrelated;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.parasift.builder.examples.Prose;
import org.parasift.builder.unrelated.Text.Kind;
import org.parasift.builder.unrelated.Text.Line;
import org.parasift.builder.unrelated.Text.Subject;

/**
 * Lays real articles out as content farms do. The sentences of the story are in random order, and between them are the
 * headlines of other stories. Some of these have a body: a few sentences from anywhere in their own story.
 */
final class FarmLayouts {
    private static final int MIN_WORDS = 7;
    private static final int MIN_SENTENCES = 8;
    private static final int MAX_SENTENCES = 30;

    private final List<TitledStory> stories;
    private final Map<Subject, List<TitledStory>> bySubject;
    private final SplittableRandom random;

    FarmLayouts(List<TitledStory> all, SplittableRandom random) {
        this.stories = all.stream()
                .filter(story -> sentences(story).size() >= MIN_SENTENCES)
                .toList();
        this.bySubject = stories.stream().collect(Collectors.groupingBy(TitledStory::subject));
        this.random = random;
    }

    /** Returns one text for each story that is long enough. */
    List<List<Line>> generate() {
        return stories.stream().map(this::layOut).toList();
    }

    private List<Line> layOut(TitledStory host) {
        List<Line> lines = new ArrayList<>(List.of(new Line(Kind.STORY, host.title())));
        List<String> sentences = shuffledSentences(host);
        for (int left = random.nextInt(6, 18); left > 0 && !sentences.isEmpty(); left--) {
            lines.add(new Line(Kind.STORY, take(sentences, random.nextInt(3) == 0 ? 2 : 1)));
        }
        // From the end, so that no insertion divides another.
        for (int at = lines.size() - random.nextInt(5); at >= 3; at -= random.nextInt(4, 12)) {
            lines.addAll(at, insertion(host));
        }
        return lines;
    }

    /** Half of the insertions are on the host's subject, and so share some of its words. */
    private List<Line> insertion(TitledStory host) {
        List<TitledStory> donors = random.nextBoolean() ? bySubject.getOrDefault(host.subject(), stories) : stories;
        TitledStory donor = donors.get(random.nextInt(donors.size()));
        if (donor.title().equals(host.title())) {
            return List.of();
        }
        Line headline = new Line(Kind.MISPLACED, donor.title());
        return random.nextBoolean()
                ? List.of(headline)
                : List.of(headline, new Line(Kind.MISPLACED, take(shuffledSentences(donor), random.nextInt(1, 4))));
    }

    private List<String> shuffledSentences(TitledStory story) {
        List<String> sentences = new ArrayList<>(sentences(story));
        Collections.shuffle(sentences, new Random(random.nextLong()));
        return sentences;
    }

    private static List<String> sentences(TitledStory story) {
        return story.story().stream()
                .flatMap(paragraph -> Prose.sentences(paragraph).stream())
                .filter(sentence -> Prose.isProse(sentence, MIN_WORDS))
                .distinct()
                .limit(MAX_SENTENCES)
                .toList();
    }

    /** Removes the first sentences from a list, and joins them. */
    private static String take(List<String> sentences, int count) {
        List<String> first = sentences.subList(0, Math.min(count, sentences.size()));
        String paragraph = String.join(" ", first);
        first.clear();
        return paragraph;
    }
}
