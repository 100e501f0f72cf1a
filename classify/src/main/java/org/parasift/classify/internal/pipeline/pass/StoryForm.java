package org.parasift.classify.internal.pipeline.pass;

import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.parts.language.Letters;
import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;
import org.parasift.features.internal.page.Page;

/** Recognizes the forms in which an author changes the topic on purpose: quotations, answers, round-ups and live blogs. */
final class StoryForm {
    /** A longer first line is no title. */
    private static final int MAX_TITLE = 120;

    private static final int MAX_SUBHEADING = 60;
    private static final int MAX_SECTION_NAME = 30;

    // The lengths of a hard-wrapped line.
    private static final int MIN_WRAPPED = 50;
    private static final int MAX_WRAPPED = 100;

    /** A text with this many times is a live blog. An article may have two: for its publication and its update. */
    private static final int ENTRIES = 3;

    private static final String OPENING_MARKS = "\"'“”„‘«»「『";
    private static final Pattern BULLET = Pattern.compile("[•·▪●■►*+–—-] |\\d{1,2}[.)] ");

    private static final Pattern ANSWER_LABEL = Pattern.compile("A[:.] |Answer: ");

    private static final String DOUBLE_MARKS = "\"“”„«»「」『』";

    /** A time, possibly after a date: 13:05, 13h05, 1.05pm, 13.05 BST, 1305 GMT, 5 min ago. */
    private static final Pattern TIME = Pattern.compile(".{0,36}?\\b(?:[012]?\\d[:h][0-5]\\d"
            + "|[012]?\\d(?:\\.[0-5]\\d)? ?(?i:[ap]\\.?m)\\b|[012]?\\d\\.?[0-5]\\d (?:[A-Z]{1,3}T|UTC|Uhr)\\b"
            + "|\\d+ ?(?:[mh]|mins?|minutes?|hours?) ago)|[012]?\\d\\.[0-5]\\d\\b");

    private static final Pattern ROUND_UP_TITLE = Pattern.compile("(?iu)round-?up|in brief|\\bbriefs\\b|digest\\b"
            + "|(?:morning|evening|day|daily|weekly|world) brief|briefing(?::|$)|headlines|top stories|at a glance"
            + "|in review|(?:things|need|what) to know|as it happened"
            + "|\\blive(?: ?blog|:| [|–-]|$)|(?:live|latest) updates|ticker\\b|überblick|en bref|en direct"
            + "|resumen|resumo|ao vivo|in diretta|in breve|дайджест|главное за");

    /** Ends the titles of weekly round-ups, but also ordinary headlines. */
    private static final Pattern THIS_WEEK = Pattern.compile("(?iu)this week$");

    /** Up to four capitalized words in quotation marks, with no punctuation inside or after them. */
    private static final Pattern QUOTED_NAME =
            Pattern.compile(".(?: ?[\\p{Lu}\\p{N}&][\\p{L}\\p{N}&+-]{0,20}+){1,4} ?[\"'“”’«»] \\p{L}");

    private static final String SECTIONS = "(?:sports?|deportes|esportes?|спорт|[ck]ultur[ae]?|культура"
            + "|entertainment|arts|business|markets|tech(?:nology)?|science|weather)";

    private static final Pattern HARD_SECTION = Pattern.compile("(?iu)business|markets|weather");

    private static final Pattern SECTION_START = Pattern.compile("(?iu)and finally\\b|" + SECTIONS + "(?: ?:|\\z)"
            + "|(?:elsewhere|also today|on a lighter note|(?:and |meanwhile,? )?(?:in|turning to) (?:\\w+ news|"
            + SECTIONS + "))(?:[,:]|$)");

    private static final Pattern PERSON = Pattern.compile("\\b(?:I|us|(?i:we|our|my|your?))\\b");

    /** The first or second person, or a word with which a report turns to a speech or to advice. */
    private static final Pattern ADDRESS = Pattern.compile(PERSON.pattern() + "|\\b(?i:should"
            + "|speech|address(?:ed)?|appeal(?:ed)?|letter|message|urge[sd]|advi[cs]e[sd]?|advisory|guidance)\\b");

    /** The number of paragraphs after such a word that may continue the speech or the advice. */
    private static final int ADDRESS_REACH = 2;

    private static final Pattern QUOTED = Pattern.compile("[\"“][^\"”]*+[\"”]?");

    private final Page page;
    private final int[] story;
    private final String title;
    private final boolean hasSoftHeadline;

    /** Null until it is needed, because the patterns read every paragraph. */
    private @Nullable Entries entries;

    /**
     * The signs that a text consists of entries on different topics.
     *
     * @param firstSoftSection the position at which the story turns to soft news, or else its length
     */
    record Entries(
            boolean hasRoundUpTitle,
            boolean hasWeekInTitle,
            boolean isLiveBlog,
            boolean hasSections,
            int firstSoftSection) {}

    /** Reads an article, given the paragraphs of the page that are kept, and whether the first is soft news. */
    StoryForm(Page page, int[] story, String title, boolean opensSoftly) {
        this.page = page;
        this.story = story;
        this.hasSoftHeadline = opensSoftly && isHeading(0);
        this.title = title;
    }

    Entries entries() {
        if (entries == null) {
            entries = new Entries(
                    hasTitle(ROUND_UP_TITLE), hasTitle(THIS_WEEK), isLiveBlog(), hasSections(), firstSoftSection());
        }
        return entries;
    }

    private boolean hasTitle(Pattern wording) {
        return Stream.of(title, page.paragraphText(0), text(0))
                .anyMatch(line ->
                        line.length() < MAX_TITLE && wording.matcher(line).find());
    }

