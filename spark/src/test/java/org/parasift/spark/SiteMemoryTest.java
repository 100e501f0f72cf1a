package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.Link;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.features.FeatureRecipe;
import org.parasift.features.Knowledge;
import org.parasift.features.LineMemory;
import org.parasift.train.io.JsonWriter;

/** What recurs on a site: {@code --site-memory}. */
class SiteMemoryTest {
    private static final String FURNITURE = "Ministers said that talks would go on next week.";

    @TempDir
    Path folder;

    /** However the corpus is cut and whatever it is stored in; and the command line knows it, too. */
    @Test
    void linesThatRecurOnASiteSpeakAgainstThemselves() throws Exception {
        String furniture = "Ministers said that talks would go on next week.";
        StringBuilder lines = new StringBuilder();
        GeneratedArticles articles = new GeneratedArticles(3);
        for (int i = 0; i < 8; i++) {
            // Six stories of one site, the last of them twice more.
            String story =
                    "Story number " + "x".repeat(Math.min(i, 5) + 1) + " " + "of troops at the border ".repeat(40);
            lines.append(new JsonWriter()
                            .put("id", "a" + i)
                            .put("url", "https://www.example.org/" + i)
                            .put("text", story + "\n" + furniture + "\n" + articles.next()))
                    .append('\n');
        }
        Path input = Files.writeString(folder.resolve("site.jsonl"), lines);
        Path parquet = folder.resolve("site");
        Local.SPARK.read().json(input.toString()).repartition(3).write().parquet(parquet.toString());

        assertThat(Local.spark(input, folder.resolve("plain")).code()).isZero();
        assertThat(Local.spark(input, folder.resolve("one"), "--site-memory").code())
                .isZero();
        assertThat(Local.spark(input, folder.resolve("many"), "--site-memory", "--part-size", "1k")
                        .code())
                .isZero();
        assertThat(Local.spark(parquet, folder.resolve("rows"), "--site-memory").code())
                .isZero();

        List<Double> plain = spamOfSecond(folder.resolve("plain"));
        List<Double> remembered = spamOfSecond(folder.resolve("one"));
        assertThat(remembered)
                .isEqualTo(spamOfSecond(folder.resolve("many")))
                .isEqualTo(spamOfSecond(folder.resolve("rows")));
        for (int i = 0; i < 8; i++) {
            assertThat(remembered.get(i)).isGreaterThan(plain.get(i));
        }
        Path model = folder.resolve("one/_model.psm");
        assertThat(model).hasSameBinaryContentAs(folder.resolve("many/_model.psm"));
        assertThat(ModelFile.read(model).knowledge().memory().orElseThrow().size())
                .as("one line, of its site and of those not known; what the story repeats is none")
                .isEqualTo(2);
        Path article = Files.writeString(folder.resolve("article.txt"), "Troops crossed the border.\n" + furniture);
        assertThat(Local.parasift("explain", article, "-m", model, "--paragraph", "1")
                        .out())
                .contains("articles on the site that contain this line: 6");
    }

    private static List<Double> spamOfSecond(Path out) {
        return Local.SPARK
                .read()
                .parquet(out.toString())
                .orderBy("id")
                .selectExpr("paragraphs[1]")
                .collectAsList()
                .stream()
                .map(row -> row.getStruct(0))
                .map(row -> row.getString(3).equals("spam") ? row.getDouble(4) : 1 - row.getDouble(4))
                .toList();
    }

    /** The text of a story, which shares its last line with all others. */
    private static String story(String site, int number) {
        return "At " + site + " " + "x".repeat(number) + " troops" + " were at the border".repeat(5) + "\n" + FURNITURE;
    }

    private int remembered(Path in) throws IOException {
        Path out = folder.resolve("out of " + in.getFileName());
        Local.Run run = Local.spark(in, out, "--site-memory");
        assertThat(run.code()).as(run.err()).isZero();
        return ModelFile.read(out.resolve("_model.psm"))
                .knowledge()
                .memory()
                .orElseThrow()
                .size();
    }

