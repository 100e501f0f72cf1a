package org.parasift.builder.generators;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.SyntheticParagraph;

/** Inserts the headlines and leads of other stories, in any language. */
final class OtherStories {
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

    private static final int RELATED_STORIES = 15;

    private OtherStories() {}

    /** Inserts the first paragraph or two of a random story, usually below its headline. */
    static void lead(Draft draft) {
        Draws draws = draft.draws;
        List<Story> stories = draft.pools.stories.in(draft.language());
        // Some stories stay as they are, which shows that the insertion makes the difference.
        if (!stories.isEmpty() && !draws.oneIn(5)) {
            Story story = draws.pick(stories);
            List<SyntheticParagraph> lead = new ArrayList<>();
            if (!draws.oneIn(10)) {
                lead.add(SyntheticParagraph.spam(story.title(), Kinds.TEASER));
            }
            story.lines().stream()
                    .limit(draws.oneIn(5) ? 2 : 1)
                    .forEach(line -> lead.add(SyntheticParagraph.spam(line, Kinds.BLURB)));
            draft.lines.addAll(draws.between(3, draft.lines.size()), lead);
        }
        draft.sometimesSurround();
    }

    static void randomHeadlines(Draft draft) {
        headlines(draft.pools.stories.in(draft.language()), draft);
    }

    /** Inserts one English headline on any topic, in sentence case, which makes it look like a sub-heading. */
    static void loneHeadline(Draft draft) {
        Draws draws = draft.draws;
        List<String> headlines = draft.pools.sources.english().headlines();
        if (!headlines.isEmpty()) {
            String headline = draws.pick(headlines);
            String text = headline.charAt(0) + headline.substring(1).toLowerCase(Locale.ROOT);
            int at = draws.oneIn(4) ? draft.lines.size() : draws.between(2, draft.lines.size());
            draft.lines.add(at, SyntheticParagraph.spam(text, Kinds.TEASER));
        }
    }

    /** Inserts headlines on the same topic, which a lack of shared words does not identify. */
    static void relatedHeadlines(Draft draft) {
        headlines(draft.pools.related.of(draft.host, RELATED_STORIES), draft);
    }

    private static void headlines(List<Story> stories, Draft draft) {
        Draws draws = draft.draws;
        String frame = draws.pick(FRAMES);
        boolean isAtEnd = draws.oneIn(2);
        boolean hasSummaries = isAtEnd && draws.oneIn(4);
        int count = isAtEnd ? draws.between(1, 10) : draws.pick(List.of(1, 1, 1, 2, 3));
        Set<SyntheticParagraph> teasers = new LinkedHashSet<>();
        List<Pools.Line> headings = draft.pools.pointers.in(draft.language());
        if (count > 1 && !headings.isEmpty() && draws.oneIn(3)) {
            teasers.add(draws.pick(headings).paragraph());
        }
        for (int i = 0; i < count && !stories.isEmpty(); i++) {
            Story story = draws.pick(stories);
            teasers.add(SyntheticParagraph.spam(frame.replace("%s", story.title()), Kinds.TEASER));
            if (hasSummaries) {
                // With a full stop, a summary could be an item of a round-up.
                String summary = Draft.firstSentence(story.lines().getFirst()).replaceFirst("\\p{P}+$", "");
                teasers.add(SyntheticParagraph.spam(summary, Kinds.BLURB));
            }
        }
        draft.lines.addAll(isAtEnd ? draft.lines.size() : draws.between(2, draft.lines.size()), teasers);
        draft.sometimesSurround();
    }
}