    /** Counts dropped times too, since the network takes some for dates of publication. */
    private boolean isLiveBlog() {
        return IntStream.rangeClosed(Math.max(0, story[0] - 1), story[story.length - 1])
                        .filter(paragraph ->
                                TIME.matcher(page.paragraphText(paragraph)).lookingAt())
                        .count()
                >= ENTRIES;
    }

    private boolean hasSections() {
        return IntStream.range(1, story.length)
                .anyMatch(position -> sectionsOpenedAt(position).findAny().isPresent());
    }

    private int firstSoftSection() {
        return IntStream.range(1, story.length)
                .filter(position -> sectionsOpenedAt(position)
                        .anyMatch(name -> !HARD_SECTION.matcher(name).find()))
                .findFirst()
                .orElse(story.length);
    }

    /** Reads a dropped line before the paragraph too, since the network takes some section names for a menu. */
    private Stream<String> sectionsOpenedAt(int position) {
        return Stream.of(page.paragraphText(story[position] - 1), text(position))
                .map(SECTION_START::matcher)
                .filter(Matcher::lookingAt)
                .map(Matcher::group);
    }

    /** Returns whether the paragraph at a position in the story follows a turn to soft news, such as "In sport,". */
    boolean isInSoftSection(int position) {
        return position >= entries().firstSoftSection;
    }

    /** Returns whether that paragraph is quoted, or continues a quotation. */
    boolean isQuotation(int position) {
        return (startsWithMark(position) && !startsWithQuotedName(position))
                || isMostlyQuoted(text(position))
                || (followsStory(position) && leavesQuotationOpen(text(position - 1)));
    }

    /** Returns whether that paragraph starts with a brand or a title in quotation marks, rather than with speech. */
    boolean startsWithQuotedName(int position) {
        return startsWithMark(position) && QUOTED_NAME.matcher(text(position)).lookingAt();
    }

    private boolean startsWithMark(int position) {
        return OPENING_MARKS.indexOf(text(position).charAt(0)) >= 0;
    }

    /** Returns whether a label such as "A:" introduces that paragraph, or the previous one does with a colon. */
    boolean isIntroduced(int position) {
        String previous = followsStory(position) ? text(position - 1) : "";
        boolean hasLabel = ANSWER_LABEL.matcher(text(position)).lookingAt();
        return hasLabel || previous.endsWith(":") || previous.endsWith("：");
    }

    /** Returns whether that paragraph answers a question of an interview or an explainer. A headline is no such question. */
    boolean isAnswer(int position) {
        return position > 1 && followsStory(position) && isQuestion(text(position - 1));
    }

    /**
     * Returns whether that paragraph may be a call to act in a speech, a column or advice. A number, such as a price or a
     * discount, points to an advertisement instead.
     *
     * @param isPitch tests the earlier paragraphs, since the "we" of an advertisement is not the story's
     */
    boolean continuesAddress(int position, Predicate<String> isPitch) {
        return text(position).chars().noneMatch(Character::isDigit)
                && IntStream.range(Math.max(0, position - ADDRESS_REACH), position)
                        .mapToObj(this::text)
                        .filter(earlier -> ADDRESS.matcher(
                                        QUOTED.matcher(earlier).replaceAll(" "))
                                .find())
                        .anyMatch(isPitch.negate());
    }

    /** Returns whether an English text uses the first or second person outside quotations. */
    static boolean hasFirstOrSecondPerson(String text) {
        return PERSON.matcher(QUOTED.matcher(text).replaceAll(" ")).find();
    }

    private static boolean isQuestion(String text) {
        return text.endsWith("?") || text.endsWith("？") || text.endsWith("؟");
    }

    private static boolean leavesQuotationOpen(String text) {
        long marks = text.chars().filter(c -> DOUBLE_MARKS.indexOf(c) >= 0).count();
        return marks % 2 == 1;
    }

    private static boolean isMostlyQuoted(String text) {
        int quoted = 0;
        boolean isInside = false;
        for (int i = 0; i < text.length(); i++) {
            isInside ^= DOUBLE_MARKS.indexOf(text.charAt(i)) >= 0;
            quoted += isInside ? 1 : 0;
        }
        return 2 * quoted > text.length();
    }

    /** Returns whether that paragraph has the form of a headline, a sub-heading or an interview question. */
    boolean isHeading(int position) {
        String text = text(position);
        return (text.length() < MAX_TITLE && text.endsWith("?"))
                || isFragment(text, position == 0 ? MAX_TITLE : MAX_SUBHEADING);
    }

    boolean hasSoftHeadline() {
        return hasSoftHeadline;
    }

    boolean hasBullet(int position) {
        return hasBullet(text(position));
    }

    static boolean hasBullet(String line) {
        return BULLET.matcher(line).lookingAt();
    }

    /** Returns whether that paragraph follows a line that is short enough to name a section. */
    boolean followsHeading(int position) {
        return position > 1 && followsStory(position) && isFragment(text(position - 1), MAX_SECTION_NAME);
    }

    /** Returns whether that paragraph continues a wrapped line that was not joined, as in a text in capitals. */
    boolean continuesSentence(int position) {
        String previous = position > 1 && followsStory(position) ? text(position - 1) : "";
        return previous.length() > MIN_WRAPPED
                && previous.length() < MAX_WRAPPED
                && !SentenceBoundaries.isTerminated(previous, previous.length());
    }

    private static boolean isFragment(String line, int maxLength) {
        return Letters.weightedLength(line.toCharArray(), 0, line.length()) <= maxLength
                && !SentenceBoundaries.isTerminated(line, line.length());
    }

    private boolean followsStory(int position) {
        return position > 0 && story[position - 1] == story[position] - 1;
    }

    private String text(int position) {
        return page.paragraphText(story[position]);
    }
}
