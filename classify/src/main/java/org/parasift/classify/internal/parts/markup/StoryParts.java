package org.parasift.classify.internal.parts.markup;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the headline, standfirst and captions. Public ground truth usually omits them, so they cannot be learned; these
 * rules place them relative to the body that the model found.
 */
public final class StoryParts {
    public enum Part {
        /** The model decides. */
        NONE,
        HEADLINE,
        STANDFIRST,
        CAPTION,
        /** A caption of something other than the story, or a bare credit. */
        OTHER_CAPTION,
        /** A cell of a data table within the story. */
        TABLE,
        /** An exact copy of an earlier paragraph of the story. */
        REPEAT,
        /** One of several reader comments after the story. */
        COMMENT;

        /** Returns whether the block is dropped whatever its score. */
        public boolean isSpam() {
            return this == REPEAT || this == COMMENT;
        }

        /** Returns whether the block is kept whatever its score. */
        public boolean isStory() {
            return this != NONE && this != OTHER_CAPTION && !isSpam();
        }

        /** Returns whether the block can be in the body. */
        public boolean isBody() {
            return this == NONE || this == TABLE || isSpam();
        }
    }

    private static final int TABLE = BlockLayout.mark("tag:table");
    private static final int FIGCAPTION = BlockLayout.mark("tag:figcaption");
    private static final int CAPTION = BlockLayout.mark("class:caption");
    private static final int CREDIT = BlockLayout.mark("class:credit");
    private static final int STANDFIRST = BlockLayout.mark("class:standfirst");
    private static final long CREDIT_CUE = BlockText.cue("credit");
    private static final int[] ELSEWHERE = Stream.of(
                    "tag:aside",
                    "tag:nav",
                    "tag:footer",
                    "class:related",
                    "class:teaser",
                    "class:promo",
                    "class:subscribe",
                    "class:comment",
                    "class:author",
                    "class:share",
                    "class:dialog")
            .mapToInt(BlockLayout::mark)
            .toArray();

    /** How many blocks after the headline a standfirst can be. */
    private static final int NEAR = 12;

    private static final int SHORTEST_CAPTION = 25;
    private static final int SHORTEST_STANDFIRST = 40;
    private static final int SHORTEST_STORY = 250;
    private static final int COMMENT = BlockLayout.mark("class:comment");
    private static final int LONGEST = 600;

    private StoryParts() {}

    /** Returns the part of each block, given which blocks are story text according to the model or the ground truth. */
    public static Part[] of(BlockFeatures page, boolean[] story) {
        Part[] parts = new Part[page.count()];
        Arrays.fill(parts, Part.NONE);
        int first = -1;
        int last = -1;
        for (int i = 0; i < parts.length; i++) {
            if (story[i] && i != page.headline && !isCaption(page, i)) {
                first = first < 0 ? i : first;
                last = i;
            }
        }
        Sums body = new Sums(parts.length, i -> story[i] && !isCaption(page, i) ? page.size(i) : 0);
        Sums captions = new Sums(parts.length, i -> story[i] && isCaption(page, i) ? page.size(i) : 0);
        // In a photo essay the captions are the body.
        boolean essay = captions.total() > body.total();
        int start = page.headline >= 0 && page.headline < first ? Math.max(page.headline, first - 60) : first;
        for (int i = 0; i < parts.length; i++) {
            if (isCaption(page, i) && !(essay && story[i])) {
                boolean own = i >= start - 3
                        && i <= last + 1
                        && first >= 0
                        && isDescriptive(page, i)
                        && !isElsewhere(page, i, body);
                parts[i] = own ? Part.CAPTION : Part.OTHER_CAPTION;
            }
        }
        Sums links = new Sums(parts.length, i -> page.link(i) * page.size(i));
        Sums size = new Sums(parts.length, page::size);
        for (int i = first + 1; first >= 0 && i < parts.length; i++) {
            int table = page.layout.nearest(i, TABLE);
            int from = page.layout.from[table];
            int to = page.layout.to[table];
            boolean within =
                    to <= last || (from <= last + 1 && page.layout.wider[table] == page.layout.container[last]);
            if (table != 0
                    && from > first
                    && within
                    && to - from >= 4
                    && links.of(from, to) < 0.3 * size.of(from, to)
                    && parts[i] == Part.NONE
                    && !isElsewhere(page, i, body)) {
                parts[i] = Part.TABLE;
            }
        }
        if (page.headline >= 0) {
            parts[page.headline] = Part.HEADLINE;
            int standfirst = standfirst(page, parts, story, body);
            if (standfirst >= 0) {
                parts[standfirst] = Part.STANDFIRST;
            }
        }
        markSpam(page, story, parts);
        return parts;
    }

