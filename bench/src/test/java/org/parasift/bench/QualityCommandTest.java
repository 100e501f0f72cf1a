package org.parasift.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.bench.quality.CostBenefitRun;
import org.parasift.bench.quality.ScrapedText;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import picocli.CommandLine;

/** The command on a small folder of made-up data. */
class QualityCommandTest {
    private static final String[] WORDS = {
        "harbour", "minister", "border", "treaty", "vessel", "council", "winter", "grain", "pipeline", "envoy",
                "valley",
        "fleet", "market", "bridge", "river", "summit", "soldier", "village", "tariff", "senate", "island", "mountain"
    };

    /** More words, for the lexicon wants more of them than its vectors have numbers. */
    private static final String[] ENDS = {"", "land", "side", "bound", "craft", "like"};

    /** Stands in every paragraph, and must not stand in any report. */
    private static final String MARK = "quixotry";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void missingFolderIsWrongUsage(@TempDir Path folder) {
        assertThat(run("quality")).isEqualTo(2);
        assertThat(run("quality", "--data", folder.resolve("none").toString())).isEqualTo(2);
        assertThat(err.toString()).contains("--data").contains("no such folder");
    }

    @Test
    @Tag("slow")
    void everyTableIsThereTwiceTheSameAndWithoutAnyText(@TempDir Path folder) throws IOException {
        XGBoostAssumption.assumeXGBoost();
        Path data = data(folder.resolve("data"));
        Path first = folder.resolve("first");
        Path second = folder.resolve("second");
        Path models = folder.resolve("models");
        Files.createDirectories(first);
        Files.writeString(first.resolve("quality-notes.md"), "Noted by hand.\n");
        assertThat(quality(data, first, "--models", models.toString()))
                .describedAs(err.toString())
                .isZero();
        assertThat(quality(data, second)).describedAs(err.toString()).isZero();
        String page = Files.readString(first.resolve("quality.md"));
        assertThat(page)
                .contains("## Held-out sites")
                .contains("| older articles | Parasift |")
                .contains("| more | Parasift |")
                .contains("## Spliced articles")
                .contains("| B | repeated titles |")
                .contains("| C | teaser tails |")
                .contains("## Errors by kind")
                .contains("## Seeds")
                .contains("## Pages from other collections")
                .contains("near-duplicates of training data: 1 of 5: eval-copy.")
                .contains("worst errors")
                .contains("## Notes\n\nNoted by hand.\n")
                .doesNotContain(MARK);
        assertThat(out.toString()).contains(page);
        assertThat(err.toString()).contains("by site, fold 1 of 2: ").contains("by site, fold 2 of 2: ");
        String json = Files.readString(first.resolve("quality.json"));
        assertThat(json).doesNotContain(MARK);
        ObjectMapper mapper = new ObjectMapper();
        JsonNode tables = mapper.readTree(json).get("tables");
        assertThat(tables.size()).isEqualTo(8);
        Map<String, Integer> worstOfSite = new TreeMap<>();
        tables.get(7)
                .get("rows")
                .forEach(row -> worstOfSite.merge(row.get("Site").asText(), 1, Integer::sum));
        assertThat(worstOfSite.values()).isNotEmpty().allMatch(count -> count <= 3);
        assertThat(mapper.readTree(Files.readString(second.resolve("quality.json")))
                        .get("tables"))
                .isEqualTo(tables);

        err.getBuffer().setLength(0);
        Path third = folder.resolve("third");
        assertThat(quality(data, third, "--models", models.toString()))
                .describedAs(err.toString())
                .isZero();
        assertThat(err.toString()).as("kept models are not trained again").doesNotContain("fold 1 of 2");
        assertThat(mapper.readTree(Files.readString(third.resolve("quality.json")))
                        .get("tables"))
                .isEqualTo(tables);
        assertThat(quality(data, third, "--models", models.toString(), "--seed", "2"))
                .isZero();
        assertThat(err.toString()).as("another seed does not reuse the models").contains("fold 1 of 2");
    }

    @Test
    @Tag("slow")
    void theAblationOptionGivesTheFirstStageRowsOfCosts(@TempDir Path folder) throws IOException {
        XGBoostAssumption.assumeXGBoost();
        Path data = data(folder.resolve("data"));
        assertThat(quality(data, folder, "--ablation"))
                .describedAs(err.toString())
                .isZero();
        String page = Files.readString(folder.resolve("quality.md"));
        assertThat(folder.resolve("quality.json")).content().contains("Ablation");
        assertThat(folder.resolve("quality.html")).content().contains("Ablation");
        assertThat(page)
                .contains("| Recipe | articles-dev: average precision | articles-other: average precision |")
                .contains("| B: unrelated prose | B: geopolitical prose | B: teaser tails | B: repeated titles |")
                .contains("| B: true title dropped |");
        List<String> rows = firstStageRows(page);
        assertThat(rows)
                .map(row -> row.split(" \\| ", -1)[1].replace("site spam alone without ", ""))
                .containsExactlyInAnyOrder(
                        "all parts",
                        "site spam alone",
                        "shape",
                        "position",
                        "runs",
                        "repetition",
                        "cues",
                        "text-scores",
                        "cohesion, meaning, passages",
                        "splices",
                        "pages",
                        "other labels than articles-dev");

        ScoreReport costs = new CostBenefitRun(data, addCostFiles(data), true, Optional.empty()).run(message -> {});
        assertThat(costs.tables()).extracting(Table::title).contains("Without a feature family");
        assertThat(costs.tables())
                .filteredOn(table -> table.title().equals("Ablation"))
                .flatMap(table -> firstStageRows(table.markdown()))
                .isEqualTo(rows.subList(0, 2));
    }

