package org.parasift.builder.unrelated;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.parasift.builder.unrelated.Text.Line;
import org.parasift.text.Article;

class FarmLayoutsTest {
    private static final List<TitledStory> STORIES =
            IntStream.range(0, 30).mapToObj(number -> story(number, 12)).toList();

    /** Every line names its story, as in {@code story7x}. */
    private static TitledStory story(int number, int sentences) {
        List<String> lines = Stream.concat(
                        Stream.of("Headline of story" + number + "x"),
                        IntStream.range(0, sentences)
                                .mapToObj(i -> "This is sentence " + i + " of story" + number + "x about the talks."))
                .toList();
        return new TitledStory(Text.Subject.GEOPOLITICS, Article.of("", lines), lines);
    }

    private static List<List<Line>> generate(List<TitledStory> stories) {
        return new FarmLayouts(stories, new SplittableRandom(1)).generate();
    }

    @Test
    void exactlyTheLinesOfOtherStoriesAreSpam() {
        List<List<Line>> texts = generate(STORIES);

        assertThat(texts).hasSameSizeAs(STORIES);
        for (int number = 0; number < texts.size(); number++) {
            String host = "story" + number + "x";
            assertThat(texts.get(number))
                    .allMatch(line -> line.kind().isSpam() != line.text().contains(host));
        }
    }

    @Test
    void aHeadlineIsFollowedByItsBodyOrByTheStory() {
        List<Boolean> isBody = generate(STORIES).stream()
                .flatMap(lines -> IntStream.range(2, lines.size())
                        .filter(i -> lines.get(i - 1).text().startsWith("Headline"))
                        .mapToObj(i -> lines.get(i).kind().isSpam()))
                .toList();

        assertThat(isBody).contains(true, false);
    }

    @Test
    void theSameSeedGivesTheSameTexts() {
        assertThat(generate(STORIES)).isEqualTo(generate(STORIES));
    }

    @Test
    void aShortStoryIsSkipped() {
        assertThat(generate(List.of(story(0, 3)))).isEmpty();
    }
}
