package org.parasift.classify.internal.parts.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Reason;
import org.parasift.classify.internal.math.tree.TreeNodes;
import org.parasift.classify.internal.score.Output;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.Scorer;
import org.parasift.classify.internal.text.lines.Layout;
import org.parasift.classify.internal.text.units.Segment;
import org.parasift.classify.internal.text.units.UnitLayout;
import org.parasift.features.internal.network.RowSum;

/** Runs a network on the open text. It keeps one window, so units are cheapest to request in order. Owned by one thread. */
final class NetworkWorker implements Scorer.Worker {
    /** Bounds each term, which must fit the fixed-point format that keeps explanations exact. */
    private static final double LIMIT = 1000;

    /**
     * The log-odds that are added for a headline in capitals inside a line. Nearly all are teasers, but those on the story's
     * topic get little more than even odds from the network.
     */
    private static final double CAPITALS = 2;

    /** A shorter headline may be a subheading, and gets no addition. */
    private static final int SHORTEST_TEASER = 48;

    /** An error page has at most this many units. */
    private static final int LONGEST_ERROR_PAGE = 60;

    private static final Window NONE = Window.of(0, 0);
    private static final Window SINGLE_TEXT = Window.of(0, 1);

    private final Network network;
    private final PreparedText text;
    private final NetworkInputs inputs;
    private final RowSum embeddings;
    private final ForwardPass pass;
    private Window window = NONE;
    private long prose;

    NetworkWorker(Network network, PreparedText text) {
        this.network = network;
        this.text = text;
        this.inputs = new NetworkInputs(network.vectors());
        this.embeddings = new RowSum(network.embeddings());
        this.pass = new ForwardPass(network.layers());
    }

    @Override
    public void reset(@Nullable Layout layout) {
        UnitLayout units = text.units();
        window = NONE;
        prose = units == null ? 0 : NetworkInputs.prose(units);
    }

    @Override
    public void score(int paragraph, double[] into) {
        into[0] = score(inWindow(paragraph));
    }

    private double score(int index) {
        double score = pass.output(index, Output.SPAM) + network.offsets().of(inputs.unit(index));
        return fixedPoint(isLikelyTeaser(window.start() + index) ? score + CAPITALS : score);
    }

    private boolean isLikelyTeaser(int unit) {
        UnitLayout units = text.units();
        return units != null
                && units.kind(unit) == Segment.Kind.CAPITALS
                && text.page().length(unit) >= SHORTEST_TEASER;
    }

    /** Runs the network on a unit's window unless that is the current one, and returns the unit's index in it. */
    private int inWindow(int unit) {
        if (!window.scores(unit)) {
            UnitLayout units = text.units();
            if (units == null) {
                window = SINGLE_TEXT;
                inputs.encode(text.page());
            } else {
                window = Window.of(unit, text.page().paragraphs());
                inputs.encode(units, text.page(), window, text.isOtherLanguage(), prose);
            }
            for (int i = 0; i < window.size(); i++) {
                network.embed(inputs.unit(i), embeddings, pass.input(i));
            }
            pass.run(window.size(), state -> {});
        }
        return unit - window.start();
    }

    @Override
    public List<Reason> reasons(int paragraph, int output) {
        int index = inWindow(paragraph);
        List<Reason> reasons = new ArrayList<>();
        double rest = score(index);
        for (Reason term : OwnTerms.of(
                network, inputs.unit(index), pass.states(0)[index], text.page().chars())) {
            reasons.add(new Reason(term.feature(), term.value(), fixedPoint(term.contribution())));
            rest -= fixedPoint(term.contribution());
        }
        if (isLikelyTeaser(paragraph)) {
            reasons.add(new Reason("line:capitals-between-sentences", 1, CAPITALS));
            rest -= CAPITALS;
        }
        reasons.add(new Reason("context:other-lines", 1, rest));
        return reasons;
    }

    @Override
    public Optional<Output> kind(int paragraph) {
        int index = inWindow(paragraph);
        Output likeliest = Output.KINDS.getFirst();
        for (Output kind : Output.KINDS) {
            likeliest = pass.output(index, kind) > pass.output(index, likeliest) ? kind : likeliest;
        }
        return Optional.of(likeliest);
    }

    /** Tests whether the units that are both spam and a message of this kind make up most of the text. */
    @Override
    public boolean isErrorPage() {
        int units = text.page().paragraphs();
        long balance = 0;
        for (int unit = 0; units <= LONGEST_ERROR_PAGE && unit < units; unit++) {
            int index = inWindow(unit);
            if (score(index) <= 0) {
                return false;
            }
            balance += (pass.output(index, Output.ERROR_PAGE) > 0 ? 1L : -1L)
                    * text.page().length(unit);
        }
        return balance > 0;
    }

    private static double fixedPoint(double value) {
        return TreeNodes.rounded(Math.clamp(value, -LIMIT, LIMIT));
    }
}
