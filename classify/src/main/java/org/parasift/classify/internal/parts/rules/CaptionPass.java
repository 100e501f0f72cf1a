package org.parasift.classify.internal.parts.rules;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.parasift.classify.internal.parts.language.Letters;
import org.parasift.classify.internal.parts.safeguard.Caption;
import org.parasift.classify.internal.parts.safeguard.NoticeWording;
import org.parasift.classify.internal.score.Output;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.RuleScorer;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.text.lines.LineForm;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.text.Article;

/**
 * Drops a Markdown image whose description repeats its {@link Caption}, and keeps the caption if it lies in the story. The
 * network takes the second of the two for a repeat, so its score says little.
 *
 * <p>If the description adds more than a credit, the image is treated like its caption. A caption that could be a teaser
 * or a byline needs story on both sides. The pass does not protect links, stock prompts, clear advertisements, repeated
 * captions or a gallery after the story, and it does not override fine-tuning.
 */
public final class CaptionPass implements Pass {
    /** A probability of 0.98, as for other repeats. */
    private static final double LOG_ODDS = 4;

    /** A shorter text may be the name beside a portrait or a logo. */
    private static final int MIN_CAPTION = 25;

    private static final int MIN_PROSE = 60;

    /** Within the story, a byline or credit may lie between a figure and the prose, which is at most this many units away. */
    private static final int NEAR = 3;

    private final TextModelScorer scorer;
    private final UnitScores imageScores;
    private final UnitScores captionScores;

    public CaptionPass(TextModelScorer scorer) {
        this.scorer = scorer;
        this.imageScores = rule(scorer, RuleScorer.CAPTIONED_IMAGE, LOG_ODDS);
        this.captionScores = rule(scorer, "markdown:caption", -LOG_ODDS);
    }

    private static UnitScores rule(TextModelScorer scorer, String feature, double logOdds) {
        UnitScores scores = new UnitScores(scorer);
        OutputLayer layer = OutputLayer.logistic(scorer.model().outputLayer().labels());
        scores.compute(new RuleScorer(layer, feature, logOdds), 0);
        return scores;
    }

    @Override
    public void run(UnitTable table) {
        UnitLayout units = table.layout();
        Article source = table.source();
        if (units == null || source == null) {
            return;
        }
        List<Caption> captions = Caption.findAll(units, source.text());
        if (captions.isEmpty() || table.get(0).basis.isUnreadable()) {
            return;
        }
        BitSet story = story(table, units);
        BitSet figures = new BitSet();
        for (Caption caption : captions) {
            figures.set(Math.min(caption.image(), caption.first()), Math.max(caption.image() + 1, caption.end()));
        }
        story.andNot(figures);
        // Several figures after the story are probably teaser cards.
        boolean endsWithCards = captions.stream()
                        .filter(caption -> caption.image() >= story.length()
                                && caption.image() < figures.nextClearBit(story.length()))
                        .map(Caption::first)
                        .distinct()
                        .count()
                > 1;
        Set<String> seen = new HashSet<>();
        for (Caption caption : captions) {
            Unit image = table.get(caption.image());
            boolean isCard = endsWithCards && caption.image() >= story.length();
            boolean isCopy = seen.contains(units.layout().text(caption.first()));
            boolean belongs =
                    !isCard && !isCopy && isInStory(caption, table, units, story, figures) && !isPromo(caption, table);
            if (belongs) {
                seen.add(units.layout().text(caption.first()));
                keep(caption, table, units);
            }
            if (!caption.descriptionSaysMore(units)) {
                image.prediction.set(imageScores, table.filteredTopic());
            } else if (belongs) {
                keep(image, table, units);
            }
        }
    }

    /** The network must be sure of both copies, since it names a kind for doubtful captions too. */
    private boolean isPromo(Caption caption, UnitTable table) {
        List<Unit> copies = List.of(table.get(caption.image()), table.get(caption.first()));
        return copies.stream().allMatch(unit -> unit.scores.logOdds() > LOG_ODDS)
                && copies.stream().anyMatch(unit -> scorer.kind(unit.index).orElse(null) == Output.PROMO);
    }

    /** Returns the prose and the headline that the model considers story. */
    private BitSet story(UnitTable table, UnitLayout units) {
        BitSet story = new BitSet();
        for (int i = 0; i < table.size(); i++) {
            LineForm form = units.layout().markdownForm(i);
            boolean counts = form == null ? length(table.get(i)) >= MIN_PROSE : form == LineForm.HEADLINE;
            story.set(i, counts && !isSpam(table.get(i)));
        }
        return story;
    }

    /** What may be a teaser or a byline needs story on both sides. Consecutive figures count as one. */
    private boolean isInStory(Caption caption, UnitTable table, UnitLayout units, BitSet story, BitSet figures) {
        int before = figures.previousClearBit(caption.image());
        int after = figures.nextClearBit(caption.image());
        boolean followsStory = before >= 0 && story.get(before);
        boolean isShort = length(table.get(caption.first())) < MIN_CAPTION;
        if (caption.linksToPage()
                || units.layout().isSubheading(caption.first())
                || (isShort && caption.isName(units))) {
            return followsStory && units.layout().markdownForm(before) == null && story.get(after);
        }
        boolean isSurrounded =
                !story.get(Math.max(0, before + 1 - NEAR), before + 1).isEmpty()
                        && !story.get(after, after + NEAR).isEmpty();
        return followsStory || isSurrounded || (!isShort && story.get(after)) || !isSpam(table.get(caption.image()));
    }

    private void keep(Caption caption, UnitTable table, UnitLayout units) {
        for (int i = caption.first(); i < caption.end(); i++) {
            if (caption.describes(units, i)) {
                keep(table.get(i), table, units);
            }
        }
    }

    private void keep(Unit unit, UnitTable table, UnitLayout units) {
        if (unit.scores.logOdds() > -LOG_ODDS
                && (!isSpam(unit) || NetworkGuess.decides(unit, scorer))
                && !NoticeWording.isNotice(units.layout().text(unit.index))) {
            unit.prediction.set(captionScores, table.filteredTopic());
        }
    }

    private static boolean isSpam(Unit unit) {
        return unit.scores.logOdds() > 0;
    }

    private int length(Unit unit) {
        return Letters.weightedLength(scorer.text().page().chars(), unit.start, unit.end);
    }
}
