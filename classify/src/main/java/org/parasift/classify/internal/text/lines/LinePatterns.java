package org.parasift.classify.internal.text.lines;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.text.GuardedPattern;
import org.parasift.features.internal.text.Chars;

/** Detects the {@link LineForm}s of a single line. Phrases are compared in lower case, without outer punctuation. */
final class LinePatterns {
    static final int LONGEST_SUBHEADING = 60;

    private static final int LONGEST_HEADLINE = 170;
    private static final int LONGEST_LISTED = 140;
    private static final int LONGEST_LABEL = 25;
    private static final int LONGEST_CREDIT = 100;
    private static final int SHORTEST_HEADLINE = 12;
    private static final int SHORTEST_INTRODUCTION = 20;
    private static final int SHORTEST_SENTENCE = 40;
    private static final int SHORTEST_PROSE = 80;

    /** Whole lines above links to other stories. */
    private static final Set<String> RELATED = Set.copyOf(phrases("""
            useful reading, further reading, more reading, related reading, recommended reading, suggested reading,
            read also, read more, read next, read on, read this, also read, must read, must-read, see also,
            more like this, more stories, more news, more coverage, related, related stories, related articles,
            related content, related coverage, related links, related posts, related news, don't miss, you may like,
            you may also like, you might like, you might also like, you may be interested in,
            you may also be interested in, you might be interested in, you might also be interested in, recommended,
            recommended for you, most read, most popular, latest news, trending, trending now"""));

    /** Labels that precede a colon or bar. */
    private static final Map<String, LineForm> LABELS = new HashMap<>();

    static {
        for (String label : phrases("""
                read, read more, read also, read next, also read, more, see, see also, related, related story,
                related article, related video, watch, watch live, watch now, watch more, listen, listen now,
                go deeper, check out, further reading, don't miss, in pictures, explainer, opinion, analysis""")) {
            LABELS.put(label, LineForm.POINTER);
        }
        for (String label : List.of("credit", "image credit", "photo credit", "picture credit")) {
            LABELS.put(label, LineForm.CREDIT);
            LABELS.put(label + "s", LineForm.CREDIT);
        }
        LABELS.put("source", LineForm.CREDIT); // "sources:" begins headlines, too
        for (String label : List.of("editor's note", "editors' note", "editors note", "correction", "clarification")) {
            LABELS.put(label, LineForm.NOTE);
        }
    }

    private static final Pattern LEADS_AWAY =
            Pattern.compile("(?i)(?:(?:read|learn) more|continue reading|click here|also read)(?U:\\b).{9,}[^:]");
    private static final List<String> LEADS_AWAY_OPENINGS = phrases("read, learn, continue, click, also");

    private static final Pattern PICTURE = Pattern.compile("(?i)(?:(?:photo |image )?courtesy (?:of|by)"
            + "|(?:photos?|photo illustration|illustration|graphic|video|a post shared) by) .+");
    private static final List<String> PICTURE_OPENINGS =
            phrases("photo, image, courtesy, illustration, graphic, video, a post");

    private static final Pattern NOTE = Pattern.compile("(?i)(?:editor['’]?s?['’]? note"
            + "|(?:correction|clarification)(?= ?[,(:–—-]|$)"
            + "|an earlier version of this (?:story|article|post|piece|report|essay|interview|column)"
            + "|this (?:story|article|post|piece|report|essay|interview|column|leader)(?U:\\b).{0,60}"
            + "(?U:\\b)(?:updated|corrected|amended|edited|(?:first|originally) (?:published|appeared)))(?U:\\b)");

