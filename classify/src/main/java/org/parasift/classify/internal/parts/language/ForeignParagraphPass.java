package org.parasift.classify.internal.parts.language;

import org.parasift.classify.Basis;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnknownLanguageScorer;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.lines.LineForm;
import org.parasift.classify.internal.unit.ArticleTopic;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;

/** Withdraws the spam prediction for a unit in another language than its English article, such as a quotation. */
public final class ForeignParagraphPass implements Pass {
    /** Shorter units may be names or menus. */
    private static final int MIN_LENGTH = 60;

    /** An article with this fraction in other languages probably has short units in them too. */
    private static final double MIXED = 0.15;

    private final PreparedText text;
    private final EnglishCheck check;
    private final boolean overridesTopic;
    private final UnitScores evenOdds;
    private final Letters letters = new Letters();

    /** Creates the pass. Unless {@code overridesTopic}, a quotation is dropped along with its off-topic article. */
    public ForeignParagraphPass(TextModelScorer textScorer, LanguageDetector language, boolean overridesTopic) {
        this.text = textScorer.text();
        this.check = language.englishCheck();
        this.overridesTopic = overridesTopic;
        this.evenOdds = new UnitScores(textScorer);
        evenOdds.compute(UnknownLanguageScorer.of(textScorer.model()), 0);
    }

    @Override
    public void run(UnitTable table) {
        if (table.isOtherLanguage() || isDroppedWhole(table)) {
            return;
        }
        boolean mixed = table.otherLanguageFraction() >= MIXED;
        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            // The letters of a line of links may be those of URLs.
            if (!unit.canBeRescored() || isOnlyLinks(i)) {
                continue;
            }
            if (isForeign(unit) || (mixed && isProbablyForeign(unit))) {
                unit.prediction.set(evenOdds, ArticleTopic.NONE);
                unit.basis = Basis.UNKNOWN_LANGUAGE;
            }
        }
    }

    private boolean isOnlyLinks(int unit) {
        Layout layout = text.layout();
        return layout != null && layout.markdownForm(unit) == LineForm.LINKS;
    }

    private boolean isDroppedWhole(UnitTable table) {
        return !overridesTopic && table.filteredTopic().status() == Topic.Status.OFF_TOPIC && !isLargelyForeign(table);
    }

    /** Tests whether a third of the prose is in another language, in which case the English topic score is unreliable. */
    private boolean isLargelyForeign(UnitTable table) {
        if (table.otherLanguageFraction() == 0) {
            return false; // reading every unit would slow English articles by 6%
        }
        if (3 * table.otherLanguageFraction() >= 1) {
            return true;
        }
        long prose = 0;
        long foreign = 0;
        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            if (isLong(unit)) {
                prose += unit.length();
            }
            if (isForeign(unit)) {
                foreign += unit.length();
            }
        }
        return 3 * foreign >= prose;
    }

    private boolean isForeign(Unit unit) {
        if (!isLong(unit)) {
            return false;
        }
        char[] chars = text.page().chars();
        letters.count(chars, unit.start, unit.end);
        // Bylines and menus, which are most of the long spam, need no closer look.
        return (letters.areMostlyNonLatin() || letters.formLatinProse())
                && check.measure(chars, unit.start, unit.end).isOther();
    }

    private boolean isProbablyForeign(Unit unit) {
        return check.isProbablyOther(text.page().chars(), unit.start, unit.end);
    }

    private boolean isLong(Unit unit) {
        return unit.length() >= MIN_LENGTH
                || Letters.weightedLength(text.page().chars(), unit.start, unit.end) >= MIN_LENGTH;
    }
}
