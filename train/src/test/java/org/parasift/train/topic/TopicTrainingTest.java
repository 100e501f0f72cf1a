package org.parasift.train.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Topic;
import org.parasift.classify.TopicModel;
import org.parasift.features.VectorTable;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.fit.TooFewRowsException;
import org.parasift.train.internal.settings.Settings;

@Tag("slow")
@Tag("ci")
class TopicTrainingTest {
    private static final String WAR = "Rebels and the militia broke the ceasefire near the river, residents said.";
    private static final String SPORT = "The striker and the goalkeeper won the league near the river, residents said.";
    private static final TopicModel MODEL = TopicTraining.fit(articles(), 1);

    private static List<TopicArticle> articles() {
        List<TopicArticle> articles = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            articles.add(new TopicArticle("g" + i, "", "", "", WAR, TopicLabel.GEOPOLITICS, 1));
            articles.add(new TopicArticle("o" + i, "", "", "", SPORT, TopicLabel.OTHER, 5));
            articles.add(new TopicArticle("b" + i, "", "", "", "An earthquake shook it.", TopicLabel.BORDERLINE, 1));
        }
        return articles;
    }

    private static Topic topic(TopicModel model, String text) {
        return model.classify(ParagraphSplitter.split("", text), "");
    }

    private static double probability(String text) {
        return topic(MODEL, text).probability().orElseThrow();
    }

    @Test
    void separatesTheTopics() {
        assertThat(topic(MODEL, WAR).status()).isEqualTo(Topic.Status.ON_TOPIC);
        assertThat(topic(MODEL, SPORT).status()).isEqualTo(Topic.Status.OFF_TOPIC);
    }

    @Test
    void aTextWithoutEvidenceIsUncertainWhateverTheClassBalance() {
        assertThat(probability("1 2 3")).isEqualTo(0.5);
        assertThat(topic(MODEL, "Nothing here was ever seen in training.").status())
                .isEqualTo(Topic.Status.REVIEW);
    }

    @Test
    void borderlineArticlesLeanTowardsBeingKept() {
        assertThat(probability("An earthquake shook it.")).isBetween(0.55, 0.8);
    }

    @Test
    void unseenWordsInheritTheWeightOfTheirGroup() {
        // The default class weight is tuned to the real articles, so this fixture sets its own.
        Settings settings = Settings.defaults().with("seed", 1).with("topic.geopolitics-weight", 2);
        TopicModel grouped = TopicTraining.fit(articles(), settings);
        TopicModel ungrouped = TopicTraining.fit(articles(), settings.with("topic.words.group-scale", 0));
        String unseen = "Insurgents and separatists backed the junta.";
        assertThat(topic(grouped, unseen).probability().orElseThrow()).isGreaterThan(0.6);
        assertThat(probability(unseen))
                .isGreaterThan(topic(ungrouped, unseen).probability().orElseThrow());
        assertThat(probability("The bowler took a wicket in that innings.")).isLessThan(0.4);
    }

    @Test
    void ownTopicGeneralizesToOtherWordsAndLanguages() {
        TopicModel model = TopicTraining.fit("conflict", articles(), VectorTable.builtIn(), 1);
        assertThat(model.name()).isEqualTo("conflict");
        assertThat(topic(model, "Guerrillas ignored a truce.").probability().orElseThrow())
                .isGreaterThan(0.6);
        assertThat(topic(model, "Les rebelles et la milice ont rompu la trêve.")
                        .probability()
                        .orElseThrow())
                .isGreaterThan(0.6);
        assertThat(topic(model, SPORT).status()).isEqualTo(Topic.Status.OFF_TOPIC);
    }

    @Test
    void ownTopicCanUseACustomTable() {
        VectorTable table = VectorTable.of(
                List.of("rebels", "zorks", "striker"),
                List.of(new float[] {2, 0}, new float[] {2, 0}, new float[] {0, 2}));
        TopicModel model = TopicTraining.fit("conflict", articles(), table, 1);
        assertThat(topic(model, "Zorks").probability().orElseThrow()).isGreaterThan(0.7);
        assertThat(model.languages()).containsExactly("en");
    }

    @Test
    void ownTopicChecksTheLanguagesToWhichItTransfers() {
        assertThat(TopicTraining.fit("conflict", articles(), VectorTable.builtIn(), 1)
                        .languages())
                .contains("en", "fr", "hi", "it")
                .doesNotContain("und", "el", "he");
    }

    @Test
    void headlinesWithoutFunctionWordsCountAsEnglish() {
        List<TopicArticle> headlines = examples("Envoy quits", "Rovers win");
        assertThat(TopicTraining.fit("conflict", headlines, VectorTable.builtIn(), 1)
                        .languages())
                .contains("en")
                .doesNotContain("und");
    }

    @Test
    void anUnknownLanguageIsNeverChecked() {
        List<TopicArticle> runes = examples("ᚠᚢᚦᚨ ᚱᚲᚷᚹ ᚺᚾᛁᛃ ".repeat(20), "ᛇᛈᛉᛊ ᛏᛒᛖᛗ ᛚᛜᛞᛟ ".repeat(20));
        assertThat(TopicTraining.fit("conflict", runes, VectorTable.builtIn(), 1)
                        .languages())
                .isEmpty();
    }

    private static List<TopicArticle> examples(String onTopic, String offTopic) {
        return List.of(
                new TopicArticle("g1", "", "", "", onTopic, TopicLabel.GEOPOLITICS, 1),
                new TopicArticle("g2", "", "", "", onTopic, TopicLabel.GEOPOLITICS, 1),
                new TopicArticle("o1", "", "", "", offTopic, TopicLabel.OTHER, 1),
                new TopicArticle("o2", "", "", "", offTopic, TopicLabel.OTHER, 1));
    }

    @Test
    void trainingIsDeterministic() {
        assertThat(topic(TopicTraining.fit(articles(), 1), WAR)).isEqualTo(topic(MODEL, WAR));
    }

    @Test
    void bothClassesAreRequired() {
        assertThatThrownBy(() -> TopicTraining.fit(articles().subList(0, 1), 1))
                .isInstanceOf(TooFewRowsException.class)
                .hasMessageContaining("other");
    }

    @Test
    void theLeadIsTheFirstFiftyWords() {
        assertThat(TopicTraining.lead("a\nb ".repeat(30)))
                .isEqualTo("a\nb ".repeat(25).strip());
        assertThat(TopicTraining.lead(WAR)).isEqualTo(WAR);
    }
}
