package org.parasift.classify.internal.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.parasift.features.text.Chars;

/**
 * Finds the linked items of a list that belongs to the story. A sentence introduces such a list, and its items are names,
 * or only some of them are links. Without a colon, it must also be numbered. A list of teasers has headlines, all of
 * which are links.
 */
final class IntroducedLists {
    /** A shorter introduction is a label, such as {@code Related topics:}. */
    private static final int SHORTEST_INTRODUCTION = 4;

    /** The most words in a name, and its list marker. */
    private static final int LONGEST_NAME = 5;

    private IntroducedLists() {}

    /** Makes these items depend on their introduction, and returns the other passages. */
    static List<Passage> withoutLinkedItems(
            List<Passage> passages, MarkdownLines structure, VisibleText visible, UnscoredLines unscored) {
        if (!visible.hasLinks()) {
            return passages;
        }
        Predicate<Passage> isLink = passage -> visible.isOnlyLinks(passage.start(), passage.end());
        List<Passage> others = new ArrayList<>(passages.size());
        for (int first = 0, end; first < passages.size(); first = end) {
            Passage introduction = passages.get(first);
            others.add(introduction);
            end = first + 1;
            if (!isIntroduction(introduction, structure) || isLink.test(introduction)) {
                continue;
            }
            boolean hasColon = introduction.text().endsWith(":");
            while (end < passages.size()
                    && structure.isListItem(passages.get(end).firstLine().index())
                    && (hasColon || isNumbered(passages.get(end)))) {
                end++;
            }
            List<Passage> items = passages.subList(first + 1, end);
            boolean isStory = !items.stream().allMatch(isLink)
                    || (hasColon && items.stream().allMatch(item -> words(item) <= LONGEST_NAME));
            for (Passage item : items) {
                if (isStory && isLink.test(item)) {
                    item.lines().forEach(line -> unscored.addDependent(line, introduction.firstLine()));
                } else {
                    others.add(item);
                }
            }
        }
        return others;
    }

    private static boolean isIntroduction(Passage passage, MarkdownLines structure) {
        String text = passage.text();
        boolean isComplete = text.endsWith(":")
                || (text.endsWith(".")
                        && !structure.isListItem(passage.firstLine().index()));
        return passage.kind().isProse() && isComplete && words(passage) >= SHORTEST_INTRODUCTION;
    }

    private static boolean isNumbered(Passage item) {
        return Chars.isDigit(item.text().charAt(0));
    }

    private static long words(Passage passage) {
        return 1 + passage.text().chars().filter(c -> c == ' ').count();
    }
}