    @Test
    void columnsAndFoldersTellTheSite() throws Exception {
        for (int most : List.of(3, 4)) {
            StringBuilder table = new StringBuilder("Domain,Text\n");
            Path texts = folder.resolve("texts" + most);
            for (String site : List.of("a.example", "b.example")) {
                for (int i = 1; i <= most; i++) {
                    table.append(site + ",\"" + story(site, i) + "\"\n");
                    Path text = texts.resolve(site + "/" + i + ".txt");
                    Files.createDirectories(text.getParent());
                    Files.writeString(text, story(site, i));
                }
            }
            boolean recurs = most == 4;
            assertThat(remembered(Files.writeString(folder.resolve("table" + most + ".csv"), table)) > 0)
                    .as(most + " stories of each domain")
                    .isEqualTo(recurs);
            assertThat(remembered(texts) > 0)
                    .as(most + " stories of each folder")
                    .isEqualTo(recurs);
        }
    }

    /** Four stories of one site have the line, and one of another site, where it is part of the story. */
    @Test
    void aLineCountsOnItsOwnSiteAlone() throws Exception {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 5; i++) {
            String site = i < 4 ? "a.example" : "b.example";
            lines.append(new JsonWriter().put("id", "a" + i).put("domain", site).put("text", story(site, i)))
                    .append('\n');
        }
        Path input = Files.writeString(folder.resolve("in.jsonl"), lines);
        Path plain = folder.resolve("plain");
        Path out = folder.resolve("out");
        assertThat(Local.spark(input, plain).code()).isZero();
        assertThat(Local.spark(input, out, "--site-memory").code()).isZero();
        List<Double> before = spamOfSecond(plain);
        List<Double> after = spamOfSecond(out);
        assertThat(after.subList(0, 4)).allMatch(spam -> spam > before.get(0));
        assertThat(after.get(4)).isEqualTo(before.get(4));
        assertThat(Local.parasift("classify", input, "-m", out.resolve("_model.psm"))
                        .out()
                        .lines()
                        .filter(line -> line.contains("talks would go on"))
                        .map(line -> 1 - Double.parseDouble(line.split(",", -1)[5])))
                .isEqualTo(after);
    }

    private static FeatureRecipe recipe(String family) {
        return FeatureRecipe.parse("recipe 1\ntokens\n" + family + "\nweighting tf=binary idf=no norm=none\n");
    }

    private Path model(String family, Knowledge knowledge) throws IOException {
        Path file = folder.resolve("model.psm");
        List<String> labels = List.of("on-topic", "spam");
        ModelFile.write(
                Model.linear(
                        recipe(family), labels, Link.SOFTMAX, new double[2], new long[0], new double[0], knowledge),
                file);
        return file;
    }

    @Test
    void whatAModelRemembersStays() throws Exception {
        Path texts = Files.createDirectory(folder.resolve("texts"));
        for (int i = 1; i <= 4; i++) {
            Files.writeString(texts.resolve(i + ".txt"), story("a.example", i));
        }
        LineMemory old = LineMemory.of(new long[] {5}, new int[] {9}, new int[] {2});
        Path out = folder.resolve("out");
        assertThat(Local.spark(texts, out, "--site-memory", "-m", model("site-memory", Knowledge.NONE.with(old)))
                        .code())
                .isZero();
        LineMemory memory =
                ModelFile.read(out.resolve("_model.psm")).knowledge().memory().orElseThrow();
        assertThat(memory.size()).isEqualTo(2);
        assertThat(memory.key(0)).isEqualTo(5);
        assertThat(memory.articles(1)).isEqualTo(4);
    }

    @Test
    void aModelThatNoMemoryWouldChangeIsRefused() throws Exception {
        Path text = Files.writeString(folder.resolve("a.txt"), "Talks go on.");
        Local.Run run = Local.spark(
                text, folder.resolve("out"), "--site-memory", "-m", model("words orders=1", Knowledge.NONE));
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err())
                .contains("a model that does not use recurring lines")
                .contains("or omit --site-memory");
        assertThat(folder.resolve("out")).doesNotExist();
    }
}
