package org.parasift.classify.internal.model;

import java.io.IOException;
import java.util.Optional;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelWriter;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.parts.markup.MarkupScorer;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.network.NetworkScorer;
import org.parasift.classify.internal.parts.network.NetworkSection;
import org.parasift.classify.internal.parts.network.NetworkSwitches;
import org.parasift.classify.internal.pipeline.NetworkPasses;
import org.parasift.classify.internal.pipeline.PassFactory;
import org.parasift.features.internal.learned.Knowledge;
import org.parasift.features.internal.recipe.Recipe;

/** A news model in which one network scores every language and layout, as in the built-in model. */
public final class NetworkEngine extends NewsEngine {
    private final NetworkScorer scorer;
    private final NetworkParts parts;
    private final PassFactory passes;

    private NetworkEngine(
            CommonParts common, NetworkScorer scorer, NewsParts news, NetworkParts parts, PassFactory passes) {
        super(common, scorer, news);
        if (news.segments() == null || common.labels().size() != 2) {
            throw new IllegalArgumentException("a network requires two labels and a segment model");
        }
        parts.requireMatch(scorer.network());
        this.scorer = scorer;
        this.parts = parts;
        this.passes = passes;
    }

    /**
     * Creates an engine for a newly trained network.
     *
     * @param recipe the features that fine-tuning may use
     * @param news the language identifier and the segment model that the network was trained with, and any topic model
     */
    public static NetworkEngine of(Network network, Recipe recipe, NewsParts news) {
        return new NetworkEngine(
                new CommonParts(recipe, MarkupScorer.LABELS, Link.EITHER, Knowledge.NONE),
                new NetworkScorer(network, NetworkSwitches.ALL),
                news.withOtherLanguages(null),
                NetworkParts.NONE,
                new NetworkPasses());
    }

    public static NetworkEngine read(ModelContainer file, CommonParts common) {
        NetworkScorer scorer = file.required("NETW", from -> {
            NetworkSwitches switches = NetworkSwitches.read(from);
            return new NetworkScorer(NetworkSection.read(from), switches);
        });
        return new NetworkEngine(common, scorer, NewsParts.read(file), NetworkParts.read(file), new NetworkPasses());
    }

    @Override
    protected void writeScorer(ModelWriter out) throws IOException {
        out.section("NETW", to -> {
            scorer.switches().write(to);
            NetworkSection.write(scorer.network(), to);
        });
    }

    @Override
    protected int kindVersion() {
        return parts.formatVersion();
    }

    @Override
    protected PassFactory passes() {
        return passes;
    }

    @Override
    public NetworkParts networkParts() {
        return parts;
    }

    @Override
    public Optional<Network> network() {
        return Optional.of(scorer.network());
    }

    @Override
    public String description() {
        return "network";
    }

    @Override
    public boolean canBeFineTuned() {
        return true;
    }

    @Override
    public boolean cleansOtherLanguages() {
        return scorer.switches().cleansOtherLanguages() || super.cleansOtherLanguages();
    }

    @Override
    protected boolean readsOneLineAsArticle() {
        return true;
    }

    @Override
    public NetworkEngine with(CommonParts other) {
        return new NetworkEngine(other, scorer, newsParts(), parts, passes);
    }

    @Override
    public NetworkEngine with(NewsParts other) {
        return new NetworkEngine(common(), scorer, other, parts, passes);
    }

    public NetworkEngine with(NetworkParts other) {
        return new NetworkEngine(common(), scorer, newsParts(), other, passes);
    }

    public NetworkEngine with(NetworkSwitches other) {
        return new NetworkEngine(common(), new NetworkScorer(scorer.network(), other), newsParts(), parts, passes);
    }

    public NetworkEngine with(PassFactory other) {
        return new NetworkEngine(common(), scorer, newsParts(), parts, other);
    }

    @Override
    public NewsEngine withTopicModel(TopicModel other) {
        boolean isSameTopic = newsParts()
                .topicModel()
                .map(own -> own.name().equals(other.name()))
                .orElse(true);
        return with(parts.withoutSingleTopic().withSettings(parts.settings().forTopicModel(isSameTopic)))
                .withTopic(new TopicFilter(other, true));
    }

    @Override
    public NewsEngine withTopicThreshold(double probability) {
        NewsParts moved = super.withTopicThreshold(probability).newsParts();
        // Whoever lowers the threshold expects to get single paragraphs back too.
        boolean isLower = probability < newsParts().topicModel().orElseThrow().threshold();
        return with(moved).with(isLower ? parts.withoutSingleTopic() : parts);
    }

    @Override
    public Engine keepingOtherLanguages() {
        return with(newsParts().inOneLanguage()).with(scorer.switches().keepingOtherLanguages());
    }
}
