package org.parasift.classify.internal.parts.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.parasift.classify.internal.parts.language.Letters;
import org.parasift.classify.internal.parts.safeguard.Guarded;
import org.parasift.classify.internal.parts.safeguard.Safeguards;
import org.parasift.classify.internal.parts.safeguard.SetApart;
import org.parasift.classify.internal.parts.safeguard.StoryForm;
import org.parasift.classify.internal.parts.safeguard.Suspect;
import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.score.Output;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.RuleScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.text.Article;

/**
 * Raises the spam probability of the doubtful lines around the boilerplate that ends a text, such as the rest of an appeal
 * for donations. The result does not depend on the thresholds, so a higher drop threshold always keeps more. Owned by one thread.
 *
 * <p>The pass raises the lines that continue an English appeal: they follow a prompt, and one of them says "we" or "you"
 * outside quotations. It also raises up to two lines that read like a prompt, a biography or a teaser. With the built-in
 * settings, they get a probability between 0.83 and 0.92.
 *
 * <p>Parts of a line, list items, headings, tables and lines that fine-tuning has learned as story are left alone, and so
 * are web pages.
 */
public final class EndingPass implements Pass {

    /** The other kinds are too often the story's own quotations, notes or table rows. */
    private static final Set<Output> RECOGNIZABLE = Set.of(Output.PROMO, Output.BYLINE, Output.TEASER);

    private final TextModelScorer network;
    private final PassSettings settings;
    private final OutputLayer layer;

    public EndingPass(TextModelScorer network, PassSettings settings) {
        this.network = network;
        this.settings = settings;
        this.layer = OutputLayer.logistic(network.outputLayer().labels());
    }

    @Override
    public void run(UnitTable table) {
        UnitLayout layout = table.layout();
        Article source = table.source();
        if (layout == null || source == null) {
            return; // a single text, or a web page
        }
        int run = table.size();
        double highest = 0;
        while (run > 0 && isDoubtful(table.get(run - 1))) {
            highest = Math.max(highest, table.get(--run).scores.probability());
        }
        if (run == 0 || highest <= settings.get(PassSetting.ENDING_CERTAIN)) {
            return;
        }
        List<Unit> raised = select(table, endOfStory(table, run));
        if (!raised.isEmpty() && hasEnoughStory(table, run, raised)) {
            StoryForm form = StoryForm.ofAll(
                    network.text().page()::paragraphText, table.size(), SetApart.inText(layout, source)::get);
            for (Unit unit : raised) {
                Suspect line = Suspect.at(form, unit.index, !isWholeLine(layout.kind(unit.index)));
                if (!Safeguards.protect(line, Guarded.ENDING)) {
                    raise(unit, table);
                }
            }
        }
    }

    /** Inside a line, nothing shows where a prompt ends and the story resumes. */
    private static boolean isWholeLine(Segment.Kind kind) {
        return kind == Segment.Kind.LINE || kind == Segment.Kind.LITERAL;
    }

    /** A safeguard or the user's labels end the run. So does a paragraph that is only suspected of being unrelated. */
    private boolean isDoubtful(Unit unit) {
        double doubtful = settings.get(PassSetting.ENDING_DOUBTFUL);
        return probability(unit) > doubtful
                && (unit.scores.probability() > doubtful || isBoilerplate(probability(unit)))
                && !unit.basis.isUnreadable()
                && !NetworkGuess.isTaughtStory(unit, network);
    }

    private static double probability(Unit unit) {
        return unit.prediction.ownSpamProbability();
    }

    private boolean isBoilerplate(double probability) {
        return probability >= settings.get(PassSetting.ENDING_BOILERPLATE);
    }

    /** Returns the first boilerplate in a run, or the first of the likely spam that leads up to it. */
    private int endOfStory(UnitTable table, int run) {
        int end = run;
        while (end < table.size() && !isBoilerplate(table.get(end).scores.probability())) {
            end++;
        }
        while (end > run && !mayEndStory(table.get(end - 1))) {
            end--;
        }
        return end;
    }