    private static final List<String> NOTE_OPENINGS = phrases("editor, correction, clarification, an earlier, this");
    private static final List<String> AGENCIES = phrases("""
            AP, AFP, Reuters, Getty, Getty Images, EPA, EPA-EFE, Shutterstock, Associated Press, Bloomberg, Xinhua,
            Anadolu, iStock, Wikimedia Commons, UPI""");
    private static final String AGENCY = "(?:" + String.join("|", AGENCIES) + ")";
    private static final GuardedPattern CREDIT =
            new GuardedPattern("\\(?[^.:(]{2,50}(?:[ /][Vv]ia |/)" + AGENCY + "\\)?", AGENCIES);
    private static final List<String> CAPTION_LABELS =
            phrases("Photograph:, Photo:, Image:, Picture:, Credit:, Photo by:");
    private static final GuardedPattern LABELLED_CAPTION =
            new GuardedPattern("[\\w.,)”] (?:" + String.join("|", CAPTION_LABELS) + ") ?[^.:]{3,60}$", CAPTION_LABELS);
    private static final GuardedPattern AGENCY_CAPTION =
            new GuardedPattern("[a-z.)] [^.]{3,40}/" + AGENCY + "$", AGENCIES);
    private static final Pattern AUTHOR = Pattern.compile("(?:\\p{Lu}[\\p{L}’'.-]+ ){2,4}(?:is|was|has been)"
            + " (?:an? |the |CEO|founder|director|editor|chair|president|co-founder|professor).{0,90}"
            + "(?U:\\b)(?:reporter|correspondent|journalist|editor|columnist|fellow|professor|lecturer|writer|author|analyst|researcher"
            + "|producer|contributor|director|CEO|founder|chair|student|historian|attorney|lawyer)s?(?U:\\b)");

    private static final Pattern POST_DATE =
            Pattern.compile("[-–—] .{2,60}\\(@\\w+\\) (?:on )?[A-Z][a-z]+ \\d+, \\d{4}$");
    private static final GuardedPattern POST_ADDRESS =
            new GuardedPattern("(?:pic\\.twitter\\.com|https?://t\\.co)/\\w+\\W*$", List.of("twitter.com/", "t.co/"));
    private static final Pattern NUMBER = Pattern.compile("(?:#?\\d{1,2}[.):]|\\(\\d{1,2}\\)) \\S.{8,}");
    private static final Pattern NO_SUBHEADING = Pattern.compile("[|/>©:]|(?:\\S+ +){5}");
    private static final Pattern CAPITALS = Pattern.compile("[A-Z]{3}");

    private LinePatterns() {}

    private static List<String> phrases(String list) {
        return List.of(list.split(",\\s", -1));
    }

    static @Nullable LineForm of(String line) {
        char first = line.charAt(0);
        char last = line.charAt(line.length() - 1);
        if (line.length() <= LONGEST_SUBHEADING && RELATED.contains(phrase(line))) {
            return LineForm.RELATED;
        }
        LineForm form = byBeginning(line, last);
        if (form != null) {
            return form;
        } else if ((Chars.isDigit(first) || first == '#' || first == '(')
                && NUMBER.matcher(line).matches()) {
            return LineForm.NUMBERED;
        } else if (last == ':') {
            return line.length() < SHORTEST_INTRODUCTION ? null : LineForm.INTRODUCTION;
        }
        return ".!?\"”’".indexOf(last) >= 0 ? null : byEnd(line);
    }

    private static @Nullable LineForm byBeginning(String line, char last) {
        int label = label(line);
        LineForm form = label < 0 ? null : LABELS.get(phrase(line.substring(0, label)));
        boolean isHeadline = line.length() < LONGEST_HEADLINE && ".”".indexOf(last) < 0;
        if (form == LineForm.POINTER) {
            return isHeadline && line.length() - label > SHORTEST_HEADLINE ? form : null;
        } else if (form == LineForm.CREDIT) {
            return line.length() < LONGEST_CREDIT ? form : null;
        } else if (form != null) {
            return form;
        }
        if (line.startsWith(">>")) {
            return isHeadline ? LineForm.POINTER : null;
        } else if (leadsAway(line)) {
            return LineForm.POINTER;
        } else if (isPicture(line)) {
            return LineForm.CREDIT;
        }
        return opensWithAny(line, NOTE_OPENINGS) && NOTE.matcher(line).lookingAt() ? LineForm.NOTE : null;
    }

