package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;
import org.parasift.cli.testing.FolderState;

class PressExportTest {
    private static final Path DOWNLOADS =
            Run.PROJECT.resolve("docs/examples/downloads").toAbsolutePath();

    @TempDir
    Path root;

    @Test
    void aFolderOfMixedFormatsGivesOneTable() {
        assertThat(succeed("clean", DOWNLOADS, "--to", "csv").out())
                .startsWith(
                        "id,title,source,date,text\nFactiva.html:1,Border talks resume,The Harbour Courier,2031-03-03,")
                .contains("\nProQuestDocuments:1,Ceasefire talks open in Geneva,The Valley Post,2031-03-04,");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2 of 9 DOCUMENTS␊␊The Valley Post␊␊March 4, 2031␊␊HEADLINE␊␊LENGTH: 90 words␊␊BODY␊␊LOAD-DATE: March 5, 2031",
                "HEADLINE␊The Valley Post␊March 4, 2031␊Length: 90 words␊Body␊BODY␊Load-Date: March 5, 2031␊End of Document",
                "HD HEADLINE␊WC 90 words␊PD 4 March 2031␊SN The Valley Post␊LP ␊BODY␊AN Document VALLEY0020310304ek340000b"
            })
    void aTextWithOneArticleKeepsItsHeadline(String layout) {
        String headline = "Ceasefire talks open in Geneva";
        String body = "Envoys of both governments met in Geneva on Monday to discuss a ceasefire at the border.";
        String export = layout.replace("␊", "\n").replace("HEADLINE", headline).replace("BODY", body);
        assertThat(Run.in(root, export, "clean", "-", "--any-topic")
                        .succeeded()
                        .out()
                        .lines()
                        .filter(line -> !line.isBlank()))
                .containsExactly(headline, body);
    }

    @Test
    void downloadsWithOneNameHaveDifferentIds() throws IOException {
        for (String month : List.of("march", "april")) {
            Files.copy(
                    DOWNLOADS.resolve("Factiva.html"),
                    Files.createDirectories(root.resolve("in/" + month)).resolve("Factiva.html"));
        }
        assertThat(succeed("clean", root.resolve("in"), "--to", "csv").out())
                .contains("\nmarch/Factiva.html:1,", "\napril/Factiva.html:1,");
        succeed("clean", root.resolve("in"), "--out-dir", root.resolve("out"));
        assertThat(root.resolve("out/march/Factiva.html_1.txt")).exists();
    }

    @Test
    void aTableOfMixedFormatsIsRestoredAsOneTable() throws IOException {
        Path before = Files.writeString(root.resolve("a.txt"), "\uFEFFThe envoys met in Geneva.\nSign up now.\n");
        Path after =
                Files.write(root.resolve("b.txt"), "Les délégués sont partis.\n".getBytes(StandardCharsets.UTF_16));
        Path rows = Files.writeString(root.resolve("c.csv"), "text,id\nThe envoys left.,c1\n");
        Path table = root.resolve("clean.csv");
        Path log = root.resolve("removed.jsonl");
        succeed("clean", before, DOWNLOADS, after, rows, "-o", table, "--removed", log, "--drop", "Sign up");

        String restored = succeed("restore", table, "--removed", log).out();

        assertThat(restored)
                .startsWith(
                        "id,text,title,source,date\na,\"The envoys met in Geneva.\nSign up now.\n\",,,\nFactiva.html:1,")
                .contains("\nProQuestDocuments:1,\"")
                .endsWith("\nb,\"Les délégués sont partis.\n\",,,\nc1,The envoys left.,,,\n");
    }

    @Test
    void anRtfFileIsNeverReplaced() throws IOException {
        String content = "{\\rtf1 The envoys met in Geneva.}";
        Path file = Files.writeString(root.resolve("a.rtf"), content);
        assertThat(Run.in(root, "", "clean", file, "-o", file).code()).isEqualTo(2);
        succeed("clean", root, "--out-dir", root, "--any-topic");
        assertThat(file).hasContent(content);
        assertThat(root.resolve("a.rtf.txt")).exists();
    }

    @Test
    void onlyTheRejectedArticleIsSaved() {
        succeed("clean", DOWNLOADS.resolve("Factiva.html"), "--rejects", root + "/rejects/");
        assertThat(root.resolve("rejects").toFile().list()).containsExactly("Factiva.html_3.jsonl");
    }

    @ParameterizedTest
    @ValueSource(strings = {"clean.txt", "clean.csv", "clean.jsonl"})
    void aTextExportIsRestored(String output) throws IOException {
        Path export = DOWNLOADS.resolve("ProQuestDocuments.txt");
        Path log = root.resolve("removed.jsonl");
        succeed("clean", export, "-o", root.resolve(output), "--removed", log);
        assertThat(succeed("restore", root.resolve(output), "--removed", log).out())
                .isEqualTo(Files.readString(export));
    }

    @Test
    void theFieldsOfATextExportAreLoggedRemovals() {
        Path log = root.resolve("removed.jsonl");
        Path export = DOWNLOADS.resolve("ProQuestDocuments.txt");
        assertThat(succeed("clean", export, "--removed", log, "--any-topic", "--drop-threshold", "1")
                        .out())
                .startsWith("Ceasefire talks open in Geneva\n\nDiplomats said")
                .doesNotContain("Full text", "Publication", "ProQuest", "_");
        assertThat(log).content().contains("\"reason\": \"field of a press export\", \"text\": \"Full text: \"");
    }

    @Test
    void aWordFileIsNeverReplaced() throws IOException {
        Path file = wordFile();
        byte[] original = Files.readAllBytes(file);
        Files.writeString(root.resolve("~$a.docx"), "Word's lock file\0");

        assertThat(Run.in(root, "", "clean", file, "-o", file, "--to", "text").code())
                .isEqualTo(2);
        assertThat(succeed("clean", root, "--out-dir", root).err()).contains("not cleaned in place");
        assertThat(file).hasBinaryContent(original);
    }

    @Test
    void anUnknownExportThatLosesItsArticlesIsNamed() throws IOException {
        String article =
                "<div><h2>Talks</h2><p>4 March 2031<p>" + "The envoys met again in Geneva. ".repeat(20) + "</div>";
        Path page = Files.writeString(root.resolve("archive.html"), "<html>" + article.repeat(10));
        assertThat(succeed("clean", page, "--drop", "envoys").err())
                .contains("archive.html: the page seems to hold many articles", "one article per file");
    }

    @Test
    void aTextExportKeepsItsIdsAndTheSiteOfItsFolder() throws IOException {
        Path folder = Files.createDirectories(root.resolve("in/march"));
        Files.copy(DOWNLOADS.resolve("ProQuestDocuments.txt"), folder.resolve("a.txt"));
        String line = "Both governments accuse each other of shelling villages near the border.";
        Path templates = Files.writeString(root.resolve("t.csv"), "site,line,decision\nmarch," + line + ",drop\n");
        assertThat(succeed("clean", root.resolve("in"), "--to", "csv", "--templates", templates)
                        .out())
                .contains("\na:1,", "Diplomats said")
                .doesNotContain(line);
    }

    @Test
    void aWordFileDoesNotDisplaceItsCopyAsText() throws IOException {
        wordFile();
        Path copy = Files.writeString(root.resolve("a.txt"), "The envoys met in Vienna.\n");
        succeed("clean", root, "--out-dir", root, "--keep", "envoys");
        assertThat(copy).content().contains("Vienna");
        assertThat(root.resolve("a.docx.txt")).content().contains("Geneva");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"--to=text", "--to=jsonl", "--to=json", "--markdown", "--resume", "--strict", "--skip-off-topic"
            })
    void aSecondRunInPlaceLeavesTheResultsOfTheFirst(String option) throws IOException {
        Path folder = irreplaceableFiles();
        succeed("clean", folder, "--out-dir", folder, option);
        var first = FolderState.of(folder);
        assertThat(succeed("clean", folder, "--out-dir", folder, option).err())
                .contains("already written by an earlier run", "read      7 articles");
        assertThat(FolderState.of(folder)).isEqualTo(first);
    }

    @Test
    void aSecondRunInPlaceCanBeResumedAndUndone() throws IOException {
        Path folder = irreplaceableFiles();
        String log = root.resolve("log.jsonl").toString();
        String[] clean = {"clean", folder.toString(), "--out-dir", folder.toString(), "--removed", log, "--resume"};
        succeed((Object[]) clean);
        var first = FolderState.of(folder);
        // It sorts between a source and its results.
        Path broken = Files.writeString(folder.resolve("march/Factiva.html_0.txt"), "A NUL \0 fails the record.");
        Run.interruptAtMessage(root, "html_0.txt", clean);
        assertThat(Run.in(root, "", (Object[]) clean).err()).contains(" 1 failed");
        Files.delete(broken);
        assertThat(FolderState.of(folder)).isEqualTo(first);
        assertThat(Path.of(log)).content().doesNotContain("html_1");
        succeed("restore", folder, "--out-dir", folder, "--removed", root.resolve("log-2.jsonl"));
    }

    @Test
    void aResultThatSortsBeforeItsSourceIsAnInputOfTheSecondRun() throws IOException {
        Path folder = Files.createDirectory(root.resolve("in"));
        Files.writeString(folder.resolve("news.jsonl"), """
                {"id": "1", "text": "The envoys met in Vienna."}
                {"id": "2", "text": "Advertisement"}
                {"id": "x", "text": "Advertisement"}
                """);
        Object[] clean = {"clean", folder, "--out-dir", folder, "--to=text", "--keep=envoys", "--drop=advertisement"};
        succeed(clean);
        var first = FolderState.of(folder);
        assertThat(succeed(clean).err()).contains("read      5 articles");
        assertThat(FolderState.of(folder)).isEqualTo(first);
    }

    @Test
    void aRecordThatFailsAgainDoesNotEndAResumedRun() throws IOException {
        Path folder = Files.createDirectory(root.resolve("in"));
        Files.writeString(folder.resolve("a.jsonl"), """
                {"id": "x", "text": "Not Base64.", "request": {"page": true}}
                {"id": "broken"}
                {"id": "y", "text": "The envoys met in Vienna."}
                """);
        Files.writeString(folder.resolve("x.txt"), "The envoys met in Geneva.\n");
        String[] clean = {
            "clean",
            folder.toString(),
            "--out-dir=" + folder,
            "--removed=" + root.resolve("log.jsonl"),
            "--request-field=request",
            "--to=text",
            "--keep=envoys",
            "--resume"
        };
        Run.interruptAtMessage(root, "broken", clean);
        assertThat(Run.in(root, "", (Object[]) clean).err())
                .contains(" 2 failed")
                .doesNotContain("Base64");
        assertThat(folder.resolve("y.txt")).content().contains("Vienna");
    }

    @Test
    void aSecondRunInPlaceDoesNotOverwriteAnEditedResult() throws IOException {
        wordFile();
        succeed("clean", root, "--out-dir", root, "--keep", "envoys");
        Path edited = Files.writeString(root.resolve("a.docx.txt"), "The envoys met in Vienna.\n");
        Run second = Run.in(root, "", "clean", root, "--out-dir", root, "--keep", "envoys");
        assertThat(second.code()).isOne();
        assertThat(second.err()).contains("would overwrite the input");
        assertThat(edited).content().contains("Vienna");
    }

    @Test
    void aWordNameIsRefusedOnlyForWordInput() throws IOException {
        Path output = root.resolve("clean.docx");
        assertThat(Run.in(root, "", "clean", wordFile(), "-o", output).err()).contains("cannot write this format");
        succeed("clean", DOWNLOADS, "-o", output);
    }

    /** Returns a folder with a Word file, a page and two exports, one of which has an off-topic article. */
    private Path irreplaceableFiles() throws IOException {
        Path folder = root.resolve("in");
        Path march = Files.createDirectories(folder.resolve("march"));
        Files.move(wordFile(), folder.resolve("a.docx"));
        Files.writeString(folder.resolve("page.html"), "<html><body><p>The envoys met in Vienna.</p></body></html>");
        for (String export : List.of("Factiva.html", "ProQuestDocuments.txt")) {
            Files.copy(DOWNLOADS.resolve(export), march.resolve(export));
        }
        return folder;
    }

    private Path wordFile() throws IOException {
        Path file = root.resolve("a.docx");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("word/document.xml"));
            zip.write("<p><t>The envoys met in Geneva.</t></p>".getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    private Run succeed(Object... arguments) {
        Run run = Run.in(root, "", arguments);
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }
}
