package org.parasift.train.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.parasift.classify.Topic;
import org.parasift.classify.TopicModel;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.fit.TooFewRowsException;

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
        assertThat(probability("Nothing here was ever seen in training.")).isEqualTo(0.5);
        assertThat(topic(MODEL, "Nothing here was ever seen in training.").status())
                .isEqualTo(Topic.Status.REVIEW);
    }

    @Test
    void borderlineArticlesAreUncertain() {
        assertThat(probability("An earthquake shook it.")).isBetween(0.49, 0.51);
    }

    @Test
    void unseenWordsInheritTheWeightOfTheirGroup() {
        assertThat(probability("Insurgents and separatists backed the junta.")).isGreaterThan(0.6);
        assertThat(probability("The bowler took a wicket in that innings.")).isLessThan(0.4);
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