    /** Marks repeats and comments that the model takes for the story, as it does when they outweigh a short one. */
    private static void markSpam(BlockFeatures page, boolean[] story, Part[] parts) {
        double before = 0;
        int comments = 0;
        int previous = 0;
        boolean[] comment = new boolean[parts.length];
        boolean[] inNewSection = inNewSection(page, story);
        for (int i = 0; i < parts.length; i++) {
            if (parts[i] != Part.NONE) {
                continue;
            }
            int original = page.text.original[i];
            int box = page.layout.nearest(i, COMMENT);
            if (!story[i]) {
                // A comment with a score near 0 would otherwise be the only one that is kept, for review.
                comment[i] = comments > 0 && box != 0 && page.layout.from[box] > page.headline;
            } else if (original < i
                    && !(page.withRoles && (inNewSection[i] || BlockRoles.isInNewPlace(page, i)))
                    && story[original]
                    && parts[original].isBody()
                    && page.size(i) > BlockFeatures.PROSE) {
                parts[i] = Part.REPEAT;
            } else if (box == 0 || page.layout.from[box] <= page.headline) {
                before += page.prose.at(i);
            } else if (before >= SHORTEST_STORY && box != page.layout.element[i]) {
                comment[i] = true;
                comments += box == previous ? 0 : 1;
                previous = box;
            }
        }
        // A single container of that name may hold an opinion piece.
        for (int i = 0; i < parts.length && comments > 1; i++) {
            parts[i] = comment[i] ? Part.COMMENT : parts[i];
        }
    }

    /**
     * Finds the copies that are the first in their section, such as the same report for another region. Both the copy and
     * its heading must have the style of the originals, which rules out pull quotes and summary boxes.
     */
    private static boolean[] inNewSection(BlockFeatures page, boolean[] story) {
        record Occurrence(int text, int heading) {}
        Set<Occurrence> seen = new HashSet<>();
        int[] style = page.layout.sameStyle;
        int[] headings = new int[story.length];
        boolean[] inNewSection = new boolean[story.length];
        int heading = -1;
        for (int i = 0; i < story.length; i++) {
            heading = story[i] && isSubheading(page, i) ? i : heading;
            headings[i] = heading;
            int original = page.text.original[i];
            if (story[i] && headings[original] >= 0 && heading != i) {
                inNewSection[i] = seen.add(new Occurrence(original, page.text.original[heading]))
                        && style[i] == style[original]
                        && style[heading] == style[headings[original]];
            }
        }
        return inNewSection;
    }

    private static boolean isSubheading(BlockFeatures page, int block) {
        PageTree.Block line = page.blocks.get(block);
        boolean boldLine =
                line.bold() > 0.9 && page.size(block) <= BlockFeatures.PROSE && !PlaceColumns.endsSentence(line.text());
        return block != page.headline && (page.headingLevel(block) > 0 || boldLine);
    }

    private static int standfirst(BlockFeatures page, Part[] parts, boolean[] story, Sums body) {
        for (int i = page.headline + 1; i < Math.min(parts.length, page.headline + NEAR); i++) {
            if (parts[i] != Part.NONE
                    || page.size(i) < SHORTEST_STANDFIRST
                    || page.size(i) > LONGEST
                    || page.link(i) > 0.5
                    || (page.title[i] > 0.9 && page.repeated[i] > 0.9)
                    || isElsewhere(page, i, body)) {
                continue;
            }
            // A first paragraph often doubles as the description, but it has the style of the body.
            boolean apart = !story[i] || !sharesStyle(page, i, story);
            boolean subheading = i == page.headline + 1 && page.headingLevel(i) > 0;
            if (apart
                    && body.fraction(i, i + 1) < 0.5
                    && (page.layout.isOwn(i, STANDFIRST) || page.description[i] > 0.7 || subheading)) {
                return i;
            }
            if (story[i] && page.size(i) > BlockFeatures.PROSE) {
                break;
            }
        }
        return -1;
    }

    private static boolean sharesStyle(BlockFeatures page, int block, boolean[] story) {
        int[] style = page.layout.sameStyle;
        return IntStream.range(block + 1, story.length).anyMatch(i -> story[i] && style[i] == style[block]);
    }

    private static boolean isCaption(BlockFeatures page, int block) {
        int figcaption = page.layout.nearest(block, FIGCAPTION);
        return (figcaption != 0 && page.layout.blocks(figcaption) <= 8) || page.layout.isOwn(block, CAPTION);
    }

    private static boolean isDescriptive(BlockFeatures page, int block) {
        boolean credit = (page.layout.nearest(block, CREDIT) > page.layout.nearest(block, CAPTION)
                        && page.layout.isOwn(block, CREDIT))
                || page.text.has(block, CREDIT_CUE)
                || page.blocks.get(block).text().startsWith("©");
        return page.size(block) >= (credit ? 60 : SHORTEST_CAPTION)
                && page.link(block) < 0.7
                && page.text.original[block] == block;
    }

    /** Returns whether a block is in a box of another kind that does not also contain the story. */
    private static boolean isElsewhere(BlockFeatures page, int block, Sums body) {
        for (int mark : ELSEWHERE) {
            int e = page.layout.nearest(block, mark);
            boolean withHeadline = page.layout.from[e] <= page.headline && page.headline < page.layout.to[e];
            if (e != 0 && !withHeadline && body.fraction(page.layout.from[e], page.layout.to[e]) < 0.2) {
                return true;
            }
        }
        return false;
    }
}
