package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;

@Tag("slow")
@Tag("ci")
class FineTunedModelTest {
    private static final Path ARTICLE = Run.SEEDS.resolve("003_bd0859deabb9f25c.txt");

    @TempDir
    static Path root;

    private static Path model;
    private static Run training;

    @BeforeAll
    static void train() {
        model = root.resolve("own.psm");
        training = run("train", Run.SEEDS, "-o", model, "--report", root.resolve("own.html"));
    }

    private static Run run(Object... arguments) {
        Run run = Run.in(root, "", arguments);
        assertThat(run.code()).as(run.out() + run.err()).isZero();
        return run;
    }

    private static Path labelled() throws IOException {
        StringBuilder rows = new StringBuilder("article,paragraph,label,text\n");
        for (int i = 0; i < 30; i++) {
            rows.append("a%d,0,on-topic,Round %d of the ceasefire talks between Iran and Iraq ended on day %d.\n"
                    .formatted(i, i, 2 * i));
            rows.append("a%d,1,spam,Subscribe to newsletter %d\n".formatted(i, i));
        }
        return Files.writeString(root.resolve("labelled.csv"), rows);
    }

    @Test
    void trainPrintsAllCandidatesAndRecordsTheTribuoTrainer() throws IOException {
        assertThat(training.out())
                .containsSubsequence("chosen    fine-tuned", "spam F1: fine-tuned ", ", from scratch ", ", built-in ");
        assertThat(Files.readString(root.resolve("own.manifest.json")))
                .contains("org.tribuo.classification.liblinear.LibLinearClassificationTrainer");
        assertThat(Files.readString(root.resolve("own.metrics.json"))).contains("\"selection\"");
        assertThat(Files.readString(root.resolve("own.html")))
                .contains("from scratch")
                .doesNotContain("NaN");
    }

    @Test
    void theSeedsAreFlaggedAsSeenInDevelopment() throws IOException {
        Path seeds = Files.createDirectories(root.resolve("seeds"));
        try (var files = Files.list(Run.SEEDS)) {
            for (Path file : files.toList()) {
                Files.copy(file, seeds.resolve(file.getFileName().toString()));
            }
        }
        assertThat(run("train", Run.SEEDS.resolve("labels.csv"), "-o", root.resolve("csv.psm"))
                        .out())
                .contains("developed with these articles (the seeds) in view");
    }

    @Test
    void everyCommandAcceptsTheModel() throws IOException {
        assertThat(run("classify", ARTICLE, "-m", model).out()).contains("DROP", "KEEP");
        assertThat(run("clean", ARTICLE, "-m", model, "--any-topic").out())
                .isEqualTo(run("clean", ARTICLE).out());
        assertThat(run("explain", ARTICLE, "-m", model, "--any-topic", "--reasons", "1000")
                        .out())
                .contains("[word:");
        assertThat(run("inspect", model).out()).contains("fine-tuning  ", "strongest for spam");
        assertThat(run("evaluate", Run.SEEDS, "-m", model).out()).contains("trained on");
        run("compare", "built-in", model, Run.SEEDS);
        Path tuned = root.resolve("tuned.psm");
        run("tune", labelled(), "-m", model, "--cost", "fp=5,fn=1", "--anyway", "-o", tuned);
        assertThat(run("inspect", tuned).out()).contains("fine-tuning  ");
        run("adapt", "--unlabelled", Run.SEEDS, "-m", model, "-o", root.resolve("site.psm"));
        assertThat(run("inspect", root.resolve("site.psm")).out()).contains("fine-tuning  ");
    }

    @Test
    void fineTuningKeepsTheMarkupModelOfItsBase() throws IOException {
        Model base = ParagraphClassifier.builtIn().model().withBuiltInMarkup();
        ModelFile.write(base, root.resolve("markup-base.psm"));
        run(
                "adapt",
                labelled(),
                "--unlabelled",
                Run.SEEDS,
                "-m",
                root.resolve("markup-base.psm"),
                "--anyway",
                "-o",
                root.resolve("markup-tuned.psm"));
        assertThat(ModelFile.read(root.resolve("markup-tuned.psm")).manifest())
                .containsKey("fineTuning.paragraphs")
                .containsEntry("markup", "built-in")
                .containsEntry("markup.release", base.manifest().get("markup.release"));
    }

    @Test
    void itsOwnTrainingArticlesAreNotHeldOutWhenItIsFineTunedAgain() throws IOException {
        Run again = run("train", Run.SEEDS, "-m", model, "-o", root.resolve("again.psm"));
        assertThat(again.out())
                .contains("all articles trained the own.psm model")
                .containsPattern("compared  spam F1: from scratch [.0-9]+\n")
                .doesNotContain("accuracy");
        assertThat(Files.readString(root.resolve("again.metrics.json"))).contains("\"scoresOf\" : \"from scratch\"");
    }

    @Test
    void optionsOfLinearModelsTrainFromScratch() {
        for (String option : List.of("--from-scratch", "--trainer=logistic", "--recipe=articles")) {
            assertThat(run("train", Run.SEEDS, option, "-o", root.resolve("other.psm"))
                            .out())
                    .contains("from scratch, because of the option " + option.replaceFirst("=.*", ""))
                    .doesNotContain("fine-tuned");
        }

        assertThat(Run.in(root, "", "train", Run.SEEDS, "-m", model, "-o", model)
                        .code())
                .isEqualTo(ExitCode.WRONG_USAGE);
        Run both = Run.in(root, "", "train", Run.SEEDS, "--compact", "-m", model);
        assertThat(both.code()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(both.err()).contains("--model applies to fine-tuning");
    }
}
