package org.parasift.classify.internal.unit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnitScorer;
import org.parasift.classify.internal.text.units.SourceRange;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * The analysis of one article: a row for each {@link Unit}, and the results that apply to the whole article. Passes
 * communicate only through this table. It reuses its rows for the next article. Owned by one thread.
 */
public final class UnitTable {
    /** The code for a language that has not been identified. */
    public static final String UNKNOWN_LANGUAGE = "und";

    /** The most rows that are kept for the next article. */
    private static final int REUSED_ROWS = 4096;

    private static final int[] NO_LINES = {};

    private final TextModelScorer textScorer;
    private final int labels;
    private final boolean modelFiltersTopic;
    private final ArrayList<Unit> rows = new ArrayList<>();
    private int size;
    private int[] unitOfLine = NO_LINES;
    private int lines;

    /** Null unless the model finds its units before it scores them. */
    private @Nullable UnitLayout layout;

    private Map<SourceRange, Unit> separatedRanges = Map.of();
    private List<Unit> rangeResults = List.of();
    private List<Unit> lineResults = List.of();

    private ArticleSettings settings = ArticleSettings.DEFAULT;
    private @Nullable Article source;
    private boolean otherLanguage;
    private double otherLanguageFraction;
    private @Nullable Supplier<String> language;
    private boolean garbled;
    private boolean scored;
    private boolean allStory;
    private @Nullable ArticleTopic topic;

    /**
     * Creates an empty table.
     *
     * @param textScorer determines how many scores a row has room for
     * @param labels the number of probabilities in a row
     * @param modelFiltersTopic false if the model at most reports the topic
     */
    public UnitTable(TextModelScorer textScorer, int labels, boolean modelFiltersTopic) {
        this.textScorer = textScorer;
        this.labels = labels;
        this.modelFiltersTopic = modelFiltersTopic;
    }

    /** Empties the table for another article, and releases everything that refers to the last one. */
    public void reset(ArticleSettings newSettings) {
        if (rows.size() > REUSED_ROWS) {
            rows.clear();
            rows.trimToSize();
            unitOfLine = NO_LINES;
        }
        for (int i = 0; i < Math.min(size, rows.size()); i++) {
            Unit unit = rows.get(i);
            unit.scores.release(textScorer);
            unit.segmentScores = null;
            unit.prediction.release(unit.scores);
        }
        settings = newSettings;
        source = null;
        size = 0;
        lines = 0;
        layout = null;
        separatedRanges = Map.of();
        rangeResults = List.of();
        lineResults = List.of();
        otherLanguage = false;
        otherLanguageFraction = 0;
        language = null;
        garbled = false;
        scored = false;
        allStory = false;
        topic = null;
    }

    /** Returns the article's site and title, and whether the topic filter is off. */
    public ArticleSettings settings() {
        return settings;
    }

    /** Records the article whose lines the table describes. */
    public void setSource(Article article) {
        source = article;
    }

    /** Returns the article as it was given, or null for a single text and for the story of a web page. */
    public @Nullable Article source() {
        return source;
    }

    /** Switches the topic filter off or on. The scores and the topic stay valid, but the predictions do not. */
    public void setAnyTopic(boolean anyTopic) {
        settings = settings.withAnyTopic(anyTopic);
    }

    /** Appends a unit with its range in the prepared text. */
    public void addUnit(int start, int end) {
        if (size == rows.size()) {
            rows.add(new Unit(size, new UnitScores(textScorer), labels));
        }
        Unit unit = rows.get(size++);
        unit.start = start;
        unit.end = end;
        unit.isTable = false;
        unit.markupStoryProbability = 0;
    }

    /** Appends a line of the original article, which belongs to the unit with this index. */
    public void addLine(int unit) {
        unitOfLine = lines < unitOfLine.length ? unitOfLine : Arrays.copyOf(unitOfLine, 2 * lines + 16);
        unitOfLine[lines++] = unit;
    }

    /** Appends one unit and one line for each paragraph of an article. */
    public void addParagraphs(Article article) {
        for (int p = 0; p < article.paragraphs().size(); p++) {
            Paragraph paragraph = article.paragraphs().get(p);
            addLine(size);
            addUnit(paragraph.start(), paragraph.end());
        }
    }

