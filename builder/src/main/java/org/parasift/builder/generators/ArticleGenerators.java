package org.parasift.builder.generators;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.synthetic.SyntheticDamage;
import org.parasift.builder.synthetic.SyntheticLayouts;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.train.corpus.Example;

/** Adapts the generators of whole English articles, {@link SyntheticLayouts} and {@link SyntheticDamage}. */
final class ArticleGenerators {
    private ArticleGenerators() {}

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
