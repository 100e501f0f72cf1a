package org.parasift.classify;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.NetworkEngine;
import org.parasift.classify.internal.model.NetworkModel;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.network.Layers;
import org.parasift.classify.internal.parts.network.Network;
import org.parasift.classify.internal.parts.unrelated.Content;
import org.parasift.classify.internal.parts.unrelated.ContentWeights;
import org.parasift.classify.internal.parts.unrelated.Evidence;
import org.parasift.classify.internal.parts.unrelated.Regression;
import org.parasift.classify.internal.parts.unrelated.Regressions;
import org.parasift.classify.internal.parts.unrelated.UnrelatedModel;
import org.parasift.classify.internal.parts.unrelated.UnrelatedTuning;
import org.parasift.classify.internal.score.Output;
import org.parasift.features.internal.network.SubwordVectors;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.vectors.Subwords;

/** A model with hand-set weights for four words beside a network of constant scores, and texts for it. */
final class HandSetPass {

    static final String HEADLINE = "Ceasefire talks resume between Israel and Egypt";
    static final String STORY =
            "The foreign ministers of Israel and Egypt met in Cairo on Monday to discuss a ceasefire.";
    static final String ENDING =
            "The United Nations has warned that the offensive at the border could end the ceasefire.";
    static final String SPORT =
            "The home side won the football match on Saturday with two late goals from their captain.";
    static final String ADVERT =
            "Join the best casino on the web today and we will double the first deposit that you make.";
    static final String TRAFFIC =
            "The council expects heavy traffic on the ring road on Friday while it repairs a water main.";
    static final String NOTICE = "Review the cookie choices";

    static final Model MODEL = model(-5);
    static final ArticleCleaner CLEANER =
            ArticleCleaner.of(ParagraphClassifier.of(MODEL)).anyTopic();

    private HandSetPass() {}

    static Model model(float networkScore, Output... kinds) {
        Model builtIn = ParagraphClassifier.builtIn().model();
        Network real = NetworkModel.of(builtIn).network();
        SubwordVectors vectors = real.vectors();
        Layers layers = Layers.of(real.layers().input().inputs(), 8, 1);
        layers.output().bias()[Output.SPAM.ordinal()] = networkScore;
        for (Output kind : kinds) {
            layers.output().bias()[kind.ordinal()] = 1;
        }
        Model constant = NewsModel.withTopicThreshold(
                ModelImpl.of(NetworkEngine.of(
                                new Network(vectors, real.embeddings(), layers, Network.Offsets.NONE),
                                Recipe.articles(),
                                NewsModel.of(builtIn).parts()))
                        .withPolicy(new DecisionPolicy("spam", 0.2, 0.8)),
                1e-9);

        float[][] weights = new float[Content.COUNT][vectors.weights().size()];
        weights[Content.SOFT_NEWS.ordinal()][row("football", vectors)] = 100;
        weights[Content.SOFT_NEWS.ordinal()][row("ceasefire", vectors)] = -20;
        weights[Content.SOFT_NEWS.ordinal()][row("casino", vectors)] = 150;
        weights[Content.ADVERTISEMENT.ordinal()][row("casino", vectors)] = 100;
        weights[Content.NOTICE.ordinal()][row("cookie", vectors)] = 100;
        Regression soft = regression(Evidence.SOFT_NEWS);
        ContentWeights content = ContentWeights.of(new float[] {-6, -6, -6, 1}, weights);
        return NetworkModel.of(constant)
                .withParts(parts -> parts.withUnrelated(new UnrelatedModel(
                        content,
                        new Regressions(soft, soft, regression(Evidence.NOTICE), Optional.of(soft)),
                        Optional.empty(),
                        List.of("fr"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty())));
    }

    static int row(String word, SubwordVectors vectors) {
        return vectors.weights().table().row(Subwords.key(Subwords.WORD_START + word));
    }

    static Regression regression(Evidence input) {
        double[] weights = new double[Evidence.ALL.size()];
        weights[input.ordinal()] = 0.5;
        return new Regression(0, weights, new double[weights.length]);
    }

    static String article(String... middle) {
        return String.join("\n\n", HEADLINE, STORY, String.join("\n\n", middle), ENDING);
    }

    static List<String> reasons(ArticleCleaner cleaner, String text) {
        return cleaner.clean(text).removed().stream().map(RemovedSpan::reason).toList();
    }

    static Decision alone(Model model, String text) {
        return ParagraphClassifier.of(model).classifyText(text).decision();
    }

    /** Adds a weight for one word to the pass. */
    static Model tuned(Model model, String word, float weight) {
        SubwordVectors vectors = NetworkModel.of(model).network().vectors();
        return NetworkModel.of(model)
                .withParts(parts -> parts.plus(new UnrelatedTuning(
                        new TreeMap<>(Map.of(row(word, vectors), weight)), new float[vectors.size()])));
    }

    static ArticleCleaner cleaner(Model model) {
        return ArticleCleaner.of(ParagraphClassifier.of(model)).anyTopic();
    }
}
