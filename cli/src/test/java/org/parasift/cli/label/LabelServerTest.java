package org.parasift.cli.label;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.classify.Template.Action;
import org.parasift.classify.Template.Match;
import org.parasift.text.Article;

/** Who may ask the program behind the page, and what the page may do. */
@Tag("slow")
@Tag("ci")
class LabelServerTest {
    private static final String LABEL = "{\"article\":0,\"paragraph\":0,\"label\":\"spam\"}";

    @TempDir
    Path folder;

    private Served served;

    @BeforeEach
    void start() throws IOException {
        served = Served.start(
                folder.resolve("labels.csv"),
                List.of(Article.of("a", List.of("Talks ended on Monday without a treaty.", "Read more"))));
    }

    @AfterEach
    void stop() {
        served.close();
    }

    private Served.Reply withHeader(String name, String value, String key) throws IOException {
        Map<String, String> headers = served.headers(key);
        headers.put(name, value);
        return served.send("POST /api/label", headers, LABEL);
    }

    @Test
    void theTokenIsGoodForOneBrowser() throws IOException {
        assertThat(served.post("key", "", "{\"token\":\"guess\"}").status()).isEqualTo(401);
        String key = served.key();
        assertThat(key).hasSize(32).isNotEqualTo(served.token());
        assertThat(served.post("key", "", "{\"token\":\"" + served.token() + "\"}")
                        .status())
                .isEqualTo(401);
        assertThat(served.post("state", key, "{}").json().path("articles").asInt())
                .isEqualTo(1);
    }

    @Test
    void withoutTheKeyNothingIsToldOrChanged() throws IOException {
        for (String question : List.of("state", "next", "article", "label", "finish", "undo", "try", "end")) {
            assertThat(served.post(question, served.token(), LABEL).status())
                    .as(question)
                    .isEqualTo(401);
        }
        assertThat(folder.resolve("labels.csv")).doesNotExist();
    }

    @Test
    void anotherNameOrAnotherPageIsRefusedEvenWithTheKey() throws IOException {
        String key = served.key();
        assertThat(withHeader("Host", "evil.example:" + served.port(), key).status())
                .isEqualTo(403);
        assertThat(withHeader("Host", "127.0.0.1", key).status()).isEqualTo(403);
        assertThat(withHeader("Origin", "http://evil.example", key).status()).isEqualTo(403);
        assertThat(withHeader("Origin", "null", key).status()).isEqualTo(403);
        assertThat(withHeader("Origin", "", key).status()).isEqualTo(403);
        assertThat(withHeader("Origin", "http://127.0.0.1:1", key).status()).isEqualTo(403);
        Map<String, String> foreign = served.headers(key);
        foreign.put("Host", "evil.example");
        assertThat(served.send("GET /", foreign, "").status()).isEqualTo(403);
        foreign.put("Host", "localhost.evil.example:" + served.port());
        assertThat(served.send("GET /", foreign, "").status()).isEqualTo(403);
        assertThat(folder.resolve("labels.csv")).doesNotExist();
        assertThat(withHeader("Host", "127.0.0.1:" + served.port(), key).status())
                .isEqualTo(200);
        assertThat(folder.resolve("labels.csv")).exists();
    }

    @Test
    void questionsWithoutSenseGetAnAnswer() throws IOException {
        String key = served.key();
        assertThat(served.post("label", key, "{").status()).isEqualTo(400);
        assertThat(served.post("label", key, "{\"article\":7,\"paragraph\":0,\"label\":\"spam\"}")
                        .status())
                .isEqualTo(400);
        assertThat(served.post("label", key, "{\"article\":0,\"paragraph\":0,\"label\":\"spma\"}")
                        .body())
                .contains("spma", "expected on-topic or spam");
        assertThat(served.post("finish", key, "{\"article\":0,\"paragraph\":0,\"shown\":[\"spam\"]}")
                        .status())
                .isEqualTo(400);
        assertThat(served.post("label", key, " ".repeat((1 << 20) + 1)).status())
                .isEqualTo(413);
        assertThat(served.post("nonsense", key, "{}").status()).isEqualTo(404);
        assertThat(served.send("GET /../secret", served.headers(key), "").status())
                .isEqualTo(404);
        assertThat(served.send("PUT /api/label", served.headers(key), LABEL).status())
                .isEqualTo(405);
    }

