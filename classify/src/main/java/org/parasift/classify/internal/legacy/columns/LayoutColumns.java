package org.parasift.classify.internal.legacy.columns;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.legacy.columns.SentenceScorer.Scores;
import org.parasift.classify.internal.math.tree.UsedColumns;
import org.parasift.classify.internal.text.Copies;
import org.parasift.classify.internal.text.GuardedPattern;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.lines.LineForm;
import org.parasift.features.internal.recipe.Extractor;
import org.parasift.features.internal.text.Chars;

/**
 * Second-stage features for line forms, tables, comment sections, repeated blocks, error pages and the sentences within a paragraph.
 * A model has them if its recipe has the text scores {@code page}, {@code comment}, {@code notice} and {@code error-page}; the
 * second-stage trees then learn what each {@link LineForm} means. Owned by one thread.
 */
public final class LayoutColumns {
    private static final List<String> SCORES =
            List.of("text:spam", "text:page", "text:comment", "text:notice", "text:error-page");
    private static final int SPAM = 0;
    private static final int PAGE = 1;
    private static final int COMMENT = 2;
    private static final int NOTICE = 3;
    private static final int ERROR = 4;

    private static final int FORMS = LineForm.values().length;

    public static final List<String> NAMES = Stream.of(
                    Stream.of(LineForm.values()).map(LineForm::feature),
                    named("line:", "table update comment-marker copies copies-before"),
                    SentenceScores.NAMES.stream(),
                    named("context:", "error-page links-around numbers-around from-headline after-comment-marker"),
                    named("context:", "comment-markers comments-around page-before page-after"),
                    VoiceColumns.NAMES.stream())
            .flatMap(names -> names)
            .toList();

    private static final List<String> MARKER_COLUMNS =
            List.of("line:comment-marker", "context:after-comment-marker", "context:comment-markers");
    private static final List<String> COPY_COLUMNS = List.of("line:copies", "line:copies-before");
    private static final List<String> NUMBER_COLUMN = List.of("context:numbers-around");
    private static final List<String> TIMESTAMP_COLUMN = List.of("line:update");

    private static final GuardedPattern COMMENT_MARKER = new GuardedPattern(
            "(?i)\\W*(?:(?:\\d+ |readers?'? |top |all |your )?"
                    + "(?:comments?|responses|replies|discussion)\\W*\\d*\\W*|\\d+ (?:thoughts|responses|comments|replies) (?:on|to) .*"
                    + "|(?:join the|what (?:our )?readers) \\w+|(?:like\\W+|log in to |leave a )?reply(?:\\W+(?:share|report|like))*\\W*|(?:\\S+ ){1,3}(?:says|wrote):)",
            List.of("comment", "respons", "repl", "discussion", "thoughts", "join the", "readers ", "says:", "wrote:"));
    private static final Pattern TIMESTAMP = Pattern.compile("(?i)\\W?(?:[\\w ,(]{0,28}?\\d{1,2}[:.]\\d\\d"
            + "(?: ?[ap]\\.?m(?U:\\b)\\.?)?(?: (?-i:[A-Z]{2,4})(?U:\\b)| local time)?|(?:update|latest|breaking)[\\w ,(]{0,24}(?=\\)?:))"
            + "[\\])]?(?: ?[:.|–—-])? (?=(?-i:[\\p{Lu}\"“]).{10})");
    private static final Pattern ATTRIBUTION = Pattern.compile("(?U:\\b)(?:said|says|according to)(?U:\\b)");
    private static final Pattern NUMBER = Pattern.compile("[-+−]?[$€£]?\\d[\\d.,]*+ ?(?:%|\\p{L}{1,8})?");

    /** A timestamp has a colon, or a period after a digit, in this many characters. */
    private static final int TIMESTAMP_LENGTH = 40;

    private static final int SHORT_LINE = 50;
    private static final int LONGEST_CELL = 20;
    private static final int SHORTEST_SENTENCE = 25;
    private static final int PROSE = 60;
    private static final int FAR = 40;

    /** Paragraphs with a lower first-stage score are kept anyway, so their sentences are not scored. */
    private static final double CLEARLY_STORY = -3.5;

    /** Text with a lower error-page score is clearly not an error message. */
    private static final float UNLIKE_ERROR = -6;

    private static final float NONE = SentenceScores.NONE;

    private final StorySentenceRule rule;
    private final int[] scoreColumns;
    private final SentenceScores sentences;
    private final UnseparatedSentences unseparated;
    private final VoiceColumns voice = new VoiceColumns();
    private final Copies<String> copies = new Copies<>();
    private final UsedColumns used;
    private final Matcher timestamp = TIMESTAMP.matcher("");
    private final Matcher number = NUMBER.matcher("");

    private @Nullable Layout layout;
    private Line[] lines = {};
    private int size;
    private int headline;
    private boolean errorPage;
    private boolean fillsTimestamps;
    private boolean fillsSentences;
    private boolean fillsVoice;

