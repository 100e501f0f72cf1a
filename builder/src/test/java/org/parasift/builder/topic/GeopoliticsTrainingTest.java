package org.parasift.builder.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.parasift.builder.settings.BuiltInSettings;
import org.parasift.classify.Topic;
import org.parasift.classify.internal.parts.topic.TopicModel;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.internal.fit.TooFewRowsException;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.internal.topic.TopicArticle;
import org.parasift.train.internal.topic.TopicLabel;

@Tag("slow")
@Tag("ci")
class GeopoliticsTrainingTest {
    private static final String WAR = "Rebels and the militia broke the ceasefire near the river, residents said.";
    private static final String SPORT = "The striker and the goalkeeper won the league near the river, residents said.";
    private static final TopicModel MODEL = GeopoliticsTraining.fit(articles(), BuiltInSettings.defaults());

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
        Settings settings = BuiltInSettings.defaults().with("seed", 1).with("topic.geopolitics-weight", 2);
        TopicModel grouped = GeopoliticsTraining.fit(articles(), settings);
        TopicModel ungrouped = GeopoliticsTraining.fit(articles(), settings.with("topic.words.group-scale", 0));
        String unseen = "Insurgents and separatists backed the junta.";
        assertThat(topic(grouped, unseen).probability().orElseThrow()).isGreaterThan(0.6);
        assertThat(probability(unseen))
                .isGreaterThan(topic(ungrouped, unseen).probability().orElseThrow());
        assertThat(probability("The bowler took a wicket in that innings.")).isLessThan(0.4);
    }

    @Test
    void trainingIsDeterministic() {
        assertThat(topic(GeopoliticsTraining.fit(articles(), BuiltInSettings.defaults()), WAR))
                .isEqualTo(topic(MODEL, WAR));
    }

    @Test
    void bothClassesAreRequired() {
        assertThatThrownBy(() -> GeopoliticsTraining.fit(articles().subList(0, 1), BuiltInSettings.defaults()))
                .isInstanceOf(TooFewRowsException.class)
                .hasMessageContaining("other");
    }

    @Test
    void theLeadIsTheFirstFiftyWords() {
        assertThat(GeopoliticsTraining.lead("a\nb ".repeat(30)))
                .isEqualTo("a\nb ".repeat(25).strip());
        assertThat(GeopoliticsTraining.lead(WAR)).isEqualTo(WAR);
    }
}
