package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.parasift.cli.command.cleaning.SampleExports.EXPORT;
import static org.parasift.cli.command.cleaning.SampleExports.MATCH;
import static org.parasift.cli.command.cleaning.SampleExports.TALKS;
import static org.parasift.cli.command.cleaning.SampleExports.article;
import static org.parasift.cli.command.cleaning.SampleExports.linesOf;
import static org.parasift.cli.command.cleaning.SampleExports.rtf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

/** Tests what becomes of the headlines and fields of press exports. */
class ExportHeadlineTest {
    private static final Path FACTIVA =
            Run.PROJECT.resolve("docs/examples/downloads/Factiva.html").toAbsolutePath();

    @TempDir
    Path root;

    @ParameterizedTest
    @ValueSource(strings = {"a.txt", "a.rtf", "a.DOC"})
    void plainTextHasTheHeadlinesOfTheKeptArticles(String name) throws IOException {
        Path file = export(name);
        assertThat(out("clean", file)).startsWith("Talks resume\n\n" + TALKS).doesNotContain("Rovers");
        assertThat(out("clean", file, "--to", "csv")).containsOnlyOnce("Talks resume");
    }

    @Test
    void filesAndRejectsHaveHeadlines() throws IOException {
        out("clean", export("a.rtf"), "--out-dir", root.resolve("out"), "--rejects", root.resolve("rejects.txt"));
        assertThat(root.resolve("out/a.rtf_1.txt")).content().startsWith("Talks resume\n");
        assertThat(root.resolve("rejects.txt")).content().startsWith("Rovers win\n");
    }

    @Test
    void theFilesOfAWordExportHaveTheirHeadlines() throws IOException {
        Run.in(root, "", "clean", export("a.docx"), "--out-dir", root.resolve("out"));
        assertThat(root.resolve("out/a.docx_1.txt"))
                .content()
                .startsWith("Talks resume\n")
                .contains(TALKS);
    }

    @Test
    void aFolderOfAnUnknownRunIsCompletedWithHeadlines() throws IOException {
        Files.writeString(Files.createDirectory(root.resolve("out")).resolve("a.docx_2.txt"), "An earlier result.\n");
        Run.in(root, "", "clean", export("a.docx"), "--out-dir", root.resolve("out"), "--resume", "--anyway");
        assertThat(root.resolve("out/a.docx_1.txt")).content().startsWith("Talks resume\n");
        assertThat(root.resolve("out/a.docx_2.txt")).hasContent("An earlier result.");
    }

    @Test
    void markdownHasAnEscapedHeading() throws IOException {
        String page = Files.readString(FACTIVA).replace("Border talks resume", "*Talks* resume");
        assertThat(out("clean", Files.writeString(root.resolve("a.html"), page), "--markdown"))
                .startsWith("# \\*Talks\\* resume\n\n");
    }

    @Test
    void anArticleWithoutABodyKeepsItsHeadline() throws IOException {
        Path file = Files.writeString(root.resolve("a.rtf"), rtf(EXPORT.replace(TALKS, "")));
        assertThat(out("clean", file, "--any-topic")).containsOnlyOnce("Talks resume");
    }

    @Test
    void restoringTakesTheHeadingsOutAgain() throws IOException {
        String export = "\uFEFF" + EXPORT.replace("\n", "\r\n");
        Path cleaned = root.resolve("clean.txt");
        Path log = root.resolve("log.jsonl");
        out("clean", Files.writeString(root.resolve("a.txt"), export), "-o", cleaned, "--removed", log, "--any-topic");
        assertThat(cleaned).content().startsWith("\uFEFFTalks resume\r\n");
        assertThat(out("restore", cleaned, "--removed", log)).isEqualTo(export);
    }

