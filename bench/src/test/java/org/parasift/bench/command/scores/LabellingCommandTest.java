package org.parasift.bench.command.scores;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.bench.Main;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import picocli.CommandLine;

/** Runs the command on synthetic articles, with the built-in model to save training one. */
@Tag("slow")
@Tag("ci")
class LabellingCommandTest {
    private static final String[] PLACES = {"Oslo", "Lima", "Cairo", "Delhi", "Quito", "Seoul", "Rome", "Accra"};

    @TempDir
    Path folder;

    private int run(StringWriter out, Object... arguments) {
        String[] words = new String[arguments.length];
        for (int i = 0; i < words.length; i++) {
            words[i] = arguments[i].toString();
        }
        CommandLine line = Main.commandLine();
        line.setOut(new PrintWriter(out, true));
        line.setErr(new PrintWriter(out, true));
        return line.execute(words);
    }

    private Path model() throws IOException {
        Path model = folder.resolve("unseen.psm");
        try (var file = Files.newOutputStream(model)) {
            ModelFile.write(ParagraphClassifier.builtIn().model(), file);
        }
        return model;
    }

    private void articles(int count) throws IOException {
        StringBuilder csv = new StringBuilder("article,paragraph,label,site,text\n");
        for (int i = 0; i < count; i++) {
            String place = PLACES[i % PLACES.length];
            csv.append(
                    "a" + i + ",0,on-topic,x.example,Envoys met in " + place + " for round " + i + " of the talks.\n");
            csv.append("a" + i + ",1,spam,x.example,Mug of the day: " + place + " no. " + i + "\n");
        }
        Files.writeString(folder.resolve("articles-dev.csv"), csv);
    }

    @Test
    void comparesChosenWithRandomArticles() throws IOException {
        Path model = model();
        articles(45);
        StringWriter out = new StringWriter();
        assertThat(run(out, "labelling", "--data", folder, "--model", model, "--quick", "--out", folder))
                .as(out.toString())
                .isZero();
        JsonNode tables = new ObjectMapper()
                .readTree(folder.resolve("labelling.json").toFile())
                .path("tables");
        assertThat(tables.get(0).path("rows"))
                .extracting(row -> row.path("labelled articles").asInt())
                .containsExactly(5, 10, 20);
        List<Double> f1 = tables.get(0).findValues("F1, chosen").stream()
                .map(JsonNode::asDouble)
                .toList();
        assertThat(f1)
                .as("more articles never hurt on templated spam")
                .hasSize(3)
                .isSorted();
        assertThat(f1.get(2)).as("20 articles teach the template").isGreaterThan(0.9);
        assertThat(tables.get(0).findValues("precision, chosen"))
                .extracting(JsonNode::asDouble)
                .containsOnly(1.0);
        assertThat(tables.get(1).path("rows")).hasSize(1);
        assertThat(out.toString()).contains("# Labelling order").doesNotContain("Mug of the day");
    }

    @Test
    void tooFewArticlesAreRefused() throws IOException {
        Path model = model();
        articles(12);
        StringWriter out = new StringWriter();
        assertThat(run(out, "labelling", "--data", folder, "--model", model, "--out", folder))
                .isEqualTo(1);
        assertThat(out.toString()).contains("12 articles (expected 20 or more)");
        assertThat(run(out, "labelling", "--data", folder.resolve("none"))).isEqualTo(2);
    }
}
