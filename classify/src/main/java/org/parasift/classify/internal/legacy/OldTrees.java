package org.parasift.classify.internal.legacy;

import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.TreeSection;
import org.parasift.classify.internal.math.tree.Ensemble;
import org.parasift.classify.internal.math.tree.RunSmoothing;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.model.CommonParts;
import org.parasift.classify.internal.model.Engine;
import org.parasift.classify.internal.model.NetworkEngine;
import org.parasift.classify.internal.model.NewsParts;
import org.parasift.classify.internal.pipeline.NetworkPasses;

/** Creates the engines of old tree models, for the file reader. */
public final class OldTrees {
    private OldTrees() {}

    /** Reads the rest of a model whose first stage has been read. */
    public static Engine read(ModelContainer file, CommonParts common, Ensemble first) {
        TreeScorer scorer = new TreeScorer(
                first,
                file.optional("RUNS", from -> new RunSmoothing(from.readInt("output"), from.readDouble("step"))),
                file.optional("CTXT", TreeSection::readEnsemble));
        return of(common, scorer, common.link() == Link.EITHER ? NewsParts.read(file) : NewsParts.NONE);
    }

    /** Creates an engine. Only a news model, whose link is {@link Link#EITHER}, uses the news parts. */
    public static Engine of(CommonParts common, TreeScorer scorer, NewsParts news) {
        return common.link() == Link.EITHER
                ? new NewsTreeEngine(common, scorer, news)
                : new LabelTreeEngine(common, scorer);
    }

    /** Lets the trees that a network's file has for other languages score such text. */
    public static Engine withOtherLanguageTrees(NetworkEngine network) {
        return network.with(new OtherLanguageTreePasses(new NetworkPasses()));
    }
}