    @Test
    void phrasesApplyToHeadlinesFieldsAndLabels() throws IOException {
        Path file = export("a.txt");
        assertThat(out("clean", file, "--keep", "talks resume", "--keep", "rovers win", "--keep", "diplomacy"))
                .containsOnlyOnce("Talks resume")
                .contains("Rovers win", "SUBJECT: DIPLOMACY")
                .doesNotContain("striker");
        assertThat(out("clean", file, "--drop", "talks resume")).startsWith(TALKS);
        assertThat(out("clean", file, "--drop", "body")).doesNotContain(TALKS);
        assertThat(out("clean", file, "--drop", "body", "--keep", "envoys")).contains(TALKS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.txt", "a.rtf", "a.html"})
    void aPhraseInAFieldKeepsOnlyItsOwnArticle(String name) throws IOException {
        Path file = export(name);
        assertThat(out("clean", file, "--keep-articles-with", "soccer"))
                .contains("Rovers win", "striker")
                .doesNotContain("SOCCER");
        assertThat(out("clean", file, "--keep-articles-with", "the courier")).contains("striker");
        assertThat(out("clean", file, "--keep-articles-with", "diplomacy")).doesNotContain("striker");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.rtf", "a.html"})
    void phrasesSeeTheHeaderOfAnArticleThatIsOneParagraph(String name) throws IOException {
        Path file = export(name);
        assertThat(out("clean", file, "--whole")).contains("Talks resume").doesNotContain("striker");
        assertThat(out("clean", file, "--whole", "--keep-articles-with", "soccer", "--drop", "talks resume"))
                .contains("striker")
                .doesNotContain("Talks resume");
    }

    @Test
    void phrasesDoNotRepeatTheHeadlineOfAnArticleWithoutABody() throws IOException {
        Path file = export("a.rtf", EXPORT.replace(TALKS, "").replace("Talks resume", "Talks resume\nTruce holds"));
        assertThat(out("clean", file, "--any-topic", "--keep", "talks resume", "--drop", "truce holds"))
                .containsOnlyOnce("Talks resume");
    }

    @Test
    void aPhraseInTheSearchSummaryKeepsNoArticle() throws IOException {
        String factiva =
                "%s\n\n9 words\n4 March 2031\nThe Courier\nCopyright 2031\n\n%s\n\nDocument COURIE0020310304er3400001\n\n";
        Path file = export(
                "a.rtf",
                factiva.formatted("Talks resume", TALKS)
                        + factiva.formatted("Rovers win", MATCH)
                        + "Search Summary\n\nText\tUkraine\nResults Found\t2\n");
        assertThat(out("clean", file, "--keep-articles-with", "ukraine"))
                .contains(TALKS)
                .doesNotContain("striker");
    }

    @Test
    void aPhraseOnTheCoverPageKeepsNoArticle() throws IOException {
        String articles = article("Rovers win", MATCH, "SOCCER") + article("Talks resume", TALKS, "DIPLOMACY");
        Path file = export("a.rtf", "Terms: Geneva\n\n" + articles);
        assertThat(out("clean", file, "--keep-articles-with", "geneva")).doesNotContain("striker");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.txt", "a.rtf", "a.html"})
    void aPhraseKeepsTheHeadlineOfADroppedArticle(String name) throws IOException {
        assertThat(out("clean", export(name), "--keep", "rovers win", "--drop", "rovers"))
                .containsOnlyOnce("Rovers win")
                .doesNotContain("striker");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.txt", "a.rtf", "a.html"})
    void aKeptHeadlineOrFieldSavesItsArticleFromBeingSkipped(String name) throws IOException {
        Path file = export(name);
        assertThat(out("clean", file, "--skip-off-topic", "--to", "jsonl")).hasLineCount(1);
        for (String phrase : List.of("Rovers win", "SUBJECT: SOCCER")) {
            assertThat(out("clean", file, "--skip-off-topic", "--to", "jsonl", "--keep", phrase))
                    .hasLineCount(2)
                    .containsPattern("\"text\": \"(\\\\n)*" + phrase)
                    .contains("\"outcome\": \"mostly-dropped\"")
                    .doesNotContain("striker");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.rtf", "a.html"})
    void keptFieldsSurroundTheTextInTheirOrder(String name) throws IOException {
        Path file = export(name, article("Talks resume", TALKS, "DIPLOMACY"));
        String expected = "The Courier\n\nTalks resume\n\n" + TALKS + "\n\nLOAD-DATE: March 9, 2031\n";
        assertThat(out("clean", file, "--keep", "load date", "--keep", "talks resume", "--keep", "courier"))
                .isEqualTo(expected);
        assertThat(out("clean", file, "--keep", "load date", "--keep", "courier", "--keep", "envoys", "--to", "csv"))
                .contains("\"" + expected.replace("Talks resume\n\n", "") + "\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"txt", "jsonl", "csv"})
    void restoringTakesTheKeptFieldsOutAgain(String suffix) throws IOException {
        Path file = export("a.rtf", EXPORT.replace(TALKS, TALKS + "\n\nSign up for our newsletter"));
        assertThat(restored(file, "kept." + suffix, "--keep", "courier", "--keep", "load date"))
                .contains("Sign up", "striker")
                .isEqualTo(restored(file, "plain." + suffix));
        assertThat(root.resolve("kept." + suffix)).content().contains("LOAD-DATE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.rtf", "a.html"})
    void aPhraseInALabelDecidesItsParagraph(String name) throws IOException {
        String second = "The foreign minister said that the army would withdraw from the disputed province.";
        Path file = export(name, EXPORT.replace(TALKS, TALKS + "\n\n" + second));
        assertThat(out("clean", file, "--drop", "body")).contains(second).doesNotContain(TALKS);
        assertThat(out("clean", file, "--keep", "body")).contains("striker").doesNotContain("coach");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void onlyTheNewerLayoutOfNexisUniGetsKeptFields(int count) throws IOException {
        String bookmark = "{\\*\\bkmkstart Bookmark_1}";
        String article = String.join(
                "\n\n",
                "%sTalks resume",
                "The Courier",
                "March 4, 2031",
                "%sLength: 9 words",
                "Body",
                TALKS,
                "Load-Date: March 9, 2031",
                "End of Document\n\n");
        Path newer = export("newer.rtf", article.formatted("", bookmark).repeat(count));
        assertThat(out("clean", newer, "--keep", "load date")).endsWith(TALKS + "\n\nLoad-Date: March 9, 2031\n");
        Path older = export("older.rtf", article.formatted(bookmark, "").repeat(count));
        assertThat(out("clean", older, "--keep", "load date")).contains(TALKS).doesNotContain("Load-Date");
    }

    @ParameterizedTest
    @CsvSource({"a.txt, ''", "a.rtf, ''", "a.txt, 'HEADLINE: '", "a.rtf, 'HEADLINE: '"})
    void aKeptLineOfAHeadlineIsNotRepeated(String name, String label) throws IOException {
        Path file = export(name, EXPORT.replace("Talks resume", label + "Talks resume\nTruce holds"));
        for (String phrase : List.of("talks resume", "truce holds")) {
            assertThat(linesOf(out("clean", file, "--keep", phrase)))
                    .containsExactly(label + "Talks resume", "Truce holds", TALKS);
        }
        assertThat(linesOf(out("clean", file, "--keep", "truce holds", "--drop", "talks resume")))
                .containsExactly("Truce holds", TALKS);
    }

    @Test
    void aKeptLineOfAHeadlineIsNotRepeatedInAFileWithOneArticle() throws IOException {
        Path file = export("a.txt", article("Rovers win\nFans cheer", MATCH, "SOCCER"));
        assertThat(linesOf(out("clean", file, "--keep", "fans cheer"))).containsExactly("Rovers win", "Fans cheer");
        assertThat(linesOf(out("clean", file, "--keep", "fans cheer", "--drop", "rovers win")))
                .containsExactly("Fans cheer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.txt", "a.html"})
    void aKeptFieldOfAnOffTopicArticleIsBelowItsTitle(String name) throws IOException {
        assertThat(linesOf(out("clean", export(name), "--keep", "soccer", "--skip-off-topic")))
                .containsExactly("Talks resume", TALKS, "Rovers win", "SUBJECT: SOCCER");
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "20, 1", "1, 20"})
    void aLeadAndACaptionMoveNoKeptFieldPastTheStory(int leadSentences, int captionSentences) throws IOException {
        String lead = "HIGHLIGHT:" + " A truce is near.".repeat(leadSentences);
        String caption = "GRAPHIC:" + " Envoys arrive in Geneva.".repeat(captionSentences);
        String article =
                article("Talks resume", TALKS, "DIPLOMACY").replace("LENGTH:", lead + "\n\nLENGTH:") + "\n" + caption;
        assertThat(linesOf(out("clean", export("a.html", article), "--keep", "length", "--keep", "load date")))
                .containsSubsequence("LENGTH: 9 words", TALKS, "LOAD-DATE: March 9, 2031");
    }

    @Test
    void aTableOfContentsIsNoPartOfAnArticleWithoutANumber() throws IOException {
        String contents = "Talks resume\n\nRovers win\n\nClient/Matter: none\n\nSearch Terms: truce\n\n";
        String header = "Talks resume\n\nThe Courier\n\nMarch 4, 2031\n\nLength: 9 words\n\nBody\n\n";
        Path file = export("a.html", contents + header + TALKS + "\n\nEnd of Document");
        assertThat(linesOf(out("clean", file, "--keep", "rovers win", "--keep", "talks resume")))
                .containsExactly("Talks resume", TALKS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SE World News\nHD Talks resume\nWC 9 words\nPD 4 March 2031\nSN The Courier\nLP ",
                "World News\nTalks resume\n\n9 words\n4 March 2031\nThe Courier\nCopyright 2031\n\n",
                "World News Diary\n{\\*\\bkmkstart toc1}Talks resume\n\n9 words\n4 March 2031\nThe Courier\nCopyright 2031\n\n"
            })
    void aPhraseKeepsTheSectionAboveAFactivaHeadline(String header) throws IOException {
        String cover = "Page 1 of 2 \\'a9 2031 Factiva, Inc.\n\nSearch: world news\n\nSorted by: date\n\n";
        Path file = export("a.rtf", cover + header + TALKS + "\n\nDocument COURIE0020310304er3400001\n");
        assertThat(out("clean", file, "--keep", "world news", "--keep", "sorted by"))
                .contains("World News", TALKS)
                .doesNotContain("Search", "Sorted");
    }

    @Test
    void aTableOfContentsIsNoPartOfTheFirstArticle() throws IOException {
        Path file = export("a.rtf", "Talks resume\n\nRovers win\n\n" + EXPORT);
        assertThat(out("clean", file, "--keep", "rovers win")).containsOnlyOnce("Rovers win");
    }

    @Test
    void aPhraseDropsTheHeadlineOfAnHtmlExportButNotItsTitleField() {
        assertThat(out("clean", FACTIVA, "--drop", "border talks resume")).doesNotContain("Border talks resume");
        assertThat(out("clean", FACTIVA, "--drop", "border talks resume", "--to", "csv"))
                .contains("Border talks resume");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.txt", "a.rtf", "a.html"})
    void aPhraseDropsOnlyItsOwnLineOfAHeadline(String name) throws IOException {
        Path file = export(name, EXPORT.replace("Talks resume", "Talks resume\nTruce holds"));
        assertThat(out("clean", file, "--drop", "truce holds")).startsWith("Talks resume\n\n" + TALKS);
        assertThat(out("clean", file, "--drop", "talks resume")).startsWith("Truce holds\n\n" + TALKS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.txt", "a.rtf"})
    void aSubheadingGoesOnlyByARuleOrWithItsArticle(String name) throws IOException {
        String line = "Sign up for our newsletter";
        Path inBody = export("body/" + name, EXPORT.replace(TALKS, TALKS + "\n\n" + line));
        assertThat(out("clean", inBody)).doesNotContain(line);

        Path file = export(name, EXPORT.replace("LENGTH:", line + "\n\nLENGTH:"));
        assertThat(out("clean", file)).startsWith("Talks resume\n\n" + line).containsOnlyOnce(line);
        assertThat(out("clean", file, "--drop", "newsletter")).doesNotContain(line);
        assertThat(out("explain", file)).contains("reason: kept because it may belong to the headline");
    }

    @Test
    void theIdOfAWholeFileSelectsItsArticles() throws IOException {
        export("in/may/a.DOCX");
        Files.copy(FACTIVA, root.resolve("in/Factiva.html"));
        Path ids = Files.writeString(root.resolve("ids.txt"), "\"a.DOCX\"\nFactiva\n");
        Run run =
                Run.in(root, "", "clean", root.resolve("in"), "--keep-ids", ids).succeeded();
        assertThat(run.out()).contains("striker");
        assertThat(run.err()).doesNotContain("matched no record");
    }

    @Test
    void aRunOverExportsIsResumed() throws IOException {
        Path folder = root.resolve("in");
        export("in/a.txt");
        Files.writeString(folder.resolve("blank.html"), "<html></html>");
        export("in/c.txt");
        Path table = root.resolve("clean.csv");
        String[] clean = {"clean", folder.toString(), "-o", table.toString(), "--resume"};
        Run.interruptAtMessage(root, "blank.html", clean);
        Run.in(root, "", (Object[]) clean);
        assertThat(table)
                .hasContent(Run.in(root, "", "clean", folder, "--to", "csv").out());
    }

    private Path export(String name) throws IOException {
        return export(name, EXPORT);
    }

    private Path export(String name, String text) throws IOException {
        return SampleExports.write(root, name, text);
    }

    private String restored(Path file, String output, String... options) {
        Path cleaned = root.resolve(output);
        Path log = root.resolve(output + ".log");
        out(Stream.concat(Stream.of("clean", file, "-o", cleaned, "--removed", log), Stream.of(options))
                .toArray());
        return out("restore", cleaned, "--removed", log);
    }

    private String out(Object... arguments) {
        return Run.in(root, "", arguments).succeeded().out();
    }
}
