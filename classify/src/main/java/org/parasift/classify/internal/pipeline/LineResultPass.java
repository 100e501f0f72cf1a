package org.parasift.classify.internal.pipeline;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.parasift.classify.Basis;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.RuleScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.lines.LineForm;
import org.parasift.classify.internal.text.units.SourceRange;
import org.parasift.classify.internal.text.units.SourceRange.Role;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitTable;

/**
 * Derives the result of each range and line from the decided units. Units that may be one sentence share the result of
 * the one that is most like story text, and so does a line. A line is therefore dropped only if all its units are.
 */
public final class LineResultPass implements Pass {
    /** The log-odds of a line whose syntax determines its result. */
    private static final double CERTAIN = 8;

    /** No chain of dependent lines is longer. */
    private static final int LONGEST_CHAIN = 5;

    private final TextModelScorer textScorer;
    private final DecisionPass decisions;
    private final Map<Role, RuleScorer> rules = new EnumMap<>(Role.class);
    private final RuleScorer cardRule;

    public LineResultPass(TextModelScorer textScorer, DecisionPass decisions) {
        this.textScorer = textScorer;
        this.decisions = decisions;
        OutputLayer layer =
                OutputLayer.logistic(textScorer.model().outputLayer().labels());
        rules.put(Role.FRONT_MATTER, new RuleScorer(layer, "markdown:front-matter", -CERTAIN));
        rules.put(Role.ADDRESS, new RuleScorer(layer, LineForm.LINKS.feature(), CERTAIN));
        rules.put(Role.SCRAPER_FIELD, new RuleScorer(layer, RuleScorer.SCRAPER_FIELD, CERTAIN));
        rules.put(Role.FILLER, new RuleScorer(layer, RuleScorer.FILLER, CERTAIN));
        cardRule = new RuleScorer(layer, RuleScorer.CARD, CERTAIN);
    }

    @Override
    public void run(UnitTable table) {
        UnitLayout layout = table.layout();
        if (layout == null) {
            return;
        }
        Unit[] ofUnit = settleSentences(table, layout);
        settleCards(table, layout, ofUnit);
        Map<Role, Unit> ofRole = new EnumMap<>(Role.class);
        Unit[] ofRange = new Unit[layout.ranges().size()];
        Unit[] ofLine = new Unit[table.lines()];
        for (int i = 0; i < ofRange.length; i++) {
            SourceRange range = layout.ranges().get(i);
            if (range.role() != Role.DEPENDENT) {
                ofRange[i] = range.role().isFixed()
                        ? ofRole.computeIfAbsent(
                                range.role(), role -> byRule(Objects.requireNonNull(rules.get(role)), table))
                        : resultOf(range, ofUnit, table.separatedRanges());
                addToLine(ofLine, range.line(), ofRange[i]);
            }
        }
        settleDependents(layout.ranges(), ofRange, ofLine);
        table.setResults(List.of(ofRange), List.of(ofLine));
    }

    private static Unit resultOf(SourceRange range, Unit[] ofUnit, Map<SourceRange, Unit> separated) {
        return separated.isEmpty() ? ofUnit[range.unit()] : separated.getOrDefault(range, ofUnit[range.unit()]);
    }

    /** Repeats until nothing changes, because chains occur: a definition, the item that links to it, its introduction. */
    @SuppressWarnings("ReferenceEquality") // lines with one result share their unit
    private static void settleDependents(List<SourceRange> ranges, Unit[] ofRange, Unit[] ofLine) {
        boolean hasChanged = true;
        for (int round = 0; hasChanged && round < LONGEST_CHAIN; round++) {
            hasChanged = false;
            for (int i = 0; i < ofRange.length; i++) {
                SourceRange range = ranges.get(i);
                if (range.role() == Role.DEPENDENT && ofLine[range.unit()] != ofRange[i]) {
                    ofRange[i] = ofLine[range.unit()];
                    addToLine(ofLine, range.line(), ofRange[i]);
                    hasChanged = true;
                }
            }
        }
    }

    private static void addToLine(Unit[] ofLine, int line, Unit result) {
        ofLine[line] = ofLine[line] == null ? result : Unit.moreLikeStory(ofLine[line], result);
    }

    private static Unit[] settleSentences(UnitTable table, UnitLayout layout) {
        Unit[] results = new Unit[table.size()];
        for (int first = 0, end; first < results.length; first = end) {
            Unit best = table.get(first);
            for (end = first + 1; layout.tied().get(end) && !isSeparatedByTemplate(table, end); end++) {
                best = Unit.moreLikeStory(best, table.get(end));
            }
            Arrays.fill(results, first, end, best);
        }
        return results;
    }

    /** A template shows that its text is a paragraph of its own. */
    private static boolean isSeparatedByTemplate(UnitTable table, int unit) {
        return table.get(unit - 1).basis == Basis.TEMPLATE || table.get(unit).basis == Basis.TEMPLATE;
    }

    /** Applies the rule for teaser cards. The model still scores them, as context for their neighbours. */
    private void settleCards(UnitTable table, UnitLayout layout, Unit[] ofUnit) {
        if (layout.cards().isEmpty()) {
            return;
        }
        Unit card = byRule(cardRule, table);
        layout.cards().stream()
                .filter(unit -> ofUnit[unit].basis != Basis.TEMPLATE)
                .forEach(unit -> ofUnit[unit] = card);
    }

    private Unit byRule(RuleScorer rule, UnitTable table) {
        Unit unit = Unit.outsideTable(textScorer);
        unit.scores.compute(rule, 0);
        unit.prediction.set(unit.scores, table.filteredTopic());
        decisions.decide(unit, false, table.filteredTopic().status());
        return unit;
    }
}
