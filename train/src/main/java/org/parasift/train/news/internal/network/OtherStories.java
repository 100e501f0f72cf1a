package org.parasift.train.news.internal.network;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.parasift.train.news.internal.examples.Kinds;
import org.parasift.train.news.internal.examples.SyntheticParagraph;
import org.parasift.train.news.internal.network.NetworkData.Story;

/** Draws the headlines, leads and articles that sites put into a story, in one language. */
final class OtherStories {
    private static final int MAX_LEAD = 500;

    /** Matches the words before a headline, such as {@code Lire aussi :}. */
    private static final Pattern POINTER = Pattern.compile("^[^\\d:：.]{4,24}?(?=\\s?[:：]\\s?\\D{15})");

    private static final List<String> FRAMES = List.of(
            "%s",
            "%s",
            "%s",
            "• %s",
            "- %s",
            "- %s",
            "・%s",
            "→ %s",
            "[%s](https://example.org/a)",
            "- [%s](https://example.org/a)",
            "### [%s](https://example.org/a)");

    private final List<Story> stories;
    private final List<String> pointers;
    private final SplittableRandom random;

    /** Collects the stories with a headline and a lead, and the pointers in the boilerplate of some texts. */
    OtherStories(List<Story> stories, List<LabelledText> texts, SplittableRandom random) {
        this.stories = stories.stream()
                .filter(story -> !story.title().isEmpty() && !prose(story).isEmpty())
                .toList();
        this.pointers = texts.stream()
                .flatMap(text -> text.lines().stream())
                .filter(line -> line.spam() && line.kind().equals(Kinds.TEASER))
                .flatMap(line -> POINTER.matcher(line.text()).results().map(MatchResult::group))
                .filter(pointer -> pointer.split(" ", -1).length <= 3)
                .toList();
        this.random = random;
    }

    private static List<String> prose(Story story) {
        return story.lines().stream()
                .filter(line -> story.isProse(line) && line.length() <= MAX_LEAD && !line.contains(story.title()))
                .toList();
    }

    boolean isEmpty() {
        return stories.isEmpty();
    }

    /** Returns the first paragraph or two of a story, usually below its headline. */
    List<SyntheticParagraph> lead(String site) {
        Story story = story(site);
        List<SyntheticParagraph> lines = new ArrayList<>();
        if (random.nextInt(story.language().equals("en") ? 4 : 8) > 0) {
            lines.add(SyntheticParagraph.spam(story.title(), Kinds.TEASER));
        }
        prose(story).stream()
                .limit(random.nextInt(5) == 0 ? 2 : 1)
                .forEach(line -> lines.add(SyntheticParagraph.spam(line, Kinds.BLURB)));
        return lines;
    }

    /** Returns one or more headlines in one format. */
    List<SyntheticParagraph> headlines() {
        boolean points = !pointers.isEmpty() && random.nextInt(4) == 0;
        String frame = points ? pick(pointers) + pick(List.of(": ", ": ", " ", " | ")) + "%s" : pick(FRAMES);
        List<SyntheticParagraph> lines = new ArrayList<>();
        for (int left = points ? 1 : pick(List.of(1, 1, 1, 2, 3, 5)); left > 0; left--) {
            lines.add(SyntheticParagraph.spam(frame.replace("%s", pick(stories).title()), Kinds.TEASER));
        }
        return lines;
    }

    /** Returns a whole article, as sites append it that load the next one while the reader scrolls. */
    List<SyntheticParagraph> article(String site) {
        Story story = story(site);
        List<SyntheticParagraph> lines = new ArrayList<>(List.of(SyntheticParagraph.spam(story.title(), Kinds.TEASER)));
        story.lines().stream()
                .limit(3 + random.nextInt(25))
                .forEach(line -> lines.add(SyntheticParagraph.spam(line, Kinds.BLURB)));
        return lines;
    }

    /** Prefers another site, which is less likely to report the same event. */
    private Story story(String site) {
        Story story = pick(stories);
        return story.site().equals(site) ? pick(stories) : story;
    }

    private <T> T pick(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }
}
