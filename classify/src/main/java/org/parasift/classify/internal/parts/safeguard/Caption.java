package org.parasift.classify.internal.parts.safeguard;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.classify.internal.text.lines.LineForm;
import org.parasift.classify.internal.text.units.SourceRange;
import org.parasift.classify.internal.text.units.UnitLayout;

/**
 * A paragraph that has the same words as the description of the Markdown image beside it.
 *
 * @param image the unit of the image
 * @param first the paragraph's first unit
 * @param end the end of its units, exclusive
 * @param linksToPage whether the image links to something other than a picture, as a teaser does
 */
public record Caption(int image, int first, int end, boolean linksToPage) {
    /** The start of an image line. The group is the bracket of a link around the image. */
    private static final Pattern IMAGE = Pattern.compile("[\\s>*_+-]*+(\\[\\s*+)?!\\[");

    private static final Pattern LINK = Pattern.compile("\\[([^\\[\\]]++)][(\\[]");

    /** Punctuation, and the number that Jina Reader gives each image. */
    private static final Pattern IGNORED = Pattern.compile("^Image \\d+:|[^\\p{L}\\p{N}]+");

    /** A description with fewer letters may be a name that the next paragraph happens to mention. */
    private static final int DISTINCTIVE = 30;

    /** A longer text is not a description. */
    private static final int MAX_LENGTH = 1000;

    /** A line of up to this length, such as a credit, may separate an image from its caption. */
    private static final int LONGEST_CREDIT = 60;

    /** Finds the captions of an article, given its source text. */
    public static List<Caption> findAll(UnitLayout units, String source) {
        List<Caption> captions = new ArrayList<>();
        List<SourceRange> ranges = units.ranges();
        for (int i = 0; i < ranges.size(); i++) {
            SourceRange range = ranges.get(i);
            if (range.role() != SourceRange.Role.CONTENT || !isOnlyLinks(units, range.unit())) {
                continue;
            }
            int last = i;
            while (last + 1 < ranges.size()
                    && ranges.get(last + 1).role() == range.role()
                    && ranges.get(last + 1).unit() == range.unit()) {
                last++;
            }
            int firstRange = i;
            int lastRange = last;
            of(
                            units,
                            range.unit(),
                            source.substring(range.start(), ranges.get(last).end()))
                    .filter(caption -> !caption.isLinked(units, source, caption.line(ranges, firstRange, lastRange)))
                    .ifPresent(captions::add);
            i = last;
        }
        return captions;
    }

    /** Returns the paragraph's line that is nearest to the image, given the image's ranges. */
    private SourceRange line(List<SourceRange> ranges, int firstRange, int lastRange) {
        return ranges.get(
                first > image ? Math.min(ranges.size() - 1, lastRange + first - image) : Math.max(0, firstRange - 1));
    }

    private static Optional<Caption> of(UnitLayout units, int image, String markdown) {
        Matcher start = IMAGE.matcher(markdown);
        if (!start.lookingAt() || units.layout().text(image).length() > MAX_LENGTH) {
            return Optional.empty();
        }
        boolean linksToPage = start.group(1) != null
                && !Wordlist.PICTURE_FILE.matcher(markdown).find(markdown.lastIndexOf(']') + 1);
        return beside(units, image, 1, linksToPage)
                .or(() -> beside(units, image, -1, linksToPage))
                .or(() -> beside(units, image, 2, linksToPage)
                        .filter(caption -> units.layout().text(image + 1).length() <= LONGEST_CREDIT));
    }

    private static Optional<Caption> beside(UnitLayout units, int image, int distance, boolean linksToPage) {
        int near = image + distance;
        int step = Integer.signum(distance);
        if (near < 0 || near >= units.layout().article().paragraphs().size() || isOnlyLinks(units, near)) {
            return Optional.empty();
        }
        int far = near;
        while (shareParagraph(units, near, far + step)) {
            far += step;
        }
        Caption candidate = new Caption(image, Math.min(near, far), Math.max(near, far) + 1, linksToPage);
        return candidate.repeatsDescription(units) ? Optional.of(candidate) : Optional.empty();
    }

    private static boolean shareParagraph(UnitLayout units, int unit, int other) {
        return other >= 0
                && other < units.segments().size()
                && units.segments().get(other).line()
                        == units.segments().get(unit).line();
    }

    /** Either text may have a credit that the other lacks, and the description may be cut short. */
    private boolean repeatsDescription(UnitLayout units) {
        String description = letters(units, image);
        String text = paragraphLetters(units);
        if (description.length() > text.length()) {
            return (text.length() >= DISTINCTIVE || 3 * text.length() >= 2 * description.length())
                    && description.contains(text);
        }
        return (description.length() >= DISTINCTIVE || 3 * description.length() > text.length())
                && text.contains(description);
    }

    /** Returns whether the description adds more than a credit to the paragraph. */
    public boolean descriptionSaysMore(UnitLayout units) {
        String text = paragraphLetters(units);
        int start = letters(units, image).indexOf(text);
        String description = units.layout().text(image);
        return start >= 0
                && Wordlist.ORDINARY_WORD
                        .matcher(description)
                        .results()
                        .mapToInt(word ->
                                letters(description.substring(0, word.start())).length())
                        .anyMatch(position -> position < start || position >= start + text.length());
    }

    /** Returns whether the paragraph could be the name beside a portrait or a logo. */
    public boolean isName(UnitLayout units) {
        return !Wordlist.ORDINARY_WORD.isIn(units.layout().text(first));
    }

    private String paragraphLetters(UnitLayout units) {
        StringBuilder text = new StringBuilder();
        for (int unit = first; unit < end; unit++) {
            text.append(letters(units, unit));
        }
        return text.toString();
    }

    /** Tests whether a link has most of the description, like a teaser's headline beside its date. */
    private boolean isLinked(UnitLayout units, String source, SourceRange line) {
        String description = letters(units, image);
        return LINK.matcher(source)
                .region(line.start(), line.end())
                .results()
                .map(link -> letters(link.group(1)))
                .anyMatch(text -> text.contains(description)
                        || (2 * text.length() > description.length() && description.contains(text)));
    }

    /** Returns whether a unit of the paragraph is in the description, unlike a credit that was divided from it. */
    public boolean describes(UnitLayout units, int unit) {
        String description = letters(units, image);
        String text = letters(units, unit);
        return unit == first || description.contains(text) || text.contains(description);
    }

    private static String letters(UnitLayout units, int unit) {
        return letters(units.layout().text(unit));
    }

    private static String letters(String text) {
        return IGNORED.matcher(text).replaceAll("").toLowerCase(Locale.ROOT);
    }

    private static boolean isOnlyLinks(UnitLayout units, int unit) {
        return units.layout().markdownForm(unit) == LineForm.LINKS;
    }
}
