package org.parasift.classify.internal.parts.unrelated;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.DecisionPolicy;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.classify.internal.parts.language.LanguageGroup;
import org.parasift.classify.internal.parts.language.Letters;
import org.parasift.classify.internal.parts.network.NetworkScorer;
import org.parasift.classify.internal.parts.rules.NetworkGuess;
import org.parasift.classify.internal.parts.rules.ShortItemPass;
import org.parasift.classify.internal.parts.safeguard.Guarded;
import org.parasift.classify.internal.parts.safeguard.NoticeWording;
import org.parasift.classify.internal.parts.safeguard.Safeguards;
import org.parasift.classify.internal.parts.safeguard.Suspect;
import org.parasift.classify.internal.parts.settings.PassSetting;
import org.parasift.classify.internal.parts.settings.PassSettings;
import org.parasift.classify.internal.parts.unrelated.UnrelatedScorer.Target;
import org.parasift.classify.internal.score.OutputLayer;
import org.parasift.classify.internal.score.PreparedText;
import org.parasift.classify.internal.score.TextModelScorer;
import org.parasift.classify.internal.score.UnknownLanguageScorer;
import org.parasift.classify.internal.unit.Pass;
import org.parasift.classify.internal.unit.Unit;
import org.parasift.classify.internal.unit.UnitScores;
import org.parasift.classify.internal.unit.UnitTable;

/** Scores a paragraph that has no article to be compared with, by its words. Owned by one thread. */
public final class SingleParagraphPass implements Pass {

    /** A longer line is an article without line breaks. */
    private static final int MAX_LENGTH = 600;

    private final TextModelScorer network;
    private final UnrelatedScorer.Reader reader;
    private final Inputs inputs = new Inputs();
    private final Scorers english;
    private final Optional<Scorers> otherLanguages;
    private final UnaryOperator<String> identifier;
    private final UnitScores scores;
    private final DecisionPolicy policy;
    private final PassSettings settings;

    /** Whether a doubtful topic raises the probability, as in formats 8 and 9. */
    private final boolean hasFloor;

    private record Scorers(UnrelatedScorer asNotice, Optional<UnrelatedScorer> byTopic) {}

    public SingleParagraphPass(
            TextModelScorer network,
            UnrelatedModel model,
            NetworkScorer weights,
            LanguageDetector detector,
            DecisionPolicy policy,
            PassSettings settings) {

        this.policy = policy;
        this.settings = settings;
        this.hasFloor =
                model.wording().isEmpty() && policy.decide(Logistic.of(UnrelatedScorer.DOUBTFUL)) != Decision.DROP;
        this.network = network;
        this.reader = new UnrelatedScorer.Reader(
                model,
                network.text().page(),
                new ParagraphWords(weights.network().vectors()),
                new WordPairs(),
                OutputLayer.logistic(network.outputLayer().labels()));
        this.english = scorers(model.english());
        this.otherLanguages = model.otherLanguages()
                .filter(any -> weights.switches().cleansOtherLanguages())
                .map(this::scorers);
        // One sentence may not tell Spanish from Portuguese, and need not.
        this.identifier = detector.identifier(List.of(new LanguageGroup(model.languages())));
        this.scores = new UnitScores(network);
    }

    private Scorers scorers(Regressions regressions) {
        return new Scorers(
                new UnrelatedScorer(reader, Target.NOTICE, regressions.notice(), inputs),
                regressions.topic().map(own -> new UnrelatedScorer(reader, Target.UNRELATED, own, inputs)));
    }

    @Override
    public void run(UnitTable table) {
        if (!isSingleParagraph(table, network.text())) {
            return;
        }
        reader.words().read(reader.page(), 0, table.size() - 1);
        if (reader.words().size() == 0) {
            return;
        }
        if (!table.isOtherLanguage()) {
            rescoreEnglish(table);
        } else if (otherLanguages.isPresent() && !table.isGarbled() && knowsLanguage()) {
            rescoreOtherLanguage(table, otherLanguages.get());
        }
    }

    /** Returns whether a text is one short paragraph, which may be wrapped or divided into segments. */
    public static boolean isSingleParagraph(UnitTable table, PreparedText text) {
        boolean isStoryOfPage = table.source() == null && table.layout() != null;
        return !isStoryOfPage && Math.min(table.lines(), table.size()) == 1 && text.length() <= MAX_LENGTH;
    }

    private boolean knowsLanguage() {
        String language = identifier.apply(text());
        return LanguageGroup.isGroup(language) || reader.model().languages().contains(language);
    }

    private String text() {
        return new String(reader.page().chars(), 0, network.text().length());
    }

