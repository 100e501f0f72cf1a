package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The length of a text does not decide how much of its story is kept. */
class LongTextsTest {
    private static final long SEED = 7;

    private final ArticleCleaner cleaner = ArticleCleaner.builtIn().anyTopic();

    /** Rewrites a text that has one paragraph per line. */
    enum TextLayout {
        LINES(text -> text),
        BLANK_LINES(text -> text.replace("\n", "\n\n")),
        SENTENCES(text -> text.replace(". ", ".\n")),
        LONG_PARAGRAPHS(text -> text.replace('\n', ' ').replaceAll("(.{1600,}?\\.) ", "$1\n")),
        ONE_LINE(text -> text.replace('\n', ' ')),
        GLUED(text -> text.replace("\n", "")),
        LITERAL_BREAKS(text -> text.replace("\n", "\\n")),
        WRAPPED(text -> text.replaceAll("(.{1,72})(?: |(\n)|$)", "$1\n$2")),
        MARKDOWN_LIST(text -> text.replaceAll("(?m)^", "- ").replace("United Nations", "[United Nations](/un)"));

        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        private final UnaryOperator<String> rewrite;

        TextLayout(UnaryOperator<String> rewrite) {
            this.rewrite = rewrite;
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    @Tag("ci")
    void keepsTheStory(TextLayout layout) {
        for (int length : new int[] {2_000, 29_000, 45_000, 100_000}) {
            assertKeepsStory(layout, length);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void keepsAStoryOfAMillionCharacters(TextLayout layout) {
        assertKeepsStory(layout, 1_000_000);
    }

    @Test
    void stillRemovesBoilerplateFromALongLine() {
        String story = String.join(" ", Communique.paragraphs(70_000, SEED));
        String prompt = " Sign up for our newsletter to get the latest news in your inbox.";
        assertThat(cleaner.clean(story + prompt).text())
                .hasSizeGreaterThan(69_000)
                .doesNotContain("newsletter");
    }

    private void assertKeepsStory(TextLayout layout, int length) {
        List<String> paragraphs = Communique.paragraphs(length, SEED + length);
        String text = layout.rewrite.apply(String.join("\n", paragraphs));
        assertThat((double) cleaner.clean(text).text().length() / text.length())
                .as("fraction kept of %d characters, seed %d", length, SEED)
                .isGreaterThan(0.98);
    }
}