    /** Appends one unit and one line for a text that is not split. */
    public void addSingleText(int length) {
        addLine(size);
        addUnit(0, length);
    }

    /** Records how the units relate to the lines, in place of {@link #addLine}. */
    public void setLayout(UnitLayout units, int lineCount) {
        layout = units;
        lines = lineCount;
    }

    /** Returns the layout that was {@linkplain #setLayout set}, or null if each line lies in one unit. */
    public @Nullable UnitLayout layout() {
        return layout;
    }

    /** Records the ranges that have a result of their own, because a template has separated them from their unit. */
    public void setSeparatedRanges(Map<SourceRange, Unit> results) {
        separatedRanges = results;
    }

    /** Returns the ranges that were {@linkplain #setSeparatedRanges separated}, with their results. */
    public Map<SourceRange, Unit> separatedRanges() {
        return separatedRanges;
    }

    /** Records which unit has the result of each range of the layout, and of each line. */
    public void setResults(List<Unit> ofRanges, List<Unit> ofLines) {
        rangeResults = ofRanges;
        lineResults = ofLines;
    }

    /** Returns the unit that has the result of a range of the layout. */
    public Unit ofRange(int range) {
        return rangeResults.get(range);
    }

    /** Returns the number of units. */
    public int size() {
        return size;
    }

    /** Returns a unit. */
    public Unit get(int index) {
        return rows.get(Objects.checkIndex(index, size));
    }

    /** Returns the number of lines in the original article. */
    public int lines() {
        return lines;
    }

    /** Returns the unit that has the result of a line of the original article. */
    public Unit ofLine(int line) {
        return layout == null ? rows.get(unitOfLine[Objects.checkIndex(line, lines)]) : lineResults.get(line);
    }

    /** Records whether the article is in another language than the text model's. */
    public void setOtherLanguage(boolean isOtherLanguage) {
        otherLanguage = isOtherLanguage;
    }

    /** Returns whether the article is in another language than the text model's. */
    public boolean isOtherLanguage() {
        return otherLanguage;
    }

    /** Records the fraction of the article that is not in the text model's language. */
    public void setOtherLanguageFraction(double fraction) {
        otherLanguageFraction = fraction;
    }

    /** Returns the fraction of the article that is not in the text model's language. */
    public double otherLanguageFraction() {
        return otherLanguageFraction;
    }

    /** Records that the article was decoded with the wrong charset. */
    public void markGarbled() {
        garbled = true;
    }

    /** Returns whether the article was decoded with the wrong charset. */
    public boolean isGarbled() {
        return garbled;
    }

    /** Records how to find the code of the article's language, which is done only if it is needed. */
    public void setLanguage(Supplier<String> code) {
        language = code;
    }

    /** Returns the code of the article's language, or {@link #UNKNOWN_LANGUAGE}. */
    public String language() {
        return language == null ? UNKNOWN_LANGUAGE : language.get();
    }

    /** Fills the scores of all units. */
    public void score(UnitScorer scorer) {
        for (int i = 0; i < size; i++) {
            rows.get(i).scores.compute(scorer, i);
        }
        scored = true;
    }

    /** Returns whether the units have their scores. */
    public boolean isScored() {
        return scored;
    }

    /** Declares that the boilerplate has been removed from the article, so that every unit is evidence of its topic. */
    public void markAllStory() {
        allStory = true;
    }

    /** Returns whether {@link #markAllStory} was called. */
    public boolean isAllStory() {
        return allStory;
    }

    /** Records the article's topic. */
    public void setTopic(ArticleTopic newTopic) {
        topic = newTopic;
    }

    /** Returns whether the topic filter is on. */
    public boolean filtersTopic() {
        return modelFiltersTopic && !settings.anyTopic();
    }

    /** Returns the topic that predictions take into account: none if the filter is off. */
    public ArticleTopic filteredTopic() {
        return filtersTopic() ? topic() : ArticleTopic.NONE;
    }

    /** Returns whether the topic has been recorded. */
    public boolean hasTopic() {
        return topic != null;
    }

    /** Returns the topic; {@link ArticleTopic#NONE} until one is recorded. */
    public ArticleTopic topic() {
        return Objects.requireNonNullElse(topic, ArticleTopic.NONE);
    }
}
