package org.parasift.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.parasift.classify.internal.file.FileReplacement;
import org.parasift.cli.launch.ClassCache.Mode;

/** Real caches, of a jar that holds only {@link Sample} and the writer. Java rejects a cache if the class path has a folder. */
@Tag("slow")
@Tag("ci")
class ClassCacheTest {
    static final class Sample {
        private Sample() {}

        public static void main(String[] args) {}
    }

    @TempDir
    Path folder;

    private Path jar;

    @BeforeEach
    void writeJar() throws Exception {
        List<Class<?>> types =
                new ArrayList<>(List.of(Sample.class, CacheWriter.class, CacheFormat.class, FileReplacement.class));
        types.addAll(List.of(Class.forName(FileReplacement.class.getPackageName() + ".FileAccess")
                .getNestMembers()));
        jar = folder.resolve("program.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Class<?> type : types) {
                String entry = type.getName().replace('.', '/') + ".class";
                try (InputStream in = type.getResourceAsStream("/" + entry)) {
                    out.putNextEntry(new JarEntry(entry));
                    in.transferTo(out);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void theFirstRunWritesACacheInTheBackgroundThatJavaAccepts(CacheFormat format) throws Exception {
        ClassCache cache = new ClassCache(format, classPath(), List.of(Sample.class.getName()));
        assertThat(cache.options(Mode.BY_JAR)).isEmpty();
        while (files().stream().anyMatch(file -> file.toString().endsWith(".new"))) {
            Thread.sleep(50);
        }
        List<String> command = new ArrayList<>(List.of(CacheWriter.java()));
        command.addAll(cache.options(Mode.BY_JAR));
        command.addAll(List.of("-Xlog:class+load", "-cp", classPath(), Sample.class.getName()));
        assertThat(new ProcessBuilder(command).start().inputReader().lines())
                .anyMatch(line -> line.contains("$Sample source: shared objects file"));
    }

    @Test
    void aChangedJarGetsANewCacheInPlaceOfTheOld() throws Exception {
        List<String> first = options(Mode.BY_JAR_FIRST);
        Files.setLastModifiedTime(jar, FileTime.fromMillis(1_000_000));
        assertThat(options(Mode.BY_JAR_FIRST)).isNotEmpty().isNotEqualTo(first);
        assertThat(files()).hasSize(1);
    }

    @Test
    void aTruncatedOrZeroedCacheIsReplaced() throws Exception {
        options(Mode.BY_JAR_FIRST);
        for (long size : List.of(Files.size(files().get(0)), 100L)) {
            Path damaged = files().get(0);
            Files.delete(damaged);
            Files.write(damaged, new byte[(int) size]);
            assertThat(options(Mode.BY_JAR_FIRST)).isNotEmpty();
            assertThat(files()).hasSize(1);
            assertThat(Files.readAllBytes(files().get(0))[0]).isNotZero();
        }
    }

    @Test
    void aFailureIsRecordedAndNotRepeated() throws Exception {
        ClassCache failing = new ClassCache(CacheFormat.ARCHIVE, classPath(), List.of("NoSuchClass"));
        assertThat(failing.options(Mode.BY_JAR_FIRST)).isEmpty();
        assertThat(failing.options(Mode.BY_JAR)).isEmpty();
        assertThat(files()).singleElement().satisfies(file -> assertThat(file).isEmptyFile());
    }

    @Test
    void onlyTheNewestCachesOfOtherInstallationsStay() throws Exception {
        for (int age = 1; age <= 12; age++) {
            Path other = Files.createFile(folder.resolve(CacheWriter.PREFIX + age + "-1-1.1.jsa"));
            Files.setLastModifiedTime(other, FileTime.fromMillis(1_000_000 - 1_000L * age));
        }
        Path abandoned = Files.createDirectory(folder.resolve(CacheWriter.PREFIX + "0-1.new"));
        Files.setLastModifiedTime(abandoned, FileTime.fromMillis(2_000_000));
        options(Mode.BY_JAR_FIRST);
        assertThat(files()).hasSize(8).contains(folder.resolve(CacheWriter.PREFIX + "7-1-1.1.jsa"));
        assertThat(jar).exists();
    }

    @Test
    void aCacheIsWrittenWithoutMachineCode() {
        File cache = new File("cache");
        assertThat(CacheFormat.AOT.writing(cache)).contains("-XX:-AOTAdapterCaching");
        assertThat(CacheFormat.AOT.loading(cache))
                .contains("-XX:-AOTAdapterCaching")
                .noneMatch(o -> o.startsWith("-Xshare"));
    }

    private List<String> options(Mode mode) {
        return new ClassCache(CacheFormat.ARCHIVE, classPath(), List.of(Sample.class.getName())).options(mode);
    }

    private String classPath() {
        return jar.toString();
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !file.equals(jar)).toList();
        }
    }
}
