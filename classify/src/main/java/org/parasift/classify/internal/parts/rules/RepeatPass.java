package org.parasift.classify.internal.parts.rules;

import java.nio.CharBuffer;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.parasift.classify.Basis;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.parts.language.Letters;
import org.parasift.classify.internal.parts.markup.PlaceColumns;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.RuleScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.Copies;
import org.parasift.classify.internal.text.lines.LineEnds;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitPrediction;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.features.internal.text.Buffers;

/**
 * Drops exact copies of earlier paragraphs, in any language. A short sentence that returns later may be a refrain, and a
 * copy under another question or heading has a new meaning, so both are left to the model.
 */
public final class RepeatPass implements Pass {
    /** Shorter lines also repeat within a story, as answers, sub-headings and table cells. */
    private static final int MIN_LENGTH = 60;

    /** The same for a copy of the first line, which is usually the headline. */
    private static final int MIN_HEADLINE_LENGTH = 20;

    /** The longest headline that is found after a bullet. */
    private static final int MAX_HEADLINE_LENGTH = 250;

    private static final int LONGEST_BULLET = 9;
    private static final Pattern BULLET = Pattern.compile("[•·▪●◦‣■►*+–—-]\\h{0," + (LONGEST_BULLET - 1) + "}");

    /** A probability of 0.98. Almost all such copies in the training data are labelled spam. */
    private static final double LOG_ODDS = 4;

    private final PreparedText text;
    private final boolean cleansOtherLanguages;
    private final int minDistantLength;
    private final double minBulletedLength;
    private final Optional<DoubledLines> doubledLines;
    private final UnitScores scores;
    private final UnitPrediction candidate;
    private final Copies<CharBuffer> copies = new Copies<>();

    /** For each unit, the first one with the same text. */
    private int[] originals = {};

    /**
     * Creates the pass. Unless {@code cleansOtherLanguages}, it leaves articles in other languages whole.
     *
     * @param minDistantLength the length from which a copy is dropped although it does not directly follow its original
     * @param settings say whether the headline is also found after a bullet, and a short line below its original
     */
    public RepeatPass(
            TextModelScorer textScorer,
            boolean cleansOtherLanguages,
            int minDistantLength,
            DecisionPolicy policy,
            PassSettings settings) {
        this.minBulletedLength = settings.get(PassSetting.BULLETED_HEADLINE);
        this.minDistantLength = minDistantLength;
        this.cleansOtherLanguages = cleansOtherLanguages;
        this.text = textScorer.text();
        double tableLines = settings.get(PassSetting.TABLE_LINES);
        this.doubledLines = tableLines > 0 ? Optional.of(new DoubledLines(text, policy, tableLines)) : Optional.empty();
        this.scores = new UnitScores(textScorer);
        OutputLayer outputLayer =
                OutputLayer.logistic(textScorer.model().outputLayer().labels());
        scores.compute(new RuleScorer(outputLayer, "repetition:equal", LOG_ODDS), 0);
        this.candidate = new UnitPrediction(scores);
    }

    @Override
    public void run(UnitTable table) {
        if (table.isGarbled() || (table.isOtherLanguage() && !cleansOtherLanguages)) {
            return;
        }
        copies.clear();
        originals = Buffers.fit(originals, table.size());
        for (int i = 0; i < table.size(); i++) {
            int copy = copies.add(chars(table.get(i)));
            originals[i] = copy < 0 ? i : originals[copy];
        }
        int next = 0;
        while (next < table.size()) {
            next += originals[next] == next ? 1 : readCopy(originals[next], next, table);
        }
        doubledLines.ifPresent(lines -> lines.find(table, originals, unit -> rescore(unit, table)));
        if (Double.isFinite(minBulletedLength)) {
            rescoreBulletedHeadlines(table);
        }
    }

    /** The headline is the first unit that is not spam. A first sentence that returns in a list of key points is none. */
    private void rescoreBulletedHeadlines(UnitTable table) {
        int first = 0;
        while (first < table.size() && table.get(first).prediction.ownSpamProbability() > 0.5) {
            first++;
        }
        if (first == table.size() || !isHeadline(table.get(first))) {
            return;
        }
        Unit headline = table.get(first);
        CharBuffer title = chars(headline);
        for (int i = first + 1; i < table.size(); i++) {
            Unit unit = table.get(i);
            int difference = unit.length() - headline.length();
            if (difference > 0
                    && difference <= LONGEST_BULLET
                    && withoutBullet(unit).equals(title)) {
                rescore(unit, table);
            }
        }
    }

    private boolean isHeadline(Unit unit) {
        int length = Letters.weightedLength(text.page().chars(), unit.start, unit.end);
        if (length < minBulletedLength || length > MAX_HEADLINE_LENGTH) {
            return false;
        }
        String line = chars(unit).toString();
        return !line.endsWith(".") || LineEnds.endsWithAbbreviation(line);
    }

    private CharBuffer withoutBullet(Unit unit) {
        Matcher bullet = BULLET.matcher(chars(unit));
        int start = unit.start + (bullet.lookingAt() ? bullet.end() : 0);
        return CharBuffer.wrap(text.page().chars(), start, unit.end - start);
    }

    /** Rescores a run of copied units if it is redundant, and returns their number. */
    private int readCopy(int original, int copy, UnitTable table) {
        int count = 0;
        int length = 0;
        while (original + count < copy
                && copy + count < table.size()
                && originals[original + count] == originals[copy + count]) {
            Unit unit = table.get(copy + count++);
            length += Letters.weightedLength(text.page().chars(), unit.start, unit.end);
        }
        boolean redundant = isRedundant(original, copy, count, length, table);
        for (int i = 0; redundant && i < count; i++) {
            if (!table.get(original + i).prediction.isSpam()) {
                rescore(table.get(copy + i), table);
            }
        }
        return count;
    }

    private boolean isRedundant(int original, int copy, int count, int length, UnitTable table) {
        if (original == 0) {
            return length >= MIN_HEADLINE_LENGTH;
        }
        if (original + count == copy) {
            return length >= MIN_LENGTH;
        }
        return length >= minDistantLength
                && !PlaceColumns.isNewPlace(lineBefore(original, table), lineBefore(copy, table));
    }

    private void rescore(Unit unit, UnitTable table) {
        candidate.set(scores, table.filteredTopic());
        if (candidate.spamProbability() > unit.prediction.spamProbability()) {
            unit.prediction.set(scores, table.filteredTopic());
            unit.basis = unit.basis == Basis.JOINED_LINES ? Basis.JOINED_LINES : Basis.PARAGRAPH;
        }
    }

    private String lineBefore(int unit, UnitTable table) {
        return unit == 0 ? "" : chars(table.get(unit - 1)).toString();
    }

    private CharBuffer chars(Unit unit) {
        return CharBuffer.wrap(text.page().chars(), unit.start, unit.length());
    }
}