    private static final class Line {
        final float[] scores = new float[SCORES.size()];
        String text = "";
        double first;

        @Nullable
        LineForm form;

        boolean isCommentMarker;
        boolean isNumber;
        int copiesBefore;
        int afterCommentMarker;

        /** The first line with the same text. */
        Line original = this;

        /** The number of lines that have this one as their original. */
        int copies;

        /** Whether the second stage has read the paragraph. Only then is it split into sentences. */
        boolean filled;

        /** The story sentence between sentence punctuation, or null if the sentences have not been scored. */
        @Nullable
        String punctuatedSentence;

        /** The final story sentence, or null if it has not been searched for. */
        @Nullable
        String storySentence;

        boolean isClearlyStory() {
            return first <= CLEARLY_STORY;
        }
    }

    /** Creates the columns. The values of unused ones are undefined. */
    public LayoutColumns(Extractor extractor, StorySentenceRule rule, UsedColumns used) {
        this.rule = rule;
        this.used = used;
        scoreColumns = SCORES.stream().mapToInt(extractor.columns()::indexOf).toArray();
        SentenceScorer scorer =
                new SentenceScorer(extractor, scoreColumns[SPAM], scoreColumns[PAGE], scoreColumns[NOTICE]);
        sentences = new SentenceScores(scorer);
        unseparated = new UnseparatedSentences(scorer);
    }

    /** Returns whether a model with these first-stage columns has layout features. */
    public static boolean applyTo(List<String> columns) {
        return columns.containsAll(SCORES);
    }

    private static Stream<String> named(String prefix, String names) {
        return Stream.of(names.split(" ", -1)).map(prefix::concat);
    }

    /** Sets the layout of the open text; null for a text that is not an article, which then has no second stage. */
    public void set(@Nullable Layout next) {
        layout = next;
        errorPage = false;
        size = next == null ? 0 : next.article().paragraphs().size();
        if (lines.length < size) {
            int old = lines.length;
            lines = Arrays.copyOf(lines, size);
            for (int p = old; p < size; p++) {
                lines[p] = new Line();
            }
        }
    }

    /** Records the text scores in a paragraph's first-stage row. */
    public void note(int paragraph, float[] row) {
        for (int s = 0; paragraph < size && s < scoreColumns.length; s++) {
            lines[paragraph].scores[s] = row[scoreColumns[s]];
        }
    }

    /** Reads the text once all paragraphs have been noted; {@code first} has {@code outputs} scores for each. */
    public void open(double[] first, int outputs) {
        if (layout == null) {
            return;
        }
        headline = -1;
        for (int p = 0; p < size; p++) {
            Line line = lines[p];
            line.text = layout.text(p);
            line.first = first[p * outputs];
            line.filled = false;
            line.punctuatedSentence = null;
            line.storySentence = null;
            line.form = LineForm.at(p, layout.forms());
            headline = line.form == LineForm.HEADLINE ? p : headline;
        }
        errorPage = findErrorPage();
    }

    /** An error page has an error message, no paragraph that is clearly a story's, and little other text that would be kept. */
    private boolean findErrorPage() {
        boolean message = false;
        double balance = 0;
        for (int p = 0; p < size; p++) {
            Line line = lines[p];
            float error = line.scores[ERROR];
            message |= error > 0;
            if (error > 0 || line.first < 0) {
                if (line.text.length() >= PROSE && error < UNLIKE_ERROR && line.scores[PAGE] < 0) {
                    return false;
                }
                balance += line.text.length() * Math.clamp(1 - 2 * error / UNLIKE_ERROR, -1, 1);
            }
        }
        // News about blocked sites quotes error messages, but error pages cite no sources.
        return message
                && balance > 0
                && Arrays.stream(lines, 0, size)
                        .noneMatch(line -> ATTRIBUTION.matcher(line.text).find());
    }

    /** Returns the text of a paragraph of the open article. */
    public String text(int paragraph) {
        return paragraph < size ? lines[paragraph].text : "";
    }

    public boolean isErrorPage() {
        return errorPage;
    }

    /** Runs the analyses of the open text that {@link #fill} requires. */
    public void describe() {
        fillsTimestamps = used.includeAny(TIMESTAMP_COLUMN);
        fillsSentences = used.includeAny(SentenceScores.NAMES);
        fillsVoice = used.includeAny(VoiceColumns.NAMES);
        if (used.includeAny(MARKER_COLUMNS)) {
            findCommentMarkers();
        }
        if (used.includeAny(NUMBER_COLUMN)) {
            findNumbers();
        }
        if (used.includeAny(COPY_COLUMNS)) {
            countCopies();
        }
        if (fillsVoice) {
            voice.open(size, used);
            for (int p = 0; p < size; p++) {
                voice.add(lines[p].text, lines[p].scores[COMMENT], lines[p].scores[NOTICE]);
            }
        }
    }

