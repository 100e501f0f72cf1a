package org.parasift.train.news;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.parasift.train.corpus.Example;

class DataKeyTest {
    private static Map<String, String> key(Example... labelled) {
        return DataKey.of(new NewsData(
                List.of(labelled), List.of(), List.of(), List.of(), Set.of(), Map.of(), Set.of(), new TreeMap<>()));
    }

    @Test
    void otherRowsFromTheSameFilesHaveAnotherKey() {
        Example story = Example.ofText("a", "Talks go on.", "on-topic", "a.org");
        Example spam = Example.ofText("b", "Subscribe", "spam", "b.org");
        assertThat(key(story, spam)).isEqualTo(key(story, spam));
        assertThat(List.of(
                        key(story, spam),
                        key(spam, story),
                        key(story),
                        key(story.at("c.org")),
                        key(Example.ofText("a", "Talks go on.", "spam", "a.org")),
                        key(Example.ofText("a", "Talks end.", "on-topic", "a.org"))))
                .doesNotHaveDuplicates();
    }
}
