package org.parasift.train.news.internal.generators;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.parasift.classify.internal.language.LanguageDetector;
import org.parasift.train.corpus.Example;
import org.parasift.train.news.internal.builtin.SyntheticDamage;
import org.parasift.train.news.internal.builtin.SyntheticLayouts;
import org.parasift.train.news.internal.examples.Kinds;

/** Adapts the generators of English articles that tree models use too. */
final class TreeGenerators {
    private TreeGenerators() {}

    static List<GeneratedText> layouts(Pools pools, int count, Draws draws) {
        return texts(
                SyntheticLayouts.make(
                        pools.sources.layouts(), count, draws.random().nextLong()),
                row -> 1);
    }

    /** Generates damaged articles, and about as many briefs and articles with unusual passages. */
    static List<GeneratedText> damage(Pools pools, int count, Draws draws) {
        return texts(
                SyntheticDamage.make(
                        pools.sources.english(),
                        count,
                        pools.settings,
                        draws.random().nextLong()),
                row -> SyntheticDamage.weight(row, pools.settings));
    }

    private static List<GeneratedText> texts(List<Example> rows, ToDoubleFunction<Example> weight) {
        List<GeneratedText> texts = new ArrayList<>();
        for (List<Example> article : Example.byArticle(rows).values()) {
            LabelledText text = LabelledText.of(article, LanguageDetector.ENGLISH, weight);
            texts.add(new GeneratedText(SyntheticDamage.isErrorPage(article) ? text.withKind(Kinds.ERROR) : text));
        }
        return texts;
    }
}