    private void findCommentMarkers() {
        int distance = FAR;
        for (int p = 0; p < size; p++) {
            Line line = lines[p];
            line.isCommentMarker = line.text.length() <= SHORT_LINE
                    && COMMENT_MARKER.matches(line.text)
                    && !(layout != null && layout.introducesQuotation(p));
            line.afterCommentMarker = distance;
            distance = line.isCommentMarker ? 1 : Math.min(FAR, distance + 1);
        }
    }

    private void findNumbers() {
        for (int p = 0; p < size; p++) {
            String text = lines[p].text;
            lines[p].isNumber = text.length() <= LONGEST_CELL
                    && !text.isEmpty()
                    && !Chars.isLetter(text.charAt(0))
                    && number.reset(text).matches();
        }
    }

    private void countCopies() {
        copies.clear();
        for (int p = 0; p < size; p++) {
            Line line = lines[p];
            int copy = copies.add(line.text);
            line.copies = 0;
            // Short lines such as sub-headings recur legitimately.
            line.original = copy < 0 || line.text.length() < SHORTEST_SENTENCE ? line : lines[copy].original;
            line.copiesBefore = line.original.copies++;
        }
    }

    /** Writes a paragraph's values, in the order of {@link #NAMES}. */
    public void fill(int p, float[] into, int from) {
        Arrays.fill(into, from, from + NAMES.size(), 0);
        if (layout == null) {
            return;
        }
        Line line = lines[p];
        line.filled = true;
        if (line.form != null) {
            into[from + line.form.ordinal()] = 1;
        }
        int textStart = fillsTimestamps || fillsSentences ? textStart(line) : 0;
        int at = from + FORMS;
        into[at++] = layout.isTable(p) ? 1 : 0;
        into[at++] = textStart > 0 ? 1 : 0;
        into[at++] = line.isCommentMarker ? 1 : 0;
        into[at++] = line.original.copies;
        into[at++] = line.copiesBefore;
        if (fillsSentences) {
            line.punctuatedSentence = scoreSentences(line, textStart);
            sentences.fill(into, at);
        }
        at += SentenceScores.NAMES.size();

        int links = 0;
        int numbers = 0;
        int markers = 0;
        int prose = 0;
        float comments = 0;
        for (int q = Math.max(0, p - 5); q < Math.min(size, p + 6); q++) {
            Line near = lines[q];
            links += near.form == LineForm.LINKS && q != p && Math.abs(q - p) <= 2 ? 1 : 0;
            numbers += near.isNumber ? 1 : 0;
            markers += near.isCommentMarker ? 1 : 0;
            if (q >= p - 1 && near.text.length() >= PROSE) {
                prose++;
                comments += near.scores[COMMENT];
            }
        }
        into[at++] = errorPage ? 1 : 0;
        into[at++] = links;
        into[at++] = numbers;
        into[at++] = headline < 0 ? FAR + 1 : Math.clamp(p - headline, -FAR, FAR);
        into[at++] = line.afterCommentMarker;
        into[at++] = markers;
        into[at++] = prose == 0 ? -NONE : comments / prose;
        into[at++] = p == 0 ? NONE : lines[p - 1].scores[PAGE];
        into[at++] = p + 1 == size ? NONE : lines[p + 1].scores[PAGE];
        if (fillsVoice) {
            voice.fill(p, into, at);
        }
    }

    /** Returns the offset after the timestamp of a live update, or 0. */
    private int textStart(Line line) {
        boolean found = !line.isClearlyStory()
                && mayHaveTimestamp(line.text)
                && timestamp.reset(line.text).lookingAt();
        return found ? timestamp.end() : 0;
    }

    private static boolean mayHaveTimestamp(String text) {
        for (int i = 1; i < Math.min(text.length(), TIMESTAMP_LENGTH); i++) {
            char c = text.charAt(i);
            if (c == ':' || (c == '.' && Chars.isDigit(text.charAt(i - 1)))) {
                return true;
            }
        }
        return false;
    }

    /** Opens a paragraph in {@link #sentences}, and returns its story sentence or an empty string. */
    private String scoreSentences(Line line, int textStart) {
        Scores whole = new Scores(line.scores[SPAM], line.scores[PAGE], line.scores[NOTICE]);
        sentences.open(line.text, textStart, !line.isClearlyStory(), whole);
        return rule.select(sentences);
    }

    /** Returns the story sentence of a filled paragraph that also has boilerplate wording, or an empty string. */
    public String storySentence(int p) {
        if (p >= size) {
            return "";
        }
        Line line = lines[p];
        if (line.storySentence == null) {
            line.storySentence = line.filled ? findStorySentence(line) : unseparated.find(line.text);
        }
        return line.storySentence;
    }

    private String findStorySentence(Line line) {
        if (!rule.appliesTo(line.form)) {
            return "";
        }
        String sentence =
                line.punctuatedSentence == null ? scoreSentences(line, textStart(line)) : line.punctuatedSentence;
        return sentence.isEmpty() && rule.searchesUnseparatedText() ? unseparated.find(line.text) : sentence;
    }
}
