package org.parasift.cli.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.Markup;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.Verdict;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.io.ArticleIO;
import org.parasift.text.ParagraphSplitter;

/** The built-in models of all releases, read from the git history, must keep their recorded predictions. */
@Tag("slow")
@Tag("ci")
class ReleasedModelsTest {
    static final List<String> RELEASES = List.of(
            "09d27df",
            "d938787",
            "af170ad8",
            "9c881a35",
            "ec7b20c3",
            "64e7a61d",
            "bb1d919e",
            "d00be5e7",
            "67a3887a",
            "f9cd973a",
            "ef963ebe",
            "55717022");

    private static final String FIRST_WITH_UNRELATED_PASS = "67a3887a";

    private static final Path ROOT = Path.of(System.getProperty("parasift.root", ".."));

    private static final String OFF_TOPIC = """
            Rovers win the cup final in extra time
            The Rovers beat United 3-2 on Saturday after the striker scored twice in the second half of the match.
            The coach said that the players deserved the trophy after a long season in the league.
            Sign up for our football newsletter
            """;

    private static final String FRENCH = """
            Les ministres des affaires étrangères se sont réunis mardi à Genève pour relancer les négociations sur la frontière.
            Aucun accord ne devrait être signé avant la semaine prochaine, selon plusieurs diplomates présents sur place.
            Abonnez-vous à notre lettre quotidienne
            """;

    @ParameterizedTest
    @FieldSource("RELEASES")
    void keepsItsPredictions(String release) throws IOException, InterruptedException {
        try (InputStream expected =
                Objects.requireNonNull(getClass().getResourceAsStream("/released-models/" + release + ".txt"))) {
            assertThat(predictions(release))
                    .containsExactlyElementsOf(
                            new String(expected.readAllBytes(), UTF_8).lines().toList());
        }
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void isWrittenAgainWithTheSameBytes(String release) throws IOException, InterruptedException {
        byte[] stored = resource(release, "news.psm").readAllBytes();
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        ModelFile.write(ModelFile.read(new ByteArrayInputStream(stored)), written);
        assertThat(Arrays.mismatch(written.toByteArray(), stored))
                .as("first difference")
                .isEqualTo(-1);
    }

    /** The expected probability is the output of release 0.3.0. */
    @Test
    void aShortLineAmongCommentsKeepsItsScore() throws IOException, InterruptedException {
        Markup markup = Markup.read(resource("9c881a35", "markup.psm"));
        WebPage page;
        try (InputStream html =
                Objects.requireNonNull(getClass().getResourceAsStream("/released-models/comments.html"))) {
            page = ArticleIO.fromHtml(new String(html.readAllBytes(), UTF_8));
        }
        List<Verdict> predictions = ParagraphClassifier.of(ModelFile.read(resource("9c881a35", "news.psm")))
                .anyTopic()
                .withMarkup(markup)
                .classify(page);
        assertThat(predictions.getLast().probability("spam")).isCloseTo(0.620440, within(1e-6));
    }

    /** Returns one line per input and paragraph. */
    static List<String> predictions(String release) throws IOException, InterruptedException {
        ParagraphClassifier classifier = ParagraphClassifier.of(ModelFile.read(resource(release, "news.psm")));
        String plain = Files.readString(ROOT.resolve("seeds/001_2224c2a5299d7cdb.txt"));
        List<String> lines = plain.lines().filter(line -> !line.isBlank()).toList();
        List<String> found = new ArrayList<>();
        describe("plain", classifier, text(plain), found);
        describe(
                "wrapped",
                classifier,
                text(String.join("\n\n", lines.subList(0, 6)).replaceAll("(.{56,72}) ", "$1\n")),
                found);
        describe(
                "markdown",
                classifier,
                text("[Home](/) [World](/world)\n\n# " + plain + "\n\n* [Share this](/share)"),
                found);
        describe("one-line", classifier, text(String.join(" ", lines)), found);
        describe("headline", classifier, text("Iran and US resume talks in Geneva"), found);
        describe(
                "attached",
                classifier,
                text(lines.get(3) + "\nIran denied the report on Tuesday. Subscribe to our newsletter now."),
                found);
        describe("error", classifier, text("Access denied\nPlease enable JavaScript and cookies to continue."), found);
        describe("off-topic", classifier, text(OFF_TOPIC), found);
        describe("french", classifier, text(FRENCH), found);

        String paragraphs = lines.stream()
                .map(line -> "<p>" + line.replace("&", "&amp;") + "</p>")
                .collect(Collectors.joining());
        WebPage page = ArticleIO.fromHtml("<html><body><nav><a href=/>Home</a></nav><article><h1>Staff leave Iraq</h1>"
                + paragraphs + "</article><footer>All rights reserved</footer></body></html>");
        Markup markup = Markup.read(resource(markupRelease(release), "markup.psm"));
        describe("html", classifier.withMarkup(markup), page, found);
        WebPage bare = ArticleIO.fromHtml(paragraphs);
        describe("bare-html", classifier.withMarkup(markup), bare, found);
        if (RELEASES.indexOf(release) >= RELEASES.indexOf(FIRST_WITH_UNRELATED_PASS)) {
            describeUnrelated(classifier.withMarkup(markup), found);
        }
        return found;
    }

    private static void describeUnrelated(ParagraphClassifier classifier, List<String> into) {
        UnrelatedTexts.texts().forEach((name, text) -> describe(name, classifier, text(text), into));
        describe("soft-story", classifier.anyTopic(), text(UnrelatedTexts.SOFT_STORY), into);
        for (String element : List.of("p", "blockquote", "li")) {
            WebPage page = ArticleIO.fromHtml(UnrelatedTexts.page(element));
            describe("gossip-in-" + element, classifier, page, into);
        }
    }

    /** Releases before 0.2.0 had no markup model, so they use the first one. */
    private static String markupRelease(String release) {
        return List.of("09d27df", "d938787").contains(release) ? "af170ad8" : release;
    }

    private static ArticleInput text(String text) {
        return ArticleContext.of(ParagraphSplitter.split("", text));
    }

    private static void describe(
            String input, ParagraphClassifier classifier, ArticleInput article, List<String> into) {
        for (Verdict verdict : classifier.classify(article)) {
            into.add(String.format(
                    Locale.ROOT,
                    "%s %d %s %s %.9f",
                    input,
                    verdict.paragraph().index(),
                    verdict.decision(),
                    verdict.basis(),
                    verdict.probability("spam")));
        }
    }

    private static InputStream resource(String release, String name) throws IOException, InterruptedException {
        boolean required = System.getenv("CI") != null;
        assumeTrue(required || Files.exists(ROOT.resolve(".git")), "requires the git history");
        Process git = new ProcessBuilder(
                        "git", "show", release + ":classify/src/main/resources/org/parasift/classify/" + name)
                .directory(ROOT.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        byte[] bytes = git.getInputStream().readAllBytes();
        int exit = git.waitFor();
        assumeTrue(required || exit == 0, "requires the git history");
        assertThat(exit).as("git show %s", release).isZero();
        return new ByteArrayInputStream(bytes);
    }
}
