package org.parasift.cli.command.labelling;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;

/** Tests the commands {@code label} and {@code agree}. */
class LabelCommandsTest {
    private static final String HEADER = "article,paragraph,label,kind,sure,site,text\n";

    @TempDir
    Path root;

    private Path file(String name, String rows) throws IOException {
        return Files.writeString(root.resolve(name), HEADER + rows);
    }

    @Test
    void agreeReportsKappaAndDisagreements() throws IOException {
        Path anna =
                file("anna.csv", "a,0,on-topic,,yes,,Talks end\na,1,spam,promo,yes,,Sign up\na,2,spam,,yes,,More\n");
        Path ben = file("ben.csv", "a,0,on-topic,,yes,,Talks end\na,1,spam,,yes,,Sign up\na,2,on-topic,,yes,,More\n");
        Run run = Run.in(root, "", "agree", anna, ben);
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out())
                .contains("shared    3 paragraphs in 1 article\n")
                .contains("3 paragraphs, 2 with the same label; kappa 0.400 (too few articles for an interval)")
                .endsWith("disagreements\na, paragraph 2: A spam, B on-topic\n    More\n");
    }

    @Test
    void mergingMarksDisagreementsAsUnsure() throws IOException {
        Path anna = file("anna.csv", "a,0,on-topic,,yes,,Talks end\na,1,spam,,yes,,More\nb,0,on-topic,,yes,,Strike\n");
        Path ben =
                file("ben.csv", "c,0,spam,promo,yes,,Sign up\na,0,on-topic,,yes,,Talks end\na,1,on-topic,,yes,,More\n");
        Path both = root.resolve("both.csv");
        assertThat(Run.in(root, "", "agree", anna, ben, "-o", both).code()).isZero();
        assertThat(both)
                .hasContent(
                        HEADER
                                + "a,0,on-topic,,yes,,Talks end\na,1,spam,,no,,More\nb,0,on-topic,,yes,,Strike\nc,0,spam,promo,yes,,Sign up\n");
        Run again = Run.in(root, "", "agree", anna, ben, "-o", both);
        assertThat(again.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(again.err()).contains("both.csv: already contains labels (expected a new file)");
    }

    @Test
    void mergingKeepsKindsAndUncertainty() throws IOException {
        Path anna = file("anna.csv", "a,0,spam,,yes,,Sign up\na,1,on-topic,,yes,,Talks\na,2,,,,,More\n");
        Path ben = file("ben.csv", "a,0,spam,promo,yes,,Sign up\na,1,on-topic,,no,,Talks\na,2,spam,teaser,yes,,More\n");
        Path both = root.resolve("both.csv");
        Run run = Run.in(root, "", "agree", anna, ben, "-o", both);
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(both)
                .hasContent(
                        HEADER + "a,0,spam,promo,yes,,Sign up\na,1,on-topic,,no,,Talks\na,2,spam,teaser,yes,,More\n");
    }

    @Test
    void mergingCopiesTheCellsOfTablesAndEscapesOtherFormulas() throws IOException {
        String rows = "a,0,on-topic,,yes,,=Talks end\na,1,spam,,yes,,'@follow us\n";
        Path json = Files.writeString(
                root.resolve("ben.jsonl"),
                "{\"article\":\"b\",\"paragraph\":0,\"label\":\"spam\",\"text\":\"=Sign up here\"}\n");
        Path both = root.resolve("both.csv");
        Run.in(root, "", "agree", file("anna.csv", rows), json, "-o", both).succeeded();
        assertThat(both).hasContent(HEADER + rows + "b,0,spam,,yes,,'=Sign up here\n");
        Path noTable = root.resolve("json.csv");
        Run.in(root, "", "agree", json, json, "-o", noTable).succeeded();
        assertThat(noTable).hasContent(HEADER + "b,0,spam,,yes,,'=Sign up here\n");
    }

    @Test
    void conflictingKindsAreListedAndCleared() throws IOException {
        Path anna = file("anna.csv", "a,0,spam,promo,yes,,Sign up\na,1,on-topic,,yes,,Talks\n");
        Path ben = file("ben.csv", "a,0,spam,teaser,yes,,Sign up\na,1,on-topic,,yes,,Talks\n");
        Path both = root.resolve("both.csv");
        Run run = Run.in(root, "", "agree", anna, ben, "-o", both);
        assertThat(run.out())
                .contains("2 paragraphs, 2 with the same label")
                .contains("disagreements\na, paragraph 0: A spam (promo), B spam (teaser)\n    Sign up\n");
        assertThat(both).hasContent(HEADER + "a,0,spam,,yes,,Sign up\na,1,on-topic,,yes,,Talks\n");
    }

    @Test
    void scoresOnAcceptedSuggestionsCarryAWarning() throws IOException {
        String rows = "a,0,on-topic,,yes,,The talks ended.,yes\na,1,spam,,yes,,Sign up,\na,2,spam,,yes,,More,yes\n";
        Path accepted = Files.writeString(root.resolve("a.csv"), HEADER.strip() + ",accepted_suggestion\n" + rows);
        Path own = file("b.csv", rows.replaceAll("(?m),(yes)?$", ""));
        Path report = root.resolve("r.html");
        String warning = "2 of 3 labels are accepted model suggestions, so scores on them are not an independent test";
        assertThat(Run.in(root, "", "evaluate", accepted, "--report", report).err())
                .contains(warning);
        assertThat(report).content().contains(warning);
        assertThat(Run.in(root, "", "compare", "built-in", "built-in", accepted).err())
                .contains(warning);
        assertThat(Run.in(root, "", "evaluate", own).succeeded().err()).doesNotContain("suggestion");

        Path both = root.resolve("both.csv");
        Run.in(root, "", "agree", accepted, accepted, "-o", both);
        assertThat(both).hasSameTextualContentAs(accepted);
        Path confirmed = root.resolve("confirmed.csv");
        Run.in(root, "", "agree", accepted, own, "-o", confirmed);
        assertThat(confirmed).hasSameTextualContentAs(own);
    }

    @Test
    void labelRefusesAnImpossiblePortAndStandardOutput() {
        for (String port : List.of("99999", "-1")) {
            Run run = Run.in(root, "", "label", Run.SEEDS, "-o", root.resolve("l.csv"), "--port=" + port);
            assertThat(run.code()).isEqualTo(ExitCode.WRONG_USAGE);
            assertThat(run.err()).contains("expected a port from 1 to 65535");
        }
        assertThat(Run.in(root, "", "label", Run.SEEDS, "-o", "-").err()).contains("-o requires a file");
    }

    @Test
    void labelRequiresANewsModel() throws IOException {
        Path linear = root.resolve("linear.psm");
        assertThat(Run.in(root, "", "train", Run.SEEDS, "--trainer", "logistic", "-o", linear)
                        .code())
                .isZero();
        Run run = Run.in(root, "", "label", Run.SEEDS, "-o", root.resolve("l.csv"), "-m", linear);
        assertThat(run.code()).isEqualTo(ExitCode.UNUSABLE_MODEL);
        assertThat(run.err()).contains("the model cannot be fine-tuned").hasLineCount(1);
    }

    @Test
    @Tag("slow")
    void labelsSurviveAKilledProcess() throws IOException, InterruptedException {
        Path labels = root.resolve("site.csv");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        "org.parasift.cli.Main",
                        "label",
                        Run.SEEDS.toString(),
                        "-o",
                        labels.toString())
                .redirectErrorStream(true)
                .start();
        try (BufferedReader said =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            String line = said.readLine();
            while (line != null && !line.startsWith("page ")) {
                line = said.readLine();
            }
            assertThat(line).isNotNull();
            URI page =
                    URI.create(String.valueOf(line).substring("page".length()).strip());
            String key = ask(page, "key", "", "{\"token\":\"" + page.getFragment() + "\"}")
                    .replaceAll(".*\"key\":\"([^\"]+)\".*", "$1");
            String labelled =
                    ask(page, "label", key, "{\"article\":0,\"paragraph\":1,\"label\":\"spam\",\"kind\":\"repeat\"}");
            String shown = "\"on-topic\",".repeat(labelled.split("\"kind\"", -1).length - 1);
            String rest = "{\"article\":0,\"paragraph\":0,\"shown\":[" + shown.substring(0, shown.length() - 1) + "]}";
            ask(page, "finish", key, rest);
            assertThat(ask(page, "try", key, "{}")).contains("\"command\":\"parasift clean -m ", " --out-dir clean/");
            assertThat(ask(page, "try", key, "{}"))
                    .as("its own model may be replaced")
                    .contains("\"command\"");
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertThat(Files.readString(labels))
                .startsWith(HEADER.strip() + ",accepted_suggestion\n")
                .containsPattern("(?m)^[^,]+,1,spam,repeat,yes,");
        assertThat(Run.in(root, "", "evaluate", labels, "-m", root.resolve("site.psm"))
                        .out())
                .contains("the model was trained on all of these articles");
    }

    private static String ask(URI page, String question, String key, String body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(page.resolve("/api/" + question))
                .header("Origin", "http://" + page.getAuthority())
                .header("Authorization", "Bearer " + key)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> answer = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body();
    }
}
