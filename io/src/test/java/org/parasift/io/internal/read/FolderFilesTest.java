package org.parasift.io.internal.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.stream.Notices;

class FolderFilesTest {
    @TempDir
    Path folder;

    private List<String> found(Notices notices, Format... asked) throws IOException {
        return FolderFiles.entries(
                        folder.toString(),
                        ReadSettings.DEFAULT.withFormat(asked.length == 0 ? null : asked[0]),
                        notices)
                .stream()
                .map(source -> source.folder() + "|" + folder.relativize(Path.of(source.name())))
                .toList();
    }

    @Test
    void articlesAreFoundWhateverTheyAreCalled() throws IOException {
        for (String name : new String[] {
            "b.txt",
            "a.json",
            "c.jl",
            "d.jsonl.gz",
            "e.md",
            "f",
            "NATO.md",
            "Talks of 12.03",
            "U.S. talks",
            "sub/g.html",
            "sub/.h.txt",
            "SECURITY/k.txt",
            "SECURITY/README/l.txt",
            ".parasift.lock",
            "._b.txt",
            ".git/config",
            "__MACOSX/b.txt",
            "labels.csv",
            "README",
            "LABELS.md",
            "i.csv",
            "j.pdf",
            ".DS_Store"
        }) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), "The talks go on.");
        }
        Notices notices = new Notices();
        assertThat(found(notices))
                .containsExactly(
                        "|NATO.md",
                        "SECURITY/README/|SECURITY/README/l.txt",
                        "SECURITY/|SECURITY/k.txt",
                        "|Talks of 12.03",
                        "|U.S. talks",
                        "|a.json",
                        "|b.txt",
                        "|c.jl",
                        "|d.jsonl.gz",
                        "|e.md",
                        "|f",
                        "sub/|sub/g.html");
        assertThat(notices.lines())
                .containsExactly(
                        folder.resolve("i.csv")
                                + ": a file of another type, skipped (pass such files by name to read them)",
                        folder.resolve("j.pdf") + ": a file of another type, skipped (it is a PDF: download it as Word,"
                                + " RTF or HTML, or convert it with pdftotext)",
                        folder.resolve(".DS_Store") + ", " + folder.resolve("._b.txt") + ", " + folder.resolve(".git")
                                + " and 5 more: a hidden, system or documentation file, skipped (pass such files by name to read them)");
        assertThat(found(new Notices(), Format.CSV)).contains("|i.csv").doesNotContain("|b.txt");
        assertThat(found(new Notices(), Format.LINES)).contains("|U.S. talks", "|b.txt", "|e.md", "|f");
    }

    @Test
    void leftoversOfJobsAreSkippedButOtherUnderscoresAreRead() throws IOException {
        for (String name : List.of(
                "table/_day=1/site=cnn/part-0.parquet",
                "table/_day=1/site=cnn/_committed_42",
                "table/_day=1/site=cnn/_started_42",
                "table/_day=1/_copy.parquet",
                "table/_staging/site=cnn/part-0.parquet",
                "table/_staging/site=cnn/part-1.parquet",
                "json/part-0.json",
                "json/_temporary/0/part-0.json",
                "_posts/_index.md",
                "_only.parquet")) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.createFile(folder.resolve(name));
        }
        Notices notices = new Notices();
        assertThat(found(notices))
                .map(source -> source.substring(source.indexOf('|') + 1))
                .containsExactly(
                        "_only.parquet",
                        "_posts/_index.md",
                        "json/part-0.json",
                        "table/_day=1/site=cnn/part-0.parquet");
        assertThat(notices.skipped()).containsEntry("a hidden, system or documentation file", 2L);
        assertThat(notices.lines())
                .hasSize(2)
                .contains(folder.resolve("json/_temporary") + ", " + folder.resolve("table/_day=1/_copy.parquet")
                        + ", " + folder.resolve("table/_staging")
                        + ": a leftover of a Spark or Hadoop job, skipped (pass it by name to read it)");
        assertThat(FolderFiles.entries(folder + "/table/../json/_temporary", ReadSettings.DEFAULT, notices))
                .hasSize(1);
        assertThat(FolderFiles.entries(folder + "/json/../table/.", ReadSettings.DEFAULT, notices))
                .hasSize(1);
    }

    @Test
    void unfinishedUploadsAndFolderMarkersAreSkipped() throws IOException {
        for (String name : List.of("part-0.json", "part-1.json._COPYING_", "day=1_$folder$")) {
            Files.createFile(folder.resolve(name));
        }
        Notices notices = new Notices();
        assertThat(found(notices)).containsExactly("|part-0.json");
        assertThat(notices.lines())
                .containsExactly(folder.resolve("day=1_$folder$") + ", " + folder.resolve("part-1.json._COPYING_")
                        + ": a leftover of a Spark or Hadoop job, skipped (pass it by name to read it)");
    }

    @Test
    void linksAreFollowedButNotInCircles() throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("march")).resolve("a.txt"), "The talks go on.");
        Files.createSymbolicLink(folder.resolve("today"), Path.of("march"));
        Files.createSymbolicLink(folder.resolve("march/up"), Path.of(".."));
        Files.createSymbolicLink(folder.resolve("gone.txt"), Path.of("nothing"));
        Notices notices = new Notices();
        assertThat(found(notices)).containsExactly("|gone.txt", "march/|march/a.txt", "today/|today/a.txt");
        assertThat(notices.lines()).singleElement().asString().endsWith("up: a link to an enclosing folder, skipped");
        Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("march"));
        assertThat(FolderFiles.entries(link.toString(), ReadSettings.DEFAULT, new Notices()))
                .extracting(FolderFiles.Entry::name)
                .contains(link.resolve("a.txt").toString());
    }

    @Test
    void aFolderWithoutArticlesIsSaid() {
        assertThatThrownBy(() -> found(new Notices()))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining("a folder without articles");
    }
}