    /** The network does not score a single sentence in another language, so its score is no input here. */
    private void rescoreOtherLanguage(UnitTable table, Scorers scorers) {
        int length =
                Letters.weightedLength(reader.page().chars(), 0, network.text().length());
        inputs.describe(reader.words(), length, reader.model().content());
        score(table, scorers, table.filtersTopic());
        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            if (unit.scores.scorer() instanceof UnknownLanguageScorer || raisesScore(unit)) {
                unit.prediction.set(scores, table.filteredTopic());
                unit.basis = Basis.LANGUAGE_NEUTRAL;
            }
        }
    }

    private void rescoreEnglish(UnitTable table) {
        double lowest = 1;
        for (int i = 0; i < table.size(); i++) {
            lowest = Math.min(lowest, table.get(i).scores.probability());
        }
        inputs.describe(reader.words(), network.text().length(), reader.model().content());
        inputs.setProbability(Evidence.NETWORK_SCORE, lowest);
        if (reader.model().wording().isPresent()) {
            replaceScores(table, reader.model().wording().get(), lowest);
        } else {
            correctScores(table, lowest);
        }
    }

    /** Gives the paragraph a calibrated probability, unless other evidence than the network's gives a higher one. */
    private void replaceScores(UnitTable table, WordingModel wording, double lowest) {
        reader.pairs().read(reader.page(), 0, table.size() - 1);
        inputs.describeWording(reader.pairs(), wording.weights());
        List<UnrelatedScorer> kinds = new ArrayList<>();
        kinds.add(new UnrelatedScorer(reader, Target.NOTICE, wording.boilerplate(), inputs));
        Topic.Status topic = table.filteredTopic().status();
        // A paragraph that the topic filter drops is left to it, so that the user can recover it in the same ways.
        if (wording.softNews().isPresent() && topic != Topic.Status.NOT_CHECKED && topic != Topic.Status.OFF_TOPIC) {
            inputs.setProbability(Evidence.TOPIC_SCORE, table.filteredTopic().probability());
            kinds.add(new UnrelatedScorer(reader, Target.PITCH, wording.pitch(), inputs));
            kinds.add(new UnrelatedScorer(
                    reader, Target.UNRELATED, wording.softNews().get(), inputs));
        } else {
            double penalty = settings.get(PassSetting.PITCH_ANY_TOPIC);
            kinds.add(new UnrelatedScorer(reader, Target.PITCH, wording.pitch().plus(-penalty), inputs));
        }
        UnrelatedScorer anyKind = sumOfOdds(kinds);
        anyKind.select(0, table.size() - 1);
        if (anyKind.isPitch()) {
            anyKind.protect(Safeguards.protection(Suspect.alone(text()), Guarded.SINGLE, settings));
        }
        scores.compute(anyKind, 0);

        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            boolean isAttachedBoilerplate = drops(unit.scores.probability()) && !drops(lowest);
            boolean mayLower = !isAttachedBoilerplate && !NetworkGuess.isOverruled(unit, network);
            if (mayLower || scores.probability() > unit.prediction.ownSpamProbability()) {
                unit.prediction.set(scores, table.filteredTopic());
            }
        }
    }

    /** Returns the scorer of the most probable kind of spam, with the odds of the others added. */
    private static UnrelatedScorer sumOfOdds(List<UnrelatedScorer> kinds) {
        UnrelatedScorer highest = Collections.max(kinds, Comparator.comparingDouble(UnrelatedScorer::logOdds));
        double relativeOdds = 0;
        for (UnrelatedScorer kind : kinds) {
            relativeOdds += StrictMath.exp(kind.logOdds() - highest.logOdds());
        }
        highest.setOtherKinds(StrictMath.log(relativeOdds));
        return highest;
    }

    private boolean drops(double probability) {
        return policy.decide(probability) == Decision.DROP;
    }

    /** Revises only some of the network's scores, as formats 8 and 9 do. */
    private void correctScores(UnitTable table, double lowest) {
        score(table, english, table.filteredTopic().status() != Topic.Status.NOT_CHECKED);
        // The network takes many headlines for teasers, so its score stands only if the wording confirms it.
        boolean isDoubted = lowest > Math.max(0.5, scores.probability()) && ShortItemPass.mayBeNews(table, network);
        for (int i = 0; i < table.size(); i++) {
            Unit unit = table.get(i);
            if (raisesScore(unit) || (isDoubted && isGuess(unit))) {
                unit.prediction.set(scores, table.filteredTopic());
            }
        }
    }

    /** Takes the higher score. A paragraph that the topic filter drops is left to it, so that the user can recover it in the same ways. */
    private void score(UnitTable table, Scorers scorers, boolean filtersTopic) {
        UnrelatedScorer higher = scorers.asNotice;
        Topic.Status topic = table.filteredTopic().status();
        if (filtersTopic && topic != Topic.Status.OFF_TOPIC && scorers.byTopic.isPresent()) {
            UnrelatedScorer byTopic = scorers.byTopic.get();
            // A short sentence in another language has no topic probability.
            inputs.setProbability(
                    Evidence.TOPIC_SCORE,
                    topic == Topic.Status.NOT_CHECKED
                            ? 0.5
                            : table.filteredTopic().probability());
            byTopic.setDoubtfulTopic(hasFloor && topic == Topic.Status.REVIEW);
            higher = byTopic.logOdds() > higher.logOdds() ? byTopic : higher;
        }
        higher.select(0, table.size() - 1);
        scores.compute(higher, 0);
    }

    private boolean raisesScore(Unit unit) {
        return scores.probability() > Math.max(UnrelatedScorer.NOTABLE, unit.prediction.ownSpamProbability());
    }

    private boolean isGuess(Unit unit) {
        String text = reader.page().paragraphText(unit.index);
        int colon = text.indexOf(':');
        boolean hasPointer = colon > 0 && NoticeWording.isNotice(text.substring(0, colon)); // Read more: …
        return NetworkGuess.decides(unit, network) && !hasPointer && !NoticeWording.isNotice(text);
    }
}