    /** Boilerplate raises the score of the sentence before it, so that one must also read like a prompt or a biography. */
    private boolean mayEndStory(Unit unit) {
        if (probability(unit) >= settings.get(PassSetting.ENDING_REMOVED)) {
            return false;
        }
        return !isLikelySpam(unit) || (isSentence(unit) && kind(unit) == Output.TEASER);
    }

    private boolean isLikelySpam(Unit unit) {
        return unit.scores.probability() >= settings.get(PassSetting.ENDING_LIKELY)
                && RECOGNIZABLE.contains(kind(unit));
    }

    private String text(Unit unit) {
        return network.text().page().paragraphText(unit.index);
    }

    private static Output kind(Unit unit) {
        return unit.scores.scorer().kind(unit.scores.index()).orElse(Output.BLURB);
    }

    /**
     * Selects the lines that continue an appeal, and other likely spam if there is little of it. A longer series is often a
     * list or a poem of the story.
     */
    private List<Unit> select(UnitTable table, int first) {
        List<Unit> selected = new ArrayList<>();
        List<Unit> others = new ArrayList<>(keptUntilBoilerplate(table, first));
        for (int i = first; i < table.size(); i++) {
            Unit unit = table.get(i);
            if (!isBoilerplate(unit.scores.probability())) {
                continue;
            }
            List<Unit> following = keptUntilBoilerplate(table, i + 1);
            if (kind(unit) != Output.PROMO) {
                others.addAll(following);
            } else if (continuesAppeal(unit, following)) {
                selected.addAll(following);
            } else {
                // Sites put prompts before the story's last sentences, which then score high.
                following.stream().filter(line -> !isSentence(line)).forEach(others::add);
            }
        }
        if (others.size() <= settings.get(PassSetting.ENDING_OTHER_LINES)) {
            others.stream().filter(this::isLikelySpam).forEach(selected::add);
        }
        return selected;
    }

    /** Returns the units from a position to the next boilerplate, without those that are removed anyway. */
    private List<Unit> keptUntilBoilerplate(UnitTable table, int from) {
        return IntStream.range(from, table.size())
                .mapToObj(table::get)
                .takeWhile(unit -> !isBoilerplate(unit.scores.probability()))
                .filter(unit -> probability(unit) < settings.get(PassSetting.ENDING_REMOVED))
                .toList();
    }

    /** An appeal is prose in which the publisher addresses the reader. A button or a banner has no continuation. */
    private boolean continuesAppeal(Unit prompt, List<Unit> lines) {
        return isSentence(prompt) && lines.stream().map(this::text).anyMatch(Suspect::hasFirstOrSecondPerson);
    }

    private boolean isSentence(Unit unit) {
        String text = text(unit);
        return SentenceBoundaries.isTerminated(text, text.length());
    }

    private boolean hasEnoughStory(UnitTable table, int run, List<Unit> raised) {
        long story = IntStream.range(0, run)
                .mapToObj(table::get)
                .filter(unit -> probability(unit) <= settings.get(PassSetting.ENDING_DOUBTFUL))
                .mapToLong(this::length)
                .sum();
        long atStake = raised.stream().mapToLong(this::length).sum();
        return story >= settings.get(PassSetting.ENDING_STORY_LENGTH)
                && story >= settings.get(PassSetting.ENDING_STORY_FACTOR) * atStake;
    }

    private int length(Unit unit) {
        return Letters.weightedLength(network.text().page().chars(), unit.start, unit.end);
    }

    private void raise(Unit unit, UnitTable table) {
        double own = StrictMath.log(probability(unit) / (1 - probability(unit)));
        double logOdds = settings.get(PassSetting.ENDING_OFFSET) + settings.get(PassSetting.ENDING_SCALE) * own;
        if (logOdds > own) {
            UnitScores scores = new UnitScores(network);
            scores.compute(new RuleScorer(layer, RuleScorer.ENDING, logOdds), unit.index);
            unit.prediction.set(scores, table.filteredTopic());
        }
    }
}