    @Test
    void undoingTheOnlyArticleUnteachesTheModel() throws IOException, InterruptedException {
        String key = served.key();
        served.post("finish", key, "{\"article\":0,\"paragraph\":0,\"shown\":[\"on-topic\",\"spam\"]}");
        assertThat(learned(key)).isEqualTo(1);
        served.post("undo", key, "{}");
        assertThat(learned(key)).isZero();
    }

    @Test
    void templatesOfTheArticlesSiteAreSuggestedBeforeAndAfterTraining() throws IOException, InterruptedException {
        String footer = "The government has praised the work of this newsroom.";
        Template template = new Template("news.example", footer, Match.WORDS, Action.DROP, 58, 60, 0.6, 0);
        served.close();
        served = Served.start(
                folder.resolve("labels.csv"),
                List.of(
                        Article.of("a", List.of("Talks ended on Monday without a treaty.", footer)),
                        Article.of("b", List.of("Iran and Iraq agreed on a ceasefire on Friday.", footer))),
                false,
                ParagraphClassifier.builtIn().anyTopic().withTemplates(SiteTemplates.of(List.of(template))));
        String key = served.key();
        assertFooterIsSuggestedAsSpam(key);
        served.post("finish", key, "{\"article\":0,\"paragraph\":0,\"shown\":[\"on-topic\",\"spam\"]}");
        assertThat(learned(key)).isEqualTo(1);
        assertFooterIsSuggestedAsSpam(key);
    }

    private void assertFooterIsSuggestedAsSpam(String key) throws IOException {
        JsonNode footer = served.post("article", key, "{\"article\":1}").json().at("/paragraphs/1");
        assertThat(footer.path("proposed").asText()).isEqualTo("spam");
        assertThat(footer.path("reason").asText()).isEqualTo("in 58 of 60 articles of this site");
    }

    private int learned(String key) throws IOException, InterruptedException {
        JsonNode state = served.post("state", key, "{}").json();
        while (state.path("working").asBoolean()) {
            Thread.sleep(20);
            state = served.post("state", key, "{}").json();
        }
        assertThat(state.path("failure").asText()).isEmpty();
        return state.path("learned").asInt();
    }

    @Test
    void articlesWithUnsureParagraphsAreMarked() throws IOException {
        String key = served.key();
        String unsure = "{\"article\":0,\"paragraph\":1,\"label\":\"spam\",\"sure\":false}";
        assertThat(served.post("label", key, unsure)
                        .json()
                        .at("/state/labelled/0/unsure")
                        .asInt())
                .isEqualTo(1);
        assertThat(served.post("label", key, LABEL)
                        .json()
                        .at("/state/labelled/0/unsure")
                        .asInt())
                .isEqualTo(1);
        assertThat(served.post("undo", key, "{}")
                        .json()
                        .at("/state/labelled/0/unsure")
                        .asInt())
                .isEqualTo(1);
    }

    @Test
    void thePageLoadsAndRunsItsOwnFilesOnly() throws IOException {
        for (String file : List.of("/", "/label.css", "/label.js", "/panel.js")) {
            Served.Reply reply = served.send("GET " + file, served.headers(""), "");
            assertThat(reply.status()).isEqualTo(200);
            assertThat(reply.head())
                    .containsIgnoringCase("Content-Security-Policy: default-src 'none'; script-src 'self';")
                    .containsIgnoringCase("frame-ancestors 'none'")
                    .containsIgnoringCase("X-Content-Type-Options: nosniff");
            assertThat(reply.body().replace("http://www.w3.org/2000/svg", ""))
                    .doesNotContain("://", "innerHTML", "outerHTML", "insertAdjacentHTML", "document.write", "eval(")
                    .doesNotContainPattern("<script>|\\son[a-z]+=|style=");
        }
    }

    @Test
    void onlyThisMachineIsListenedTo() {
        assertThat(served.server.bound().getAddress().isLoopbackAddress()).isTrue();
    }
}
