package org.parasift.classify.internal.parts.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.parasift.features.internal.text.Chars;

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

    /** Makes these items depend on their introduction, and returns the other paragraphs. */
    static List<VisibleParagraph> withoutLinkedItems(
            List<VisibleParagraph> paragraphs, MarkdownLines structure, VisibleText visible, UnscoredLines unscored) {
        if (!visible.hasLinks()) {
            return paragraphs;
        }
        Predicate<VisibleParagraph> isLink = paragraph -> visible.isOnlyLinks(paragraph.start(), paragraph.end());
        List<VisibleParagraph> others = new ArrayList<>(paragraphs.size());
        for (int first = 0, end; first < paragraphs.size(); first = end) {
            VisibleParagraph introduction = paragraphs.get(first);
            others.add(introduction);
            end = first + 1;
            if (!isIntroduction(introduction, structure) || isLink.test(introduction)) {
                continue;
            }
            boolean hasColon = introduction.text().endsWith(":");
            while (end < paragraphs.size()
                    && structure.isListItem(paragraphs.get(end).firstLine().index())
                    && (hasColon || isNumbered(paragraphs.get(end)))) {
                end++;
            }
            List<VisibleParagraph> items = paragraphs.subList(first + 1, end);
            boolean isStory = !items.stream().allMatch(isLink)
                    || (hasColon && items.stream().allMatch(item -> words(item) <= LONGEST_NAME));
            for (VisibleParagraph item : items) {
                if (isStory && isLink.test(item)) {
                    item.lines().forEach(line -> unscored.addDependent(line, introduction.firstLine()));
                } else {
                    others.add(item);
                }
            }
        }
        return others;
    }

    private static boolean isIntroduction(VisibleParagraph paragraph, MarkdownLines structure) {
        String text = paragraph.text();
        boolean isComplete = text.endsWith(":")
                || (text.endsWith(".")
                        && !structure.isListItem(paragraph.firstLine().index()));
        return paragraph.kind().isProse() && isComplete && words(paragraph) >= SHORTEST_INTRODUCTION;
    }

    private static boolean isNumbered(VisibleParagraph item) {
        return Chars.isDigit(item.text().charAt(0));
    }

    private static long words(VisibleParagraph paragraph) {
        return 1 + paragraph.text().chars().filter(c -> c == ' ').count();
    }
}
