package org.parasift.classify.internal.parts.template;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.markup.MarkupScorer;
import org.parasift.classify.internal.score.Correction;
import org.parasift.classify.internal.score.TextModel;
import org.parasift.classify.internal.text.OneWayHash;
import org.parasift.classify.internal.unit.ArticleAnalyzer;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitTable;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.sparse.FeatureBuffer;
import org.parasift.text.Article;

/**
 * Lets a fine-tuned text model overrule the markup model on the blocks that its labels speak about: those that were
 * labelled, and those whose words it has learned. Most pages have none, and are not read as text. Owned by one thread.
 */
public final class TaughtBlockPass implements Pass {

    /** The log-odds by which a block's words must contradict the markup model. */
    private static final double LEARNED = 2;

    private final TextModel model;
    private final DecisionPolicy textPolicy;
    private final DecisionPolicy markupPolicy;
    private final PageTuning labelled;
    private final Supplier<ArticleAnalyzer> analyzers;
    private final TemplateKeys keys = new TemplateKeys();
    private final OneWayHash hash = new OneWayHash();
    private final AnalyzedPage block = new AnalyzedPage();
    private final FeatureBuffer words = new FeatureBuffer();

    /** Reads the text. The page's own analyzer cannot, because its table of the story is still in use. */
    private @Nullable ArticleAnalyzer analyzer;

    /** A block whose result the labels contradict, and its line in the text that is read. */
    private record Disputed(Unit unit, int line, boolean isLabelled, double change) {}

    public TaughtBlockPass(
            TextModel model,
            PageTuning labelled,
            DecisionPolicy textPolicy,
            DecisionPolicy markupPolicy,
            Supplier<ArticleAnalyzer> analyzers) {
        this.model = model;
        this.textPolicy = textPolicy;
        this.markupPolicy = markupPolicy;
        this.labelled = labelled;
        this.analyzers = analyzers;
    }

    @Override
    public void run(UnitTable table) {
        Article page = Objects.requireNonNull(table.source());
        List<String> lines = new ArrayList<>();
        List<Disputed> disputed = new ArrayList<>();
        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            if (unit.markupStoryProbability > 0 && isTaughtSpam(page.text(i))) {
                unit.markupStoryProbability = 0; // the text model has scored it already, and needs no confirmation
            }
            Optional<Disputed> dispute = dispute(unit, page.text(i), lines.size());
            dispute.ifPresent(disputed::add);
            if (dispute.isPresent() || isKept(unit)) {
                lines.add(page.text(i));
            }
        }
        if (disputed.isEmpty() || lines.size() < 2) {
            return;
        }
        if (analyzer == null) {
            analyzer = analyzers.get();
        }
        UnitTable text =
                analyzer.analyze(Article.of(page.id(), lines), table.settings().withAnyTopic(true));
        for (Disputed one : disputed) {
            Unit asText = text.ofLine(one.line);
            if (overrules(asText, one)) {
                one.unit.prediction.set(asText.prediction.scores(), table.filteredTopic());
                one.unit.markupStoryProbability = 0;
            }
        }
    }

    private boolean isTaughtSpam(String text) {
        return labelled.isLabelled(text, true, keys, hash) || change(text) >= LEARNED;
    }

    private Optional<Disputed> dispute(Unit unit, String text, int line) {
        boolean isKept = isKept(unit);
        if (!isKept && isOutsideBody(unit)) {
            return Optional.empty();
        }
        boolean isLabelled = labelled.isLabelled(text, isKept, keys, hash);
        double change = change(text);
        return isLabelled || (isKept ? change : -change) >= LEARNED
                ? Optional.of(new Disputed(unit, line, isLabelled, change))
                : Optional.empty();
    }

    private boolean isKept(Unit unit) {
        DecisionPolicy policy = unit.prediction.scores().scorer().readsMarkup() ? markupPolicy : textPolicy;
        return policy.decide(unit.prediction.ownSpamProbability()) != Decision.DROP;
    }

    /** Tests for a headline or caption that goes because the user asked for the body only. */
    private static boolean isOutsideBody(Unit unit) {
        return unit.scores.scorer() instanceof MarkupScorer markup
                && unit.scores.logOdds() > markup.blocks().score(unit.index, false);
    }

    /** Returns what fine-tuning adds to the log-odds for the words of a text. */
    private double change(String text) {
        Optional<Correction> correction = model.correction();
        if (correction.isEmpty()) {
            return 0;
        }
        block.open(text, model.extractor().tokenizer());
        model.extractor().bags(block, 0, words);
        return correction.get().change(words);
    }

    private boolean overrules(Unit asText, Disputed one) {
        if (asText.basis.isUnreadable() || asText.basis == Basis.TEMPLATE) {
            return false;
        }
        if (isKept(one.unit)) {
            return asText.decision == Decision.DROP;
        }
        // Comments and teasers read like story anyway, so words count only if they have reversed the text model's
        // result.
        double untaught = Logistic.of(asText.prediction.scores().logOdds() - one.change);
        boolean isReversed = textPolicy.decide(untaught) == Decision.DROP;
        return isKept(asText) && (one.isLabelled || isReversed);
    }
}
