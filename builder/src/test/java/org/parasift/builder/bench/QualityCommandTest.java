package org.parasift.builder.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.builder.bench.quality.CostBenefitRun;
import picocli.CommandLine;

/** Tests {@code quality} and {@code costs} on a small folder of synthetic data. */
@Tag("slow")
class QualityCommandTest {
    private static final String[] WORDS = {
        "harbour", "minister", "border", "treaty", "vessel", "council", "winter", "grain", "pipeline", "envoy",
                "valley",
        "fleet", "market", "bridge", "river", "summit", "soldier", "village", "tariff", "senate", "island", "mountain"
    };

    private static final String[] ENDS = {"", "land", "side", "bound", "craft", "like"};

    /** Stands in every paragraph, and must not stand in any report. */
    private static final String MARK = "quixotry";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    @Tag("ci")
    void missingFolderIsWrongUsage(@TempDir Path folder) {
        assertThat(run("quality")).isEqualTo(2);
        assertThat(run("quality", "--data", folder.resolve("none").toString())).isEqualTo(2);
        assertThat(err.toString()).contains("--data").contains("no such folder");
    }

    @Test
    @Tag("ci")
    void theReportQuotesNoText(@TempDir Path folder) throws IOException {
        Path data = data(folder.resolve("data"));
        JsonNode tables = tables("quality", data);
        assertThat(tables)
                .map(table -> table.get("title").asText())
                .containsExactly(
                        "Held-out sites",
                        "Training label files",
                        "Errors by kind",
                        "Other languages",
                        "Whole pages by language",
                        "Spliced articles",
                        "Seeds",
                        "Pages from other collections",
                        "The 30 worst errors");
        assertThat(out.toString())
                .contains("| English sites | Parasift |", "| B | repeated titles | 6 |", "| C | teaser tails |")
                .doesNotContain(MARK, "word:");
    }

    @Test
    @Tag("ci")
    void tablesOnTrainingDataSaySoAndGroupByFileKindAndLanguage(@TempDir Path folder) throws IOException {
        JsonNode tables = tables("quality", data(folder.resolve("data")));
        assertThat(tables)
                .filteredOn(table -> table.toString().contains("The network was trained on"))
                .map(table -> table.get("title").asText())
                .containsExactly("Training label files", "Other languages", "Whole pages by language");
        assertThat(tables.get(1).get("rows").findValuesAsText("Set"))
                .containsOnly("articles-dev", "articles-other", "more");
        assertThat(tables.get(4).get("rows").findValuesAsText("Language")).containsExactly("de", "others");
        assertThat(out.toString())
                .contains(
                        "| more | Parasift | 2 | 1 |",
                        "| Text | Texts | Lines | Spam | F1 | Story lines kept | Story characters kept |",
                        "| whole pages as text or Markdown | 1 | 9 | 1 |",
                        "| headline to end of story | 1 | 8 | 0 |");
    }

    @Test
    @Tag("ci")
    void advertisementsAreScoredWithAndWithoutThePass(@TempDir Path folder) throws IOException {
        Path data = data(folder.resolve("data"));
        Files.writeString(Files.createDirectory(data.resolve("unrelated")).resolve("development.jsonl.xz"), """
                {"set": "typed", "lines": [\
                ["India and China agreed on Monday to withdraw troops from their disputed border.", "story"],\
                ["The foreign ministers said that military commanders would meet again in June.", "story"],\
                ["The reality star flaunted her engagement ring in a glamorous Instagram selfie.", "unrelated"],\
                ["Both governments have deployed thousands of soldiers since the clashes of 2020.", "story"]]}
                """);
        tables("quality", data);
        assertThat(out.toString()).contains("| unrelated removed | 100.0 | 0.0 |", "| story kept | 100.0 | 100.0 |");
    }

    @Test
    void theAblationOptionGivesTheRowsOfCosts(@TempDir Path folder) throws IOException {
        Path data = data(folder.resolve("data"));
        JsonNode costs = tables("costs", data);
        assertThat(costs.findValuesAsText("title")).contains("Hand-set rules");
        JsonNode rows = costs.get(0).get("rows");
        assertThat(rows.findValuesAsText("Recipe"))
                .startsWith("all parts", "without words")
                .contains("without cohesion", "without recurrent layers");
        assertThat(tables("quality", data, "--ablation").findValues("rows")).contains(rows);
    }

    private JsonNode tables(String command, Path data, String... options) throws IOException {
        Path reports = data.resolveSibling("reports");
        List<String> arguments =
                new ArrayList<>(List.of(command, "--data", data.toString(), "--quick", "--out", reports.toString()));
        arguments.addAll(List.of(options));
        if (command.equals("quality")) {
            arguments.addAll(List.of("--labels", data.resolve("more.csv").toString()));
        }
        assertThat(run(arguments.toArray(String[]::new))).as(err.toString()).isZero();
        return new ObjectMapper()
                .readTree(reports.resolve(command + ".json").toFile())
                .get("tables");
    }

