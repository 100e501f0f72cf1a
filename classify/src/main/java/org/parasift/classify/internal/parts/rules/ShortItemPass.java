package org.parasift.classify.internal.parts.rules;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.parts.safeguard.NoticeWording;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.lines.LineForm;
import org.parasift.classify.internal.unit.DecisionCause;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitTable;

/**
 * Keeps a headline, flash or post for review if only the network would empty it. Such a text has no story to compare its
 * lines with. The pass changes decisions, and leaves the probabilities as they are.
 */
public record ShortItemPass(TextModelScorer scorer) implements Pass {
    private static final int MAX_LENGTH = 1000;
    private static final int MAX_LINES = 8;

    /** A text that keeps no more than a label such as "BREAKING" counts as emptied. */
    private static final int LONGEST_LABEL = 12;

    @Override
    public void run(UnitTable table) {
        if (!isShort(table, scorer.text()) || !isEmptied(table) || !hasGuess(table) || !mayBeNews(table, scorer)) {
            return;
        }
        boolean offTopic = table.filteredTopic().status() == Topic.Status.OFF_TOPIC;
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            if (!isDroppedOnGuess(unit, seen)) {
                continue;
            }
            if (offTopic) {
                unit.basis = Basis.SUBJECT;
            } else {
                unit.decide(Decision.REVIEW, DecisionCause.SHORT_TEXT);
            }
        }
    }

    /** Returns whether a text is a short item without the wording of an error page. */
    public static boolean mayBeNews(UnitTable table, TextModelScorer scorer) {
        PreparedText text = scorer.text();
        if (!isShort(table, text)) {
            return false;
        }
        List<String> units = IntStream.range(0, text.page().paragraphs())
                .mapToObj(unit -> text(text, unit))
                .toList();
        return !NoticeWording.isErrorPage(units)
                && !(NoticeWording.hasStatusLine(units) && isErrorPageToNetwork(table, scorer));
    }

    private static boolean isErrorPageToNetwork(UnitTable table, TextModelScorer scorer) {
        return !table.isOtherLanguage() && scorer.isErrorPage();
    }

    private static boolean isShort(UnitTable table, PreparedText text) {
        return text.length() <= MAX_LENGTH && Math.min(table.lines(), table.size()) <= MAX_LINES;
    }

    /** A line that scores as story is dropped only because the user has lowered the threshold, so it counts as kept. */
    private static boolean isEmptied(UnitTable table) {
        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            boolean isKept = unit.decision != Decision.DROP || (isDroppedByScore(unit) && !unit.prediction.isSpam());
            if (isKept && unit.length() > LONGEST_LABEL) {
                return false;
            }
        }
        return true;
    }

    /** Spares most off-topic items the patterns of {@link NoticeWording}, which take longer than the network. */
    private boolean hasGuess(UnitTable table) {
        return IntStream.range(0, table.size()).anyMatch(i -> isDroppedByNetwork(table.get(i)));
    }

    private static boolean isDroppedByScore(Unit unit) {
        return unit.decision == Decision.DROP && unit.basis != Basis.ERROR_PAGE && unit.basis != Basis.SUBJECT;
    }

    private boolean isDroppedByNetwork(Unit unit) {
        return isDroppedByScore(unit) && NetworkGuess.decides(unit, scorer);
    }

    private boolean isDroppedOnGuess(Unit unit, Set<String> seen) {
        if (!isDroppedByNetwork(unit) || !unit.prediction.isSpam()) {
            return false;
        }
        // The block of a web page has another index than its text.
        int index = unit.prediction.scores().index();
        String text = text(scorer.text(), index);
        return !isOneOfSeveralLinks(index) && seen.add(text) && !NoticeWording.isNotice(text);
    }

    private boolean isOneOfSeveralLinks(int unit) {
        Layout layout = scorer.text().layout();
        return layout != null
                && layout.markdownForm(unit) == LineForm.LINKS
                && IntStream.range(0, scorer.text().page().paragraphs())
                        .anyMatch(other -> other != unit && layout.markdownForm(other) == LineForm.LINKS);
    }

    private static String text(PreparedText text, int unit) {
        Layout layout = text.layout();
        return layout == null ? new String(text.page().chars(), 0, text.page().length(0)) : layout.text(unit);
    }
}
