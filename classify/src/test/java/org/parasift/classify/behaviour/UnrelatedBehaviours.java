package org.parasift.classify.behaviour;

import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.ArticleCleaner;

/** Lists the behaviours of the pass for unrelated paragraphs. Each rate is what a model earned when it was added, less one text. */
final class UnrelatedBehaviours {
    private static final Table TABLE = Table.read("unrelated");
    private static final int STORY_LINES = 5;

    private static final List<String> PITCHES = List.of("advert", "comment-spam");
    private static final List<String> SOFT_NEWS =
            List.of("celebrity", "entertainment", "gadget", "lifestyle", "recipe", "sport");

    private UnrelatedBehaviours() {}

    static List<Result> measure(ArticleCleaner cleaner) {
        Checks check = new Checks(cleaner);
        Checks anyTopic = new Checks(cleaner.anyTopic());
        List<Sample> languages = TABLE.samples("language");
        List<Sample> oneLine = inserted("").stream().map(Sample::onOneLine).toList();
        return List.of(
                anyTopic.removes("advertisement goes in any position", 0.87, inserted("advert")),
                anyTopic.removes("comment spam goes in any position", 0.68, inserted("comment-spam")),
                anyTopic.removes("gossip goes in any position", 0.66, inserted("celebrity")),
                anyTopic.removes("entertainment goes in any position", 0.25, inserted("entertainment")),
                anyTopic.removes("gadget news goes in any position", 0.56, inserted("gadget")),
                anyTopic.removes("lifestyle advice goes in any position", 0.47, inserted("lifestyle")),
                anyTopic.removes("recipe goes in any position", 0.35, inserted("recipe")),
                anyTopic.removes("sport goes in any position", 0.52, inserted("sport")),
                anyTopic.removes("unrelated sentence goes from a text on one line", 0.36, oneLine),
                anyTopic.removes("unrelated paragraph goes in other languages", 0.28, languages),
                check.removes("single unrelated paragraph goes", 0.95, alone(Sample.DROP, List.of(""))),
                anyTopic.keeps("single soft news stays without the topic filter", 0.98, alone("", SOFT_NEWS)),
                anyTopic.removes("single pitch goes without the topic filter", 0.75, alone(Sample.DROP, PITCHES)),
                anyTopic.keeps("story around an unrelated paragraph stays", 0.99, inserted("")),
                anyTopic.keeps("story on one line around an unrelated sentence stays", 0.99, oneLine),
                anyTopic.keeps("story with a digression stays in other languages", 0.97, languages),
                anyTopic.keeps("digressions stay", 0.87, TABLE.samples("digression")),
                anyTopic.keeps("soft news keeps its own topic", 0.97, TABLE.samples("own topic")),
                anyTopic.keeps("quoted advertisements stay", 0.75, TABLE.samples("quotation")),
                anyTopic.keeps("soft items of round-ups stay", 0.75, TABLE.samples("round-up")),
                anyTopic.keeps("soft entries of live blogs stay", 0.75, TABLE.samples("live blog")));
    }

    /** Inserts each paragraph of a kind at every position of a story. */
    private static List<Sample> inserted(String kind) {
        List<Sample> stories = Table.read("stories").samples();
        List<String> paragraphs = paragraphs(kind);
        List<Sample> samples = new ArrayList<>();
        for (int i = 0; i < paragraphs.size(); i++) {
            Sample story = stories.get(i % stories.size()).first(STORY_LINES);
            for (int position = 0; position <= story.size(); position++) {
                samples.add(story.insert(position, List.of(Sample.DROP + paragraphs.get(i))));
            }
        }
        return samples;
    }

    private static List<Sample> alone(String prefix, List<String> kinds) {
        return kinds.stream()
                .flatMap(kind -> paragraphs(kind).stream())
                .map(text -> new Sample("alone", List.of(prefix + text)))
                .toList();
    }

    private static List<String> paragraphs(String kind) {
        return TABLE.samples("spam " + kind).stream()
                .flatMap(sample -> sample.lines().stream())
                .toList();
    }
}