    // ---- the data

    private Path data(Path folder) throws IOException {
        for (String subfolder : List.of("languages", "topics", "html")) {
            Files.createDirectories(folder.resolve(subfolder));
        }
        Files.writeString(folder.resolve("english-sites-labels.csv"), labelled("english", 4, 2));
        Files.writeString(folder.resolve("languages/sites-dev-labels.csv"), labelled("other", 2, 2));
        Files.writeString(folder.resolve("languages/more-sites-labels.csv"), labelled("more", 2, 2));
        Files.writeString(folder.resolve("pages-eval.csv"), labelled("eval", 2, 2));
        Files.writeString(folder.resolve(CostBenefitRun.PAGES), "{\"html\": \"<p>" + title() + "\"}");
        Files.write(
                folder.resolve("topics/topics-dev.jsonl.xz"),
                IntStream.range(0, 12).mapToObj(this::topicArticle).toList());
        addTrainingData(folder);
        return folder;
    }

    private void addTrainingData(Path folder) throws IOException {
        for (String name : List.of("articles-dev", "articles-other", "pages-train")) {
            Files.writeString(folder.resolve(name + ".csv"), labelled(name, 2, 2));
        }
        String fresh = "article,paragraph,label,site,licence,text\nfresh,0,spam,fresh.org,none,Subscribe\n";
        Files.writeString(folder.resolve("fresh-articles.csv"), fresh);
        Files.writeString(folder.resolve("fresh-pages.csv"), fresh);
        Files.writeString(folder.resolve("headlines.csv"), "kind,text\nnews," + title());
        Files.writeString(folder.resolve("articles-raw.jsonl.gz"), topicArticle(99));
        Files.writeString(
                folder.resolve("more.csv"),
                "article,paragraph,label,kind,sure\ntopic-99,0,on-topic,body,yes\ntopic-99,8,spam,promo,yes\n");
        Files.write(
                folder.resolve("html/html-extra.jsonl.xz"),
                IntStream.range(0, 8).mapToObj(i -> page("de", i)).toList());
        Files.writeString(folder.resolve("html/html-more.jsonl.xz"), page("fr", 0));
    }

    /** Eight paragraphs of story, a doubtful line that is not scored, and one of spam. */
    private String page(String language, int number) {
        List<String> lines = paragraphs().subList(0, 8);
        return new ObjectMapper()
                .createObjectNode()
                .put("id", language + number)
                .put("site", language + ".org")
                .put("language", language)
                .put("html", "<p>" + String.join("<p>", lines) + "<p>Share<p>Subscribe to our newsletter now")
                .put("body", String.join("\n", lines))
                .toString();
    }

    private String topicArticle(int number) {
        return new ObjectMapper()
                .createObjectNode()
                .put("id", "topic-" + number)
                .put("site", "site-" + number + ".org")
                .put("topic", number % 2 == 0 ? "geopolitics" : "other")
                .put("title", title())
                .put("text", String.join("\n", paragraphs()))
                .toString();
    }

    private String labelled(String name, int articles, int sites) {
        StringBuilder csv = new StringBuilder("article,paragraph,label,kind,sure,source,site,text\n");
        for (int i = 0; i < articles; i++) {
            List<String> paragraphs = paragraphs();
            String site = name + "-site-" + i % sites + ".org";
            for (int p = 0; p < paragraphs.size(); p++) {
                csv.append(name + "-" + i + "," + p + "," + (p < 8 ? "on-topic,body" : "spam,promo") + ",yes," + site
                        + "," + site + "," + paragraphs.get(p) + "\n");
            }
        }
        return csv.toString();
    }

    /** Eight of prose, two or three of spam. */
    private List<String> paragraphs() {
        List<String> paragraphs = new ArrayList<>();
        List<String> own = new ArrayList<>();
        for (int w = 0; w < 30; w++) {
            own.add(word());
        }
        for (int p = 0; p < 8; p++) {
            StringBuilder text = new StringBuilder("The");
            for (int w = 16 + random.nextInt(20); w > 0; w--) {
                text.append(' ').append(own.get(random.nextInt(own.size())));
            }
            paragraphs.add(text + " " + MARK + ".");
        }
        for (int p = 2 + random.nextInt(2); p > 0; p--) {
            paragraphs.add("Subscribe to " + word() + " " + MARK);
        }
        return paragraphs;
    }

    private String word() {
        return WORDS[random.nextInt(WORDS.length)] + ENDS[random.nextInt(ENDS.length)];
    }

    private String title() {
        StringBuilder title = new StringBuilder("A");
        for (int w = 0; w < 6; w++) {
            title.append(' ').append(word());
        }
        return title + " " + MARK;
    }

    private int run(String... arguments) {
        CommandLine line = QualityCommands.commandLine();
        line.setOut(new PrintWriter(out, true));
        line.setErr(new PrintWriter(err, true));
        return line.execute(arguments);
    }
}
