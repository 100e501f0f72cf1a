package org.parasift.classify.internal.pipeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.parts.language.ForeignParagraphPass;
import org.parasift.classify.internal.parts.layout.UnitLayoutPass;
import org.parasift.classify.internal.parts.layout.UnitReader;
import org.parasift.classify.internal.parts.network.NetworkPass;
import org.parasift.classify.internal.parts.network.NetworkScorer;
import org.parasift.classify.internal.parts.network.NetworkSwitches;
import org.parasift.classify.internal.parts.rules.CaptionPass;
import org.parasift.classify.internal.parts.rules.EndingPass;
import org.parasift.classify.internal.parts.rules.ErrorPagePass;
import org.parasift.classify.internal.parts.rules.OwnHeadlinePass;
import org.parasift.classify.internal.parts.rules.RepeatPass;
import org.parasift.classify.internal.parts.rules.ShortItemPass;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.classify.internal.pipeline.unit.Pass;
import org.parasift.classify.internal.pipeline.unit.SegmentFinder;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.features.internal.network.TextEncoder;

/** Lists the passes of a model with a network. */
public final class NetworkPasses implements PassFactory {
    @Override
    public Passes passes(CompiledModel model, TextModelScorer scorer) {
        NetworkSwitches switches = switches(model);
        boolean cleansOtherLanguages =
                switches.cleansOtherLanguages() || model.languageNeutral().isPresent();
        DecisionPass decision =
                new DecisionPass(model.policy(), model.topicPolicy(), false, model.markupPolicy(), List.of());
        Pass topic = model.topicPass(scorer, true);
        List<Pass> rescoring = new ArrayList<>();
        if (switches.protectsShortItems()) {
            rescoring.add(new CaptionPass(scorer));
        }
        rescoring.add(new OwnHeadlinePass(scorer));
        model.singleParagraphPass(scorer).ifPresent(rescoring::add);
        if (model.settings().removesUnrelated() && model.settings().needsTopic()) {
            rescoring.add(ifMissing(topic));
        }
        model.unrelatedPass(scorer).ifPresent(rescoring::add);
        if (model.uses(FixedRule.FOREIGN_PARAGRAPH)) {
            rescoring.add(new ForeignParagraphPass(scorer, model.language().orElseThrow(), false));
        }
        rescoring.add(new ErrorPagePass(scorer, switches.protectsShortItems()));
        if (model.uses(FixedRule.REPEATED_PARAGRAPH)) {
            rescoring.add(
                    new RepeatPass(scorer, cleansOtherLanguages, TextEncoder.PROSE, model.policy(), model.settings()));
        }
        rescoring.add(new EndingPass(scorer, model.settings()));
        rescoring.add(model.singleTextPass(scorer));
        return new Passes(
                new UnitLayoutPass(scorer.text(), reader(model)),
                model.languagePass(scorer),
                new NetworkPass(scorer, cleansOtherLanguages),
                topic,
                rescoring,
                switches.protectsShortItems() ? inOrder(decision, new ShortItemPass(scorer)) : decision,
                model.templatePass(scorer),
                new LineResultPass(scorer, decision));
    }

    @Override
    public Optional<SegmentFinder> segmentFinder(CompiledModel model, TextModelScorer scorer) {
        return Optional.of(new UnitSegments(reader(model)));
    }

    /** Records the topic of an article even if the filter is off. */
    private static Pass ifMissing(Pass topic) {
        return table -> {
            if (table.size() > 1 && !table.hasTopic()) {
                topic.run(table);
            }
        };
    }

    private static Pass inOrder(Pass first, Pass second) {
        return table -> {
            first.run(table);
            second.run(table);
        };
    }

    private static NetworkSwitches switches(CompiledModel model) {
        return ((NetworkScorer) model.text().scorer()).switches();
    }

    private static UnitReader reader(CompiledModel model) {
        boolean decodesEntities = switches(model).decodesEntities();
        return new UnitReader(
                model.segmenter().orElseThrow(), model.englishCheck(), true, decodesEntities, model.readsTypography());
    }
}