    private static List<String> firstStageRows(String markdown) {
        return markdown.lines()
                .filter(line -> line.startsWith("| First stage only |"))
                .toList();
    }

    private int quality(Path data, Path report, String... more) {
        return run(Stream.concat(
                        Stream.of("quality", "--data", data.toString(), "--quick", "--out", report.toString()),
                        Stream.concat(Stream.of(more), Stream.of("--labels", data + "/more.csv")))
                .toArray(String[]::new));
    }

    // ---- the data

    private Path data(Path folder) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("articles-dev.csv"), labelled("dev", 12, 6));
        Files.writeString(folder.resolve("articles-other.csv"), labelled("other", 8, 4));
        Files.writeString(folder.resolve("pages-train.csv"), labelled("train", 6, 6));
        String fresh = "article,paragraph,label,site,form,licence,text\nfresh,0,spam,fresh.org,blocks,none,Subscribe\n";
        Files.writeString(folder.resolve("fresh-articles.csv"), fresh);
        Files.writeString(folder.resolve("fresh-pages.csv"), fresh);
        Files.createDirectory(folder.resolve("html"));
        for (String pages : List.of("dev", "extra", "more")) {
            Files.writeString(folder.resolve("html/html-" + pages + ".jsonl.xz"), "");
        }
        StringBuilder eval = new StringBuilder(labelled("eval", 4, 4));
        Files.readString(folder.resolve("pages-train.csv"))
                .lines()
                .filter(line -> line.startsWith("train-0,"))
                .forEach(line ->
                        eval.append(line.replace("train-0,", "eval-copy,")).append('\n'));
        Files.writeString(folder.resolve("pages-eval.csv"), eval.toString());
        StringBuilder headlines = new StringBuilder("kind,text\n");
        for (int i = 0; i < 40; i++) {
            headlines.append("news,").append(title()).append('\n');
        }
        Files.writeString(folder.resolve("headlines.csv"), headlines.toString());
        raw(folder.resolve("articles-raw.jsonl.gz"));
        StringBuilder more = new StringBuilder("article,paragraph,label,kind,sure\n");
        for (int article = 0; article < 8; article++) {
            for (int p = 0; p < 9; p++) {
                String label = p < 8 ? "on-topic,body" : "spam,promo";
                more.append("raw-")
                        .append(4 * article)
                        .append(',')
                        .append(p)
                        .append(',')
                        .append(label)
                        .append(",yes\n");
            }
        }
        Files.writeString(folder.resolve("more.csv"), more.toString());
        return folder;
    }

    /** Adds the files that only {@code costs} reads, and returns its label folder. */
    private static Path addCostFiles(Path data) throws IOException {
        Path labels = data.resolve("labels");
        Files.createDirectories(labels.resolve("languages"));
        Files.copy(data.resolve("more.csv"), labels.resolve("more.csv"));
        Files.createDirectories(data.resolve("languages"));
        Files.writeString(
                data.resolve(ScrapedText.ARTICLES),
                "{\"id\": \"a\", \"site\": \"a.example\", \"language\": \"es\", \"text\": \"Hola\"}");
        String scraped = "article,paragraph,label,kind,sure\na,0,on-topic,,yes\n";
        Files.writeString(data.resolve(ScrapedText.DEVELOPMENT_LABELS), scraped);
        Files.writeString(labels.resolve("languages/test.csv"), scraped);
        return labels;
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

    private void raw(Path file) throws IOException {
        try (Writer writer =
                new OutputStreamWriter(new GZIPOutputStream(Files.newOutputStream(file)), StandardCharsets.UTF_8)) {
            for (int i = 0; i < 300; i++) {
                boolean known = i % 4 == 3 && i < 48;
                JsonNode json = new ObjectMapper()
                        .createObjectNode()
                        .put("id", known ? "dev-" + i / 4 : "raw-" + i)
                        .put("source", "A source")
                        .put("site", known ? "dev-site-" + i / 4 % 6 + ".org" : "raw-site-" + i % 7 + ".org")
                        .put("topic", i % 3 == 0 ? "sports" : "world")
                        .put("title", title())
                        .put("text", String.join("\n", paragraphs()));
                writer.write(json + "\n");
            }
        }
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
        CommandLine line = Main.commandLine();
        line.setOut(new PrintWriter(out, true));
        line.setErr(new PrintWriter(err, true));
        return line.execute(arguments);
    }
}
