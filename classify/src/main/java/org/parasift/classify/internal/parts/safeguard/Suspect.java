package org.parasift.classify.internal.parts.safeguard;

import java.util.regex.Pattern;
import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;

/** A paragraph that a pass takes for spam. It has the condition of each {@code Safeguard}, in the order of the table. */
public final class Suspect {
    private static final int MAX_SECTION_NAME = 30;

    // The lengths of a hard-wrapped line.
    private static final int MIN_WRAPPED = 50;
    private static final int MAX_WRAPPED = 100;

    /** The number of paragraphs that may continue a speech or advice after the word that announces it. */
    private static final int ADDRESS_REACH = 2;

    private static final String OPENING_MARKS = "\"'“”„‘«»「『";
    private static final String DOUBLE_MARKS = "\"“”„«»「」『』";
    private static final Pattern QUOTED = Pattern.compile("[\"“][^\"”]*+[\"”]?");

    private final StoryForm story;
    private final int position;
    private final String text;
    private final Reading reading;

    /** Describes the paragraph at a position in a story, given what a pass has found out about it. */
    public Suspect(StoryForm story, int position, Reading reading) {
        this.story = story;
        this.position = position;
        this.text = story.text(position);
        this.reading = reading;
    }

    /** Describes the paragraph at a position in a story, given whether it is only a part of its line. */
    public static Suspect at(StoryForm story, int position, boolean isPartOfLine) {
        return new Suspect(story, position, Reading.clear(isPartOfLine));
    }

    /** Describes a paragraph without an article. */
    public static Suspect alone(String text) {
        return at(StoryForm.ofAll(paragraph -> text, 1, paragraph -> false), 0, false);
    }

    boolean lacksEvidence() {
        return reading.strength() == Reading.Strength.NONE;
    }

    boolean mayBeNewsOnOtherTopic() {
        return isInStoryOnOtherTopic() && !reading.isClearAdvertisement();
    }

    /** A poor fit alone says little, because a columnist's aside or figure of speech shares no word with its story. */
    boolean hasWeakWords() {
        return reading.strength() == Reading.Strength.WEAK;
    }

    boolean resemblesItsStory() {
        return !reading.standsOut();
    }

    boolean isInStoryOnOtherTopic() {
        return !story.outline().isGeopolitics();
    }

    boolean isSetApart() {
        return story.isSetApart(position);
    }

    /** Returns whether the paragraph has the form of a headline, a sub-heading or an interview question. */
    boolean isHeading() {
        return isHeading(text, position);
    }

    /** Returns whether the paragraph is quoted, or continues a quotation. */
    boolean isQuotation() {
        return (startsWithMark() && !startsWithQuotedName())
                || isMostlyQuoted()
                || leavesQuotationOpen(story.textBefore(position));
    }

    /** Returns whether the paragraph starts with a brand or a title in quotation marks, rather than with speech. */
    boolean startsWithQuotedName() {
        return startsWithMark() && Wordlist.QUOTED_NAME.starts(text);
    }

    /** Returns whether a label such as "A:" introduces the paragraph, or the previous one does with a colon. */
    boolean isIntroduced() {
        return isIntroduced(position);
    }

    /** Returns the same for the first of the consecutive suspects that end with this one. */
    boolean isInIntroducedRun() {
        return isIntroduced(position - reading.earlierInRun());
    }

    /** Returns whether the paragraph answers a question of an interview or an explainer. A headline is no such question. */
    boolean isAnswer() {
        String previous = textBeforeUnlessHeadline();
        return previous.endsWith("?") || previous.endsWith("？") || previous.endsWith("؟");
    }

    boolean sharesLineWithStory() {
        return reading.isMixed();
    }

    /** Returns whether the paragraph continues a wrapped line that was not joined, as in a text in capitals. */
    boolean continuesSentence() {
        String previous = textBeforeUnlessHeadline();
        return previous.length() > MIN_WRAPPED
                && previous.length() < MAX_WRAPPED
                && !SentenceBoundaries.isTerminated(previous, previous.length());
    }

