package org.parasift.io.internal.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AtomicFileTest {
    @TempDir
    Path folder;

    @Test
    void aFileKeepsItsContentUntilTheNewOneIsComplete() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "before");
        try (AtomicFile atomic = AtomicFile.open(file, 0)) {
            atomic.stream().write("after".getBytes(StandardCharsets.UTF_8));
            assertThat(file).hasContent("before");
            atomic.complete();
        }
        assertThat(file).hasContent("after");
        assertThat(folder).isDirectoryNotContaining("glob:**.partial");
    }

    @Test
    void whatFailsLeavesTheFileAsItWasAndNothingBesideIt() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "before");
        for (int writes = 0; writes < 5; writes++) {
            int possible = writes;
            assertThatThrownBy(() -> AtomicFile.write(file, out -> {
                        for (int i = 0; i < possible; i++) {
                            out.write(new byte[10_000]);
                        }
                        throw new IOException("no more");
                    }))
                    .isInstanceOf(IOException.class)
                    .hasMessage(file + ": no more");
            assertThat(file).hasContent("before");
            assertThat(folder).isDirectoryNotContaining("glob:**.partial");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-------", "rw-rw-r--", "r--r-----", "rwxr-xr-x"})
    @DisabledOnOs(OS.WINDOWS)
    void aFileKeepsItsPermissionsAndIsPrivateMeanwhile(String permissions) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "before");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
        Path partial = Files.writeString(folder.resolve("file.parasift.partial"), "left by an earlier run");
        AtomicFile.write(file, out -> {
            assertThat(Files.getPosixFilePermissions(partial)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
            out.write('x');
        });
        assertThat(file).hasContent("x");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString(permissions));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aFileKeepsItsOwnerAndGroup() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can give files away");
        Path file = Files.writeString(folder.resolve("file"), "before");
        Files.setAttribute(file, "unix:uid", 4321);
        Files.setAttribute(file, "unix:gid", 8765);
        AtomicFile.write(file, "after");
        assertThat(Files.readAttributes(file, "unix:uid,gid")).isEqualTo(Map.of("uid", 4321, "gid", 8765));
    }

    /** Access control lists are stored in the same way, but Java cannot set them. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileKeepsItsExtendedAttributes() throws IOException {
        assumeTrue(Files.getFileStore(folder).supportsFileAttributeView("user"), "needs extended attributes");
        Path file = Files.writeString(folder.resolve("file"), "a longer text");
        Files.setAttribute(file, "user:origin", new byte[] {7});
        AtomicFile.write(file, "after");
        assertThat(file).hasContent("after");
        assertThat(Files.getAttribute(file, "user:origin")).isEqualTo(new byte[] {7});
    }

    @Test
    void aLinkInPlaceOfThePartialFileIsNotFollowed() throws IOException {
        Path other = Files.writeString(folder.resolve("other"), "unrelated");
        Files.createSymbolicLink(folder.resolve("file.parasift.partial"), other);
        assertThatThrownBy(() -> AtomicFile.write(folder.resolve("file"), "text"))
                .hasMessageContaining("symbolic link");
        assertThat(other).hasContent("unrelated");
    }

    @Test
    void aLinkStaysALink() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "before");
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);
        AtomicFile.write(link, "after");
        assertThat(link).isSymbolicLink();
        assertThat(file).hasContent("after");
    }

    @Test
    void aLinkToAFileThatIsNotThereStaysOneAndTheFileAppears() throws IOException {
        Path models = Files.createDirectory(folder.resolve("models"));
        Path next = Files.createSymbolicLink(folder.resolve("next"), Path.of("models", "march"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), next);
        for (String text : new String[] {"first", "second"}) {
            AtomicFile.write(link, text);
            assertThat(link).isSymbolicLink();
            assertThat(next).isSymbolicLink();
            assertThat(models.resolve("march")).isRegularFile().hasContent(text);
        }
        Path circle = Files.createSymbolicLink(folder.resolve("circle"), Path.of("circle"));
        assertThatThrownBy(() -> AtomicFile.write(circle, "text"))
                .hasMessage(circle + ": a symbolic link loop (expected a file name)");
        assertThat(circle).isSymbolicLink();
    }

    @Test
    void aMissingFolderIsMadeForWholeFilesAndNamedForOthers() throws IOException {
        Path file = folder.resolve("new/file");
        assertThatThrownBy(() -> AtomicFile.open(file, 0).close())
                .hasMessage(file + ": no folder " + folder.resolve("new") + " (expected one that exists)");
        AtomicFile.write(file, "text");
        assertThat(file).hasContent("text");
    }

    @Test
    void whatAnInterruptedRunHasLeftIsContinued() throws IOException {
        Path file = folder.resolve("file");
        try (AtomicFile first = AtomicFile.open(file, 0)) {
            first.stream().write("one\ntw".getBytes(StandardCharsets.UTF_8));
        }
        assertThat(file).doesNotExist();
        try (AtomicFile second = AtomicFile.open(file, 4)) {
            assertThat(second.lineOpen()).isFalse();
            second.stream().write("two\n".getBytes(StandardCharsets.UTF_8));
            second.complete();
        }
        assertThat(file).hasContent("one\ntwo\n");
    }
}
