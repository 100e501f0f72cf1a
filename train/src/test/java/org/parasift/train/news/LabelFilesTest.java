package org.parasift.train.news;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabelFilesTest {
    @Test
    void oldFolderResolvesToTheNewOneUnlessItExists(@TempDir Path root) throws IOException {
        Path moved = Files.createFile(
                Files.createDirectories(root.resolve("train/labels")).resolve("sites.csv"));
        Path old = root.resolve("labels");
        assertThat(LabelFiles.in(old).paragraphs()).containsExactly(moved);
        assertThat(LabelFiles.of(List.of(old.resolve("sites.csv"))).paragraphs())
                .containsExactly(moved);
        assertThat(LabelFiles.in(root.resolve("other"))).isEqualTo(LabelFiles.NONE);

        Path own = Files.createFile(Files.createDirectory(old).resolve("own.csv"));
        assertThat(LabelFiles.in(old).paragraphs()).containsExactly(own);
    }
}
