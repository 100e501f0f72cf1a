package org.parasift.train.news.internal.network;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.parasift.train.news.internal.examples.SyntheticParagraph;

/** Adds short lines of story, made of its own words, so that the network does not take every short line for a teaser. */
final class ShortLines {
    /** A word or number, or a few characters of a script without spaces. */
    private static final Pattern WORD =
            Pattern.compile("[\\u3040-\\u9fff]{1,2}|[\\p{L}\\p{M}\\p{N}&&[^\\u3040-\\u9fff]]+");

    private static final List<String> HEADINGS =
            List.of("%s", "%s", "%s", "%s", "%s", "%s?", "%s:", "“%s”", "## %s", "## %s", "### %s", "**%s**");
    private static final List<String> ITEMS = List.of("%s", "%s", "%s", "• %s", "•%s", "- %s", "%s,", "%s;", "%s.");
    private static final int MIN_WORDS = 12;

    private final SplittableRandom random;

    ShortLines(SplittableRandom random) {
        this.random = random;
    }

    /** Puts a heading above some paragraphs, with words from the paragraph and from elsewhere in the story. */
    void addSubheadings(List<SyntheticParagraph> lines) {
        String frame = pick(HEADINGS);
        int longest = pick(List.of(3, 6, 10));
        for (int at = lines.size() - 1 - random.nextInt(3); at > 1; at -= 2 + random.nextInt(4)) {
            List<String> own = words(lines.get(at));
            List<String> other = words(pick(lines));
            if (own.size() >= MIN_WORDS && other.size() >= MIN_WORDS) {
                List<String> heading = new ArrayList<>();
                for (int length = 1 + random.nextInt(longest); heading.size() < length; ) {
                    heading.addAll(phrase(random.nextInt(3) == 0 ? other : own, 1 + random.nextInt(2)));
                }
                lines.add(at, line(frame, heading));
            }
        }
    }

    /** Breaks a paragraph into a list or into verses. Some items have a label, which may repeat. */
    void addList(List<SyntheticParagraph> lines) {
        int at = random.nextBoolean() ? lines.size() - 1 : random.nextInt(1, lines.size());
        List<String> words = words(lines.get(at));
        if (words.size() < MIN_WORDS) {
            return;
        }
        String frame = pick(ITEMS);
        int longest = pick(List.of(3, 4, 8));
        List<String> labels = new ArrayList<>();
        for (int left = random.nextInt(3) == 0 ? 1 + random.nextInt(4) : 0; left > 0; left--) {
            labels.add(join(phrase(words(pick(lines)), 1 + random.nextInt(2))) + ":");
        }
        lines.remove(at);
        for (int from = 0, item = 0; from < words.size(); item++) {
            int to = Math.min(words.size(), from + 1 + random.nextInt(longest));
            List<String> own =
                    new ArrayList<>(labels.isEmpty() ? List.of() : List.of(labels.get(item % labels.size())));
            own.addAll(words.subList(from, to));
            lines.add(at + item, line(frame, own));
            from = to;
        }
    }

    private static List<String> words(SyntheticParagraph line) {
        return line.sure()
                ? WORD.matcher(line.text()).results().map(MatchResult::group).toList()
                : List.of();
    }

    private List<String> phrase(List<String> words, int length) {
        int start = random.nextInt(Math.max(1, words.size() - length + 1));
        return words.subList(start, Math.min(words.size(), start + length));
    }

    private static SyntheticParagraph line(String frame, List<String> words) {
        String text = join(words);
        return SyntheticParagraph.own(frame.replace("%s", Character.toUpperCase(text.charAt(0)) + text.substring(1)));
    }

    private static String join(List<String> words) {
        boolean isUnspaced = words.stream().anyMatch(word -> word.charAt(0) >= '\u3040' && word.charAt(0) <= '\u9fff');
        return String.join(isUnspaced ? "" : " ", words);
    }

    private <T> T pick(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }
}