    /**
     * Returns whether the paragraph may be a call to act in a speech, a column or advice. A number, such as a price or a
     * discount, points to an advertisement instead. The "we" of an earlier pitch is not the story's.
     */
    boolean continuesAddress() {
        if (hasDigit()) {
            return false;
        }
        for (int i = Math.max(0, position - ADDRESS_REACH); i < position; i++) {
            String earlier = story.text(i);
            if (Wordlist.ADDRESS.isIn(withoutQuotations(earlier))
                    && !story.outline().isPitch().test(earlier)) {
                return true;
            }
        }
        return false;
    }

    boolean mayAddressReader() {
        return isInStoryOnOtherTopic() || continuesAddress();
    }

    /** Returns whether an appeal is followed by who made it, as in "Send us your tanks, Kyiv begs Berlin". */
    boolean isReportedAppeal() {
        int comma = text.lastIndexOf(',');
        if (comma < 0 || Wordlist.NO_APPEAL.isIn(text.substring(0, comma))) {
            return false;
        }
        String clause = text.substring(comma + 1).stripTrailing();
        return Wordlist.PLAIN_CLAUSE.matches(clause)
                && Wordlist.REQUEST.isIn(clause)
                && !Wordlist.CONTINUATION.isIn(clause);
    }

    boolean isInRoundUp() {
        return story.entries().hasRoundUpTitle();
    }

    boolean isUnderWeeklyTitle() {
        return story.entries().hasWeekInTitle();
    }

    boolean isInLiveBlog() {
        return story.entries().isLiveBlog();
    }

    boolean isInStoryWithSections() {
        return story.entries().hasSections();
    }

    boolean isInStoryWithSubheadings() {
        return story.entries().hasSubheadings();
    }

    /** Returns whether the paragraph follows a turn to soft news, such as "In sport,". */
    boolean isInSoftSection() {
        return position >= story.entries().firstSoftSection();
    }

    boolean isUnderSoftHeadline() {
        return story.outline().opensSoftly() && isHeading(story.text(0), 0);
    }

    boolean hasBullet() {
        return Wordlist.BULLET.starts(text);
    }

    /** Returns whether the paragraph follows a line that is short enough to name a section. */
    boolean followsHeading() {
        return position > 1
                && story.followsStory(position)
                && StoryForm.isFragment(story.text(position - 1), MAX_SECTION_NAME);
    }

    /** Returns whether an English text uses the first or second person outside quotations. */
    public static boolean hasFirstOrSecondPerson(String text) {
        return Wordlist.PERSON.isIn(withoutQuotations(text));
    }

    private static boolean isHeading(String line, int position) {
        return (line.length() < StoryForm.MAX_TITLE && line.endsWith("?"))
                || StoryForm.isFragment(line, position == 0 ? StoryForm.MAX_TITLE : StoryForm.MAX_SUBHEADING);
    }

    private boolean startsWithMark() {
        return OPENING_MARKS.indexOf(text.charAt(0)) >= 0;
    }

    private boolean isMostlyQuoted() {
        int quoted = 0;
        boolean isInside = false;
        for (int i = 0; i < text.length(); i++) {
            isInside ^= DOUBLE_MARKS.indexOf(text.charAt(i)) >= 0;
            quoted += isInside ? 1 : 0;
        }
        return 2 * quoted > text.length();
    }

    private static boolean leavesQuotationOpen(String line) {
        boolean isOpen = false;
        for (int i = 0; i < line.length(); i++) {
            isOpen ^= DOUBLE_MARKS.indexOf(line.charAt(i)) >= 0;
        }
        return isOpen;
    }

    private boolean isIntroduced(int start) {
        String previous = story.textBefore(start);
        return Wordlist.ANSWER_LABEL.starts(story.text(start)) || previous.endsWith(":") || previous.endsWith("：");
    }

    private boolean hasDigit() {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isDigit(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    private String textBeforeUnlessHeadline() {
        return position > 1 ? story.textBefore(position) : "";
    }

    private static String withoutQuotations(String line) {
        return QUOTED.matcher(line).replaceAll(" ");
    }
}
