package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.LinearModel;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;

/** Phrases by which users keep or drop paragraphs whatever the model says. */
class PhrasesTest {
    private static final String STORY =
            "The foreign ministers of both countries met in Zürich on Tuesday and agreed on a treaty, officials said.";
    private static final String MORE =
            "The walls of the hall were full of sponsored content, the ministers said, and the state had paid for it.";
    private static final String LAST =
            "The president said on Wednesday that the United States would send troops to Iraq and to the Gulf.";

    private static final String FOLLOW = "Follow us on Twitter";
    private static final String ARTICLE = STORY + "\n" + MORE + "\n" + LAST + "\n" + FOLLOW + "\n";

    @TempDir
    static Path root;

    @BeforeAll
    static void train() throws IOException {
        LinearModel.install(root);
    }

    private static String clean(Object... options) {
        return cleanWith(LinearModel.file(root), options);
    }

    private static String cleanWith(Path model, Object... options) {
        Object[] args = Stream.concat(Stream.of("clean", "-", "-m", model), Stream.of(options))
                .toArray();
        Run run = Run.in(root, ARTICLE, args);
        assertThat(run.code()).as(run.err()).isZero();
        return run.out();
    }

    @Test
    void aPhraseDecidesWhateverTheModelSays() {
        assertThat(clean()).isEqualTo(lines(STORY, MORE, LAST));
        assertThat(clean("--keep", "follow us")).isEqualTo(ARTICLE);
        assertThat(clean("--drop", "SPONSORED   content")).isEqualTo(lines(STORY, LAST));
        assertThat(clean("--drop", "ministers", "--keep", "zu\u0308rich")).isEqualTo(lines(STORY, LAST));
    }

    @Test
    void onlyWholeWordsInARowCount() {
        assertThat(clean("--drop", "ministe", "--drop", "foreign met", "--drop", "treat"))
                .isEqualTo(lines(STORY, MORE, LAST));
        assertThat(clean("--drop", "content the ministers")).isEqualTo(lines(STORY, LAST));
    }

    @Test
    void phrasesMayStandInFiles() throws IOException {
        Path drop = Files.writeString(root.resolve("drop.txt"), "sponsored content\n\nnot there\r\n");
        Path keep = Files.writeString(root.resolve("keep.txt"), "\uFEFFfollow us on\n");
        assertThat(clean("--drop-file", drop, "--keep-file", keep)).isEqualTo(lines(STORY, LAST, FOLLOW));
        Path wrong = Files.writeString(root.resolve("wrong.txt"), "good\n***\n");
        Run run = Run.linear(root, ARTICLE, "clean", "-", "--drop-file", wrong);
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains(wrong + ":2: '***' (expected a phrase with a word)");
        Run none = Run.linear(root, ARTICLE, "clean", "-", "--drop", "...");
        assertThat(none.code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(none.err()).contains("'...' has no word");
    }

    @Test
    void thePhraseIsTheReasonInEveryOutput() throws IOException {
        Object[] rules = {"--drop", "sponsored content", "--keep", "follow us"};
        String[] csv = classify("csv", rules).split("\n", -1);
        assertThat(csv[0]).endsWith(",decision,text,reason");
        assertThat(csv[1]).endsWith("officials said.\",");
        assertThat(csv[2]).contains(",spam,1.000000,DROP,").endsWith(",phrase: sponsored content");
        assertThat(csv[4]).contains(",on-topic,1.000000,KEEP,").endsWith(",phrase: follow us");
        JsonNode paragraphs = new ObjectMapper()
                .readTree(classify("jsonl", rules))
                .path("parasift")
                .path("paragraphs");
        assertThat(paragraphs.path(0).has("reason")).isFalse();
        assertThat(paragraphs.path(1).path("reason").asText()).isEqualTo("phrase: sponsored content");
        assertThat(classify("text", rules)).contains("[phrase: follow us] Follow us on Twitter");
        assertThat(classify("labels", rules)).isEqualTo("on-topic\nspam\non-topic\non-topic\n");
        Path removed = root.resolve("removed.jsonl");
        clean("--drop", "sponsored content", "--removed", removed);
        JsonNode spans = new ObjectMapper().readTree(removed.toFile()).path("spans");
        assertThat(List.of(
                        spans.path(0).path("reason").asText(),
                        spans.path(0).path("label").asText()))
                .containsExactly("phrase: sponsored content", "spam");
        assertThat(spans.path(1).path("reason").asText()).isNotEmpty().doesNotContain("phrase: ");
    }

    @Test
    void anArticleThatIsKeptWholeLosesWhatAPhraseDrops() {
        assertThat(clean("--drop", "officials said", "--drop", "walls of the hall", "--keep-at-least", "0.9"))
                .isEqualTo(lines(LAST, FOLLOW));
    }

    @Test
    void linesHaveLabelsByPhrasesToo() {
        Run run = Run.linear(root, ARTICLE, "classify", "-", "--from", "lines", "--to", "labels", "--drop", "treaty");
        assertThat(run.out().lines()).hasSize(4).first().isEqualTo("spam");
    }

    @Test
    void aModelWithoutTheLabelSpamCleansByPhrasesOnly() {
        Path topics = Run.topics(root);
        Run none = Run.in(root, ARTICLE, "clean", "-", "-m", topics);
        assertThat(none.code()).isEqualTo(ExitCode.UNUSABLE_MODEL);
        assertThat(none.out()).isEmpty();
        assertThat(none.err()).contains("the model has no label to remove", "sport, world");
        assertThat(cleanWith(topics, "--drop", "follow us")).isEqualTo(lines(STORY, MORE, LAST));
    }

    private static String lines(String... lines) {
        return String.join("\n", lines) + "\n";
    }

    private static String classify(String to, Object... rules) {
        Object[] args = {"classify", "-", "--to", to, rules[0], rules[1], rules[2], rules[3]};
        return Run.linear(root, ARTICLE, args).out();
    }
}