    private static boolean leadsAway(String line) {
        return line.length() < LONGEST_HEADLINE
                && opensWithAny(line, LEADS_AWAY_OPENINGS)
                && LEADS_AWAY.matcher(line).matches();
    }

    private static boolean isPicture(String line) {
        return line.length() < LONGEST_CREDIT
                && opensWithAny(line, PICTURE_OPENINGS)
                && PICTURE.matcher(line).matches();
    }

    /** Ignores case. This rejects most lines before the slower pattern is tried. */
    private static boolean opensWithAny(String line, List<String> openings) {
        int first = line.charAt(0) | 0x20;
        for (int i = 0; i < openings.size(); i++) {
            String opening = openings.get(i);
            if (first == opening.charAt(0) && line.regionMatches(true, 0, opening, 0, opening.length())) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable LineForm byEnd(String line) {
        int length = line.length();
        if (length < LONGEST_HEADLINE && length > SHORTEST_HEADLINE && "»›→".indexOf(line.charAt(length - 1)) >= 0) {
            return LineForm.POINTER;
        } else if (Chars.isDigit(line.charAt(length - 1))
                && line.contains("(@")
                && POST_DATE
                        .matcher(line.substring(Math.max(0, length - 2 * SHORTEST_PROSE)))
                        .find()) {
            return LineForm.POST;
        } else if (length < SHORTEST_PROSE && (line.indexOf('/') > 0 || line.contains("ia ")) && CREDIT.matches(line)) {
            return LineForm.CREDIT;
        }
        String end = line.substring(Math.max(0, length - SHORTEST_PROSE));
        if (end.indexOf('/') < 0 && end.indexOf(':') < 0) {
            return null;
        } else if (POST_ADDRESS.isFoundIn(end)) {
            return LineForm.POST;
        }
        return length > LONGEST_SUBHEADING && isCaptionEnd(end) ? LineForm.CAPTION : null;
    }

    private static boolean isCaptionEnd(String end) {
        return LABELLED_CAPTION.isFoundIn(end) || (end.indexOf('/') >= 0 && AGENCY_CAPTION.isFoundIn(end));
    }

    /** Returns the offset of the colon or bar that ends a line's label, or -1. */
    private static int label(String line) {
        for (int i = 0; i < Math.min(line.length(), LONGEST_LABEL); i++) {
            if (line.charAt(i) == ':' || line.charAt(i) == '|') {
                return i;
            }
        }
        return -1;
    }

    private static String phrase(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && !Chars.isLetterOrDigit(text.charAt(from))) {
            from++;
        }
        while (to > from && !Chars.isLetterOrDigit(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to).toLowerCase(Locale.ROOT).replace('’', '\'');
    }

    /** Tests for an author's biography, which is boilerplate only at the end of an article. */
    static boolean isAuthor(String line) {
        int secondWord = line.indexOf(' ') + 1;
        boolean mayOpenWithName =
                secondWord > 0 && secondWord < line.length() && !Chars.isLower(line.charAt(secondWord));
        return mayOpenWithName && AUTHOR.matcher(line).lookingAt() && !line.contains(" said");
    }

    /** Tests whether a line is short enough for a list of headlines. */
    static boolean isShort(String line) {
        int length = line.length();
        return length <= LONGEST_LISTED
                && ".!;:,".indexOf(line.charAt(length - 1)) < 0
                && (length < 2 || ".!;:,".indexOf(line.charAt(length - 2)) < 0);
    }

    /** Tests for a few words in capitals. */
    static boolean isInCapitals(String line) {
        return line.chars().noneMatch(Character::isLowerCase)
                && CAPITALS.matcher(line).find()
                && !NO_SUBHEADING.matcher(line).find();
    }

    /** Tests for a long line that ends like a sentence. */
    static boolean isProse(String line) {
        return line.length() >= SHORTEST_PROSE && isSentence(line);
    }

    /** Tests for a line that ends like a sentence and is not a heading. */
    static boolean isSentence(String line) {
        return line.length() >= SHORTEST_SENTENCE && ".!?\"”’)".indexOf(line.charAt(line.length() - 1)) >= 0;
    }
}
