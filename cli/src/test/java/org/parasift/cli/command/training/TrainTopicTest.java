package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ModelFile;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.cli.Run;

class TrainTopicTest {
    private static final String SPORT =
            "striker goalkeeper coach referee midfielder league stadium tournament penalty champions match trophy";
    private static final String FINANCE =
            "investors shares bonds inflation lenders earnings dividend mortgage traders profits bank currency";
    private static final String PROMPT = "Sign up for our newsletter";

    @TempDir
    Path root;

    /** Returns two story paragraphs of random words on a topic, and a line of boilerplate. */
    private static String article(String topic, int seed) {
        List<String> words = List.of(topic.split(" ", -1));
        SplittableRandom random = new SplittableRandom(seed);
        Supplier<String> paragraph = () ->
                "The %s said on Tuesday that the %s and the %s had changed the %s, although the %s would meet the %s after the %s."
                        .formatted(random.ints(7, 0, words.size())
                                .mapToObj(words::get)
                                .toArray());
        return paragraph.get() + "\n" + paragraph.get() + "\n" + PROMPT + "\n";
    }

    private Run trainOnTable(int each, String on, String off, Object... options) {
        StringBuilder rows = new StringBuilder("label,text\n");
        for (int i = 0; i < each; i++) {
            rows.append(on + ",\"" + article(SPORT, i) + "\"\n" + off + ",\"" + article(FINANCE, 100 + i) + "\"\n");
        }
        Stream<Object> command = Stream.of("train-topic", "-", "-o", root.resolve("m.psm"));
        return Run.in(
                root,
                rows.toString(),
                Stream.concat(command, Stream.of(options)).toArray());
    }

    @Test
    @Tag("slow")
    void theModelFiltersTheNewTopicAndStillRemovesBoilerplateFromTextAndPages() throws IOException {
        Run run = trainOnTable(20, "sport", "other");
        assertThat(run.out())
                .as(run.err())
                .contains("topic     sport", "kept      20 of 20", "dropped  20 of 20")
                .containsPattern("aims to keep 95% of on-topic articles, which 20 distinct examples support")
                .doesNotContain("warning");
        Path model = root.resolve("m.psm");
        String sport = article(SPORT, 999);
        assertThat(Run.in(root, sport, "clean", "-", "-m", model).out().strip())
                .isEqualTo(sport.replace(PROMPT, "").strip());
        Run finance =
                Run.in(root, article(FINANCE, 999), "clean", "-", "-m", model).succeeded();
        assertThat(finance.out()).isBlank();
        assertThat(finance.err()).doesNotContain("geopolitics");

        String html = "<html><body><nav><a href=/>Home</a></nav><article><h1>The striker wins the trophy</h1><p>"
                + sport.replace(PROMPT, "").strip().replace("\n", "</p><p>")
                + "</p></article><footer>All rights reserved</footer></body></html>";
        Path page = Files.writeString(root.resolve("page.html"), html);
        assertThat(Run.in(root, "", "classify", page, "-m", model).out())
                .isEqualTo(Run.in(root, "", "classify", page, "--any-topic").out())
                .isNotEqualTo(Run.in(root, "", "classify", page, "-m", model, "--text-only")
                        .out());
        assertThat(ModelImpl.of(ModelFile.read(model)).metadata().options().usesMarkup())
                .isTrue();
    }

    @Test
    @Tag("slow")
    void aRecallThatTheExamplesCannotSupportIsUsedWithAWarning() throws IOException {
        assertThat(trainOnTable(20, "sport", "other", "--recall", "0.99").out())
                .containsPattern("\\(saved\\) +\\(extrapolated\\) 99% +0 \\(0.0%\\)")
                .contains("aims to keep 99% of on-topic articles\n", "--topic-threshold")
                .contains("warning   20 distinct on-topic articles cannot support a recall of 0.99, which requires 99");
        assertThat(ModelFile.read(root.resolve("m.psm")).manifest()).containsEntry("topic.recall", "0.99");
    }

    @Test
    @Tag("slow")
    void twoFoldersNeedNoLabelsAndSmallDataGetsAWarning() throws IOException {
        Path on = Files.createDirectory(root.resolve("on"));
        Path off = Files.createDirectory(root.resolve("off"));
        for (int i = 0; i < 8; i++) {
            Files.writeString(on.resolve(i + ".txt"), article(SPORT, i));
            Files.writeString(off.resolve(i + ".txt"), article(FINANCE, 100 + i));
        }
        Run run = Run.in(root, "", "train-topic", on, off, "-o", root.resolve("football.psm"));
        assertThat(run.out())
                .as(run.err())
                .contains("topic     football", "warning   8 on-topic and 8 off-topic articles are too few");
    }

    @Test
    @Tag("slow")
    void theTopicIsFilteredInOtherLanguages() {
        assertThat(trainOnTable(20, "sport", "other").out()).containsPattern("languages .*de, en");
        String sport = "Der Stürmer erzielte im Finale zwei Tore, und der Trainer lobte nach dem Spiel den Torwart,"
                + " der mit der Mannschaft im Stadion die Meisterschaft feierte und den Pokal in die Höhe hielt.";
        String finance = "Die Bank meldete höhere Gewinne, und die Anleger kauften nach der Mitteilung Aktien und"
                + " Anleihen, weil sie trotz der Inflation mit einer Dividende und mit sinkenden Zinsen rechnen.";
        assertThat(asJson(sport)).contains("\"topic\": \"on-topic\"");
        assertThat(asJson(finance)).contains("\"topic\": \"off-topic\"");
    }

    private String asJson(String text) {
        Run run = Run.in(root, text, "clean", "-", "-m", root.resolve("m.psm"), "--to", "jsonl");
        return run.out();
    }

    @Test
    @Tag("slow")
    void ownVectorsWarnThatOtherLanguagesAreNotChecked() throws IOException {
        Path vectors = Files.writeString(root.resolve("words.vec"), "striker 1 0\ninvestors 0 1\n");
        assertThat(trainOnTable(8, "sport", "other", "--vectors", vectors).out())
                .contains("languages en;", "warning   articles in any language but en are kept as not-checked");
    }

    @Test
    void refusesTooFewArticlesAndAmbiguousOrMisspelledLabels() {
        assertThat(trainOnTable(3, "yes", "no").err())
                .contains("too few distinct on-topic articles: 3")
                .doesNotContain("internal error", "Exception");
        assertThat(trainOnTable(5, "sport", "finance").err()).contains("the labels finance, sport (expected --topic");
        assertThat(trainOnTable(5, "sport", "other", "--topic", "spotr").err())
                .contains("--topic 'spotr' (expected one of the labels other, sport)");
        assertThat(root.resolve("m.psm")).doesNotExist();
    }

    @Test
    void theExactLabelIsTheTopicAndSimilarOnesAreReported() {
        assertThat(trainOnTable(3, "e.sport", "esport", "--topic", "esport").err())
                .contains("label 'e.sport' resembles 'esport', but counts as off-topic")
                .contains("too few distinct on-topic articles: 3");
    }
}
