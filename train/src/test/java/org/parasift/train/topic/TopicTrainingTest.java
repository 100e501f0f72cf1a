package org.parasift.train.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.internal.topic.MainLanguage;
import org.parasift.train.internal.topic.TopicArticle;
import org.parasift.train.internal.topic.TopicLabel;
import org.parasift.train.internal.topic.TopicTraining;

@Tag("slow")
@Tag("ci")
class TopicTrainingTest {
    private static final String WAR = "Rebels and the militia broke the ceasefire near the river, residents said.";
    private static final String SPORT = "The striker and the goalkeeper won the league near the river, residents said.";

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

    private static TopicModel fit(List<TopicArticle> articles, VectorTable table) {
        String language =
                MainLanguage.of(articles, ParagraphClassifier.builtIn().model());
        return TopicTraining.fit("conflict", articles, language, table, 1);
    }

    @Test
    void ownTopicGeneralizesToOtherWordsAndLanguages() {
        TopicModel model = fit(articles(), VectorTable.builtIn());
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
    void moreOffTopicArticlesDoNotWeakenTheRegularization() {
        VectorTable table =
                VectorTable.of(List.of("rebels", "striker"), List.of(new float[] {2, 0}, new float[] {0, 2}));
        List<TopicArticle> even = examples(WAR, SPORT);
        List<TopicArticle> uneven = even.stream()
                .map(article -> article.label() == TopicLabel.OTHER ? article.scaled(16) : article)
                .toList();
        assertThat(topic(fit(uneven, table), WAR)).isEqualTo(topic(fit(even, table), WAR));
    }

    @Test
    void ownTopicCanUseACustomTable() {
        VectorTable table = VectorTable.of(
                List.of("rebels", "zorks", "striker"),
                List.of(new float[] {2, 0}, new float[] {2, 0}, new float[] {0, 2}));
        TopicModel model = fit(articles(), table);
        assertThat(topic(model, "Zorks").probability().orElseThrow()).isGreaterThan(0.6);
        assertThat(model.languages()).containsExactly("en");
    }

    @Test
    void ownTopicChecksTheLanguagesToWhichItTransfers() {
        assertThat(fit(articles(), VectorTable.builtIn()).languages())
                .contains("en", "fr", "hi", "it")
                .doesNotContain("und", "el", "he");
    }

    @Test
    void headlinesWithoutFunctionWordsCountAsEnglish() {
        List<TopicArticle> headlines = examples("Envoy quits", "Rovers win");
        assertThat(fit(headlines, VectorTable.builtIn()).languages())
                .contains("en")
                .doesNotContain("und");
    }

    @Test
    void anUnknownLanguageIsNeverChecked() {
        List<TopicArticle> runes = examples("ᚠᚢᚦᚨ ᚱᚲᚷᚹ ᚺᚾᛁᛃ ".repeat(20), "ᛇᛈᛉᛊ ᛏᛒᛖᛗ ᛚᛜᛞᛟ ".repeat(20));
        assertThat(fit(runes, VectorTable.builtIn()).languages()).isEmpty();
    }

    private static List<TopicArticle> examples(String onTopic, String offTopic) {
        return List.of(
                new TopicArticle("g1", "", "", "", onTopic, TopicLabel.GEOPOLITICS, 1),
                new TopicArticle("g2", "", "", "", onTopic, TopicLabel.GEOPOLITICS, 1),
                new TopicArticle("o1", "", "", "", offTopic, TopicLabel.OTHER, 1),
                new TopicArticle("o2", "", "", "", offTopic, TopicLabel.OTHER, 1));
    }
}
