package org.parasift.classify.internal.text.markdown;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Checks the reader on seeded random documents. To fuzz, raise their number:
 *
 * <pre>./mvnw test -pl classify -am -Dtest=MarkdownPropertiesTest -Dsurefire.failIfNoSpecifiedTests=false \
 *     -Dparasift.differential=2000000</pre>
 */
class MarkdownPropertiesTest {
    private static final int DOCUMENTS = Integer.getInteger("parasift.differential", 20_000);

    private int compared;

    @Test
    void strictReaderAgreesWithCommonmarkJava() {
        forEachDocument(text -> {
            Markdown markdown = Markdown.readStrictly(text);
            Optional<String> expected = Oracle.outline(text);
            if (expected.isPresent() && !hasFrontMatter(markdown)) {
                assertThat(Outline.of(text, markdown)).isEqualTo(expected.get());
                compared++;
            }
        });
        assertThat(compared).as("documents that can be compared").isGreaterThan(DOCUMENTS / 3 * 2);
    }

    private static boolean hasFrontMatter(Markdown markdown) {
        return markdown.blocks().stream().anyMatch(block -> block.kind() == Block.Kind.FRONT_MATTER);
    }

    @Test
    void blocksAreOrderedAndOnlyContainerMarkersLieBetweenThem() {
        forEachDocument(text -> {
            Markdown markdown = Markdown.read(text);
            StringBuilder between = new StringBuilder();
            int covered = 0;
            for (Block block : markdown.blocks()) {
                assertThat(block.start()).isBetween(covered, block.end() - 1);
                between.append(text, covered, block.start());
                covered = block.end();
            }
            assertThat(between.append(text, covered, text.length())).matches("[-+*>.)\\d\\s]*");
        });
    }

    @Test
    void inlinesAreOrderedAndNested() {
        forEachDocument(text -> {
            Deque<Inline> outer = new ArrayDeque<>();
            int start = -1;
            for (Inline inline : Markdown.read(text).inlines()) {
                assertThat(inline.start()).isBetween(start + 1, inline.contentStart() - 1);
                assertThat(inline.contentEnd()).isBetween(inline.contentStart(), inline.end() - 1);
                while (!outer.isEmpty() && outer.getFirst().end() <= inline.start()) {
                    outer.pop();
                }
                assertThat(inline.end())
                        .isLessThanOrEqualTo(
                                outer.isEmpty()
                                        ? text.length()
                                        : outer.getFirst().contentEnd());
                outer.push(inline);
                start = inline.start();
            }
        });
    }

    @Test
    void lineBreaksAreNeverSyntax() {
        forEachDocument(text -> {
            Markdown markdown = Markdown.read(text);
            StringBuilder syntax = new StringBuilder();
            for (int at = markdown.nextSyntax(0); at >= 0; at = markdown.nextSyntax(at + 1)) {
                syntax.append(text.charAt(at));
            }
            assertThat(syntax).doesNotContain("\n", "\r");
        });
    }

    private static void forEachDocument(Consumer<String> check) {
        for (int seed = 0; seed < DOCUMENTS; seed++) {
            String text = RandomMarkdown.document(seed);
            try {
                check.accept(text);
            } catch (AssertionError | RuntimeException e) {
                String shown = text.replace('\n', '␊').replace('\r', '␍').replace('\t', '␉');
                throw new AssertionError("seed " + seed + ": " + shown, e);
            }
        }
    }
}
