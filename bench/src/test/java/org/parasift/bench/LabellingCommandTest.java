package org.parasift.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import picocli.CommandLine;

/** The command on made-up articles, with the built-in model in place of one that has to be made. */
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
    void chosenAndRandomArticlesStandSideBySide() throws IOException {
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
        assertThat(tables.get(0).path("rows"))
                .allSatisfy(row -> assertThat(row.path("F1, chosen").asDouble()).isBetween(0.0, 1.0));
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
