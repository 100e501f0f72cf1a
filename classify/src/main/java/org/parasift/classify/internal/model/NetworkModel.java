package org.parasift.classify.internal.model;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.parasift.classify.Model;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.singletext.SingleTextModel;
import org.parasift.classify.internal.parts.unrelated.UnrelatedModel;

/** A model that is known to have a network. Training reads and changes the network's parts through it. Immutable. */
public final class NetworkModel {
    private final ModelImpl model;
    private final NetworkEngine engine;

    private NetworkModel(ModelImpl model, NetworkEngine engine) {
        this.model = model;
        this.engine = engine;
    }

    /** Returns the view of a model, if it has a network. */
    public static Optional<NetworkModel> find(Model model) {
        ModelImpl own = ModelImpl.of(model);
        return own.engine() instanceof NetworkEngine engine
                ? Optional.of(new NetworkModel(own, engine))
                : Optional.empty();
    }

    /** Returns the view of a model, and throws {@link IllegalArgumentException} if it has no network. */
    public static NetworkModel of(Model model) {
        return find(model).orElseThrow(() -> new IllegalArgumentException("this requires a network, not " + model));
    }

    public ModelImpl model() {
        return model;
    }

    public Network network() {
        return engine.network();
    }

    public NetworkParts parts() {
        return engine.networkParts();
    }

    public Optional<SingleTextModel> singleTexts() {
        return Optional.ofNullable(parts().singleTexts());
    }

    public Optional<UnrelatedModel> unrelated() {
        return Optional.ofNullable(parts().unrelated());
    }

    /** Returns whether the model has the pass that {@link Model#keepUnrelated} switches off. */
    public boolean removesUnrelated() {
        return parts().removingUnrelated().isPresent();
    }

    /** Changes the parts of the passes that follow the network. */
    public ModelImpl withParts(UnaryOperator<NetworkParts> change) {
        return model.with(engine.with(change.apply(parts())));
    }

    /** Also removes a table's spam rows from articles, but not variants of its other rows. This needs word pairs to have an effect. */
    public ModelImpl withTaughtSpam(List<String> spam, List<String> story) {
        return unrelated()
                .flatMap(own -> own.wording().map(wording -> own.withWording(wording.taught(spam, story))))
                .map(taught -> withParts(parts -> parts.withUnrelated(taught)))
                .orElse(model);
    }
}
