package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.model.FeatureWeights;
import org.parasift.classify.internal.model.FineTuning;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.topic.FoldedSubwords;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

class CloseLanguagesTest {
    private static final String INDONESIAN_OR_MALAY =
            "Pemain muda itu membuat dua gol pada minggu ini dan membawa pulang piala liga. "
                    + "Ribuan penonton bola menyambut sang juara dengan lagu dan tarian di kota.";
    private static final String SERBIAN_OR_CROATIAN =
            "Mladi napadač dao je dva gola u finalu kupa, a trener je nakon susreta pohvalio igrače. "
                    + "Navijači su slavili na stadionu do jutra, jer klub nije osvojio trofej deset godina.";
    private static final String SLOVENE =
            "Mladi napadalec je v finalu pokala dosegel dva zadetka, trener pa je po tekmi pohvalil igralce. "
                    + "Navijači so praznovali do jutra, saj klub že deset let ni osvojil lovorike.";
    private static final Map<String, Double> GROUPS = Map.of("id+ms", -5.0, "sr+hr+bs", -5.0);

    /** Returns a saved and loaded model whose log-odds are its margins. */
    private static Model model(Map<String, Double> margins) {
        ModelImpl builtIn = ModelImpl.of(ParagraphClassifier.builtIn().model());
        VectorTable table = VectorTable.of(List.of("embargo"), List.of(new float[] {1}));
        FoldedSubwords weights = FoldedSubwords.of(table, new float[] {1}, new float[] {1});
        TopicModel topic = NewsModel.topicOf(builtIn).orElseThrow().withSubwords(weights, "en", margins);
        return ModelSections.parse(ModelSections.bytes(NewsModel.of(builtIn).withTopic(topic)));
    }

    private static Topic topic(Model model, String text) {
        return ParagraphClassifier.of(model)
                .topic(ParagraphSplitter.split("", text))
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {INDONESIAN_OR_MALAY, SERBIAN_OR_CROATIAN})
    void anUnclearLanguageIsCheckedWithTheMarginOfItsGroup(String text) {
        Model model = model(GROUPS);
        Article article = ParagraphSplitter.split("", text);
        assertThat(ParagraphClassifier.of(model).identifyLanguage(text)).isEqualTo("und");
        assertThat(topic(model, text).status()).isEqualTo(Topic.Status.OFF_TOPIC);
        assertThat(NewsModel.topicOf(model).orElseThrow().classify(article, "")).isEqualTo(topic(model, text));
    }

    @Test
    void fineTuningAndSavingKeepTheGroups() {
        Model tuned = FeatureWeights.of(model(GROUPS))
                .fineTuned(FineTuning.of(1, 0.1, new long[0], new double[0], false))
                .orElseThrow();
        Model read = ModelSections.parse(ModelSections.bytes(tuned));
        assertThat(topic(read, INDONESIAN_OR_MALAY)).isEqualTo(topic(model(GROUPS), INDONESIAN_OR_MALAY));
    }

    @Test
    void modelsWithoutGroupsKeepTheirResults() {
        assertThat(topic(model(Map.of("id", -5.0, "ms", -5.0)), INDONESIAN_OR_MALAY))
                .isEqualTo(Topic.NOT_CHECKED);
    }

    @Test
    void aGroupAddsNoOtherLanguage() {
        Model model = model(GROUPS);
        assertThat(topic(model, SLOVENE)).isEqualTo(Topic.NOT_CHECKED);
        assertThat(NewsModel.topicOf(model).orElseThrow().languages()).containsExactly("en");
    }

    @ParameterizedTest
    @ValueSource(strings = {INDONESIAN_OR_MALAY, SERBIAN_OR_CROATIAN})
    void theBuiltInModelHasBothGroups(String text) {
        assertThat(topic(ParagraphClassifier.builtIn().model(), text)).isNotEqualTo(Topic.NOT_CHECKED);
    }
}
