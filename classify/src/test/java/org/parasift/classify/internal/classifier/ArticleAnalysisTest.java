package org.parasift.classify.internal.classifier;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.RemovedSpan;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.classify.Template.Action;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.classify.internal.cleaning.CleaningRules;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.pipeline.Analyzer;
import org.parasift.features.internal.pool.ScratchPool;
import org.parasift.text.ParagraphSplitter;

class ArticleAnalysisTest {
    private static final String FOOTER = "The Andean Herald is printed in Piura by a workers' cooperative.";

    private static final String TEXT = """
            Peru and Ecuador reopened the border bridge at Huaquillas on Monday, eleven days after soldiers closed it.
            Peru accuses Ecuador of tolerating the gangs that smuggle fuel across the river. Subscribe to our newsletter now.
            Follow us on Twitter
            Weather in Lima
            """ + FOOTER;

    private final ModelImpl model = ModelImpl.of(ParagraphClassifier.builtIn()
            .model()
            .withTemplates(SiteTemplates.of(List.of(Template.of("", FOOTER, Action.DROP)))));

    private int requests;

    /** Counts the requests, and caches nothing between them. */
    private final ScratchPool<Analyzer> analyzers = new ScratchPool<>(model.pipeline()::analyzer) {
        @Override
        public <T> T use(Function<Analyzer, T> task) {
            requests++;
            return task.apply(model.pipeline().analyzer());
        }
    };

    private CleaningResult clean() {
        ArticleScoring scoring = ArticleClassifier.of(model, analyzers).score(ParagraphSplitter.split("", TEXT));
        return CleaningResult.of(scoring, CleaningRules.NONE.dropping(List.of("weather in")));
    }

    @Test
    void oneRequestGivesEverythingButTheReasons() {
        CleaningResult cleaned = clean();
        assertThat(cleaned.text())
                .startsWith("Peru and Ecuador")
                .doesNotContain("Subscribe", "Twitter", "Weather", "Herald");
        assertThat(cleaned.topic().orElseThrow().probability()).isPresent();
        assertThat(cleaned.language()).isEqualTo("en");
        assertThat(cleaned.template(4)).isPresent();
        assertThat(IntStream.range(0, cleaned.segments().size()).mapToObj(cleaned::segmentTemplate))
                .containsOnlyOnce(cleaned.template(4));
        assertThat(requests).isEqualTo(1);
    }

    @Test
    void oneMoreRequestGivesAllReasons() {
        CleaningResult cleaned = clean();
        List<RemovedSpan> cached = ArticleCleaner.of(ParagraphClassifier.of(model))
                .drop("weather in")
                .clean(TEXT)
                .removed();
        assertThat(cleaned.removed()).hasSize(4).isEqualTo(cached);
        assertThat(cleaned.removed().get(2).reason()).isEqualTo("phrase: weather in");
        assertThat(requests).isEqualTo(2);
    }
}
