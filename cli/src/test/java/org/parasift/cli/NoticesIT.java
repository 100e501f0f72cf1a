package org.parasift.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.text.Article;

/** Checks the licence notices and the structure of the jars of the module that runs it: cli, bench, spark or encoder. */
class NoticesIT {
    private static final Path PROJECT = Path.of(System.getProperty("parasift.root"));
    private static final String MODULE =
            Path.of("").toAbsolutePath().getFileName().toString();
    private static final Map<String, String> SHADED_JARS = Map.of(
            "cli",
            "parasift.jar",
            "bench",
            "benchmarks.jar",
            "spark",
            "parasift-spark.jar",
            "encoder",
            "parasift-encoder.jar");
    private static final Path SHADED = Path.of("target", requireNonNull(SHADED_JARS.get(MODULE)));

    private static final String FOLDER = "META-INF/licences/";
    private static final Pattern NOTICE = Pattern.compile("(?i)(licen[cs]e|notice|copying|third.party)[^/]*$");
    private static final Pattern CODE = Pattern.compile("(?<!module-info)\\.(class|so|dll|dylib|jnilib)$");

    @Test
    void everyJarHasParasiftsLicenceAndNotice() throws IOException {
        assertThat(ownJars()).hasSizeGreaterThanOrEqualTo(8);
        for (Path jar : ownJars()) {
            assertThat(notices(jar))
                    .as("%s", jar)
                    .containsEntry("META-INF/LICENSE", Files.readString(PROJECT.resolve("LICENSE")))
                    .containsEntry("META-INF/NOTICE", Files.readString(PROJECT.resolve("NOTICE")));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "unicode-17.bin, UNICODE LICENSE V3",
        "charsets.txt, WHATWG",
        "news.psm, its model for other languages were trained on SIB-200",
        "multilingual-2.bin, These parts are licensed under CC BY-SA 4.0"
    })
    void everyJarWithThirdPartyDataCreditsIt(String file, String credit) throws IOException {
        assertThat(creditingJars(file, credit)).contains(SHADED).hasSizeGreaterThan(1);
    }

    /** The Spark job does not train, so its jar has no sample articles. */
    @Test
    void everyJarWithTheSampleArticlesCreditsThem() throws IOException {
        List<Path> jars = creditingJars("000_e9ef81e98f718a95.txt", "their publishers");
        assertThat(jars).anyMatch(jar -> !jar.equals(SHADED));
        assertThat(jars.contains(SHADED)).isEqualTo(!MODULE.equals("spark"));
    }

    /** Returns the jars that have a file, after checking that each has its credit. */
    private static List<Path> creditingJars(String file, String credit) throws IOException {
        List<Path> withData = new ArrayList<>();
        for (Path jar : ownJars()) {
            if (checksums(jar).keySet().stream().anyMatch(name -> name.endsWith("/" + file))) {
                withData.add(jar);
                assertThat(notices(jar).values()).as("%s", jar).anyMatch(text -> text.contains(credit));
            }
        }
        return withData;
    }

    @ParameterizedTest
    @ValueSource(strings = {"core", "classify", "vectors", "io"})
    void aPomDeclaresTheLicencesOfItsData(String module) throws IOException {
        String notice = requireNonNull(notices(SHADED).get(FOLDER + "parasift-" + module + "/NOTICE"));
        List<String> names = Pattern.compile("(?m)^Licence: (.+)")
                .matcher(notice)
                .results()
                .flatMap(line -> Stream.of(line.group(1).split(" AND ", -1)))
                .map(licence -> "<name>" + licence + "</name>")
                .toList();
        assertThat(Files.readString(PROJECT.resolve(module + "/pom.xml"))).contains(names);
    }

    /** Shade's minimizeJar and JaCoCo read a jar from its start, without the central directory. */
    @Test
    @Tag("slow")
    @Tag("ci")
    void everyJarCanBeStreamed() throws IOException {
        for (Path jar : ownJars()) {
            Map<String, Long> streamed = new TreeMap<>();
            try (ZipInputStream in = new ZipInputStream(new BufferedInputStream(Files.newInputStream(jar)))) {
                for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                    in.closeEntry();
                    if (!entry.isDirectory()) {
                        streamed.put(entry.getName(), entry.getCrc());
                    }
                }
            }
            assertThat(streamed).as("%s", jar).isEqualTo(checksums(jar));
        }
    }

    @Test
    void onlyTheShadedJarListsLibraries() throws IOException {
        for (Path jar : ownJars()) {
            assertThat(notices(jar).containsKey(FOLDER + "third-party.txt"))
                    .as("%s", jar)
                    .isEqualTo(jar.equals(SHADED));
        }
    }

    @Test
    void theListNamesExactlyTheBundledLibraries() throws IOException {
        Stream<String> listed = Pattern.compile("(?m)^[^:\\s]+:([^:\\s]+):(\\S+)\\RLicence: ")
                .matcher(requireNonNull(notices(SHADED).get(FOLDER + "third-party.txt")))
                .results()
                .map(library -> library.group(1) + "-" + library.group(2) + ".jar");
        assertThat(bundledLibraries())
                .map(jar -> jar.getFileName().toString())
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(listed.toList());
    }

    @Test
    void theLicenceFilesAreExactlyThoseOfTheBundledLibraries() throws IOException {
        Map<String, String> expected = new TreeMap<>();
        for (Path jar : bundledLibraries()) {
            Path artifactId = jar.getName(jar.getNameCount() - 3);
            notices(jar)
                    .forEach((name, text) -> expected.put(
                            FOLDER + artifactId + "/" + Path.of(name).getFileName(), text));
        }
        Map<String, String> actual = notices(SHADED);
        actual.keySet().removeAll(Set.of("META-INF/LICENSE", "META-INF/NOTICE", FOLDER + "third-party.txt"));
        actual.keySet().removeIf(name -> name.startsWith(FOLDER + "parasift-"));
        assertThat(actual.keySet()).isEqualTo(expected.keySet());
        assertThat(actual).isEqualTo(expected);
    }

    @Test
    void everyBundledPackageHasANotice() throws IOException {
        String notices = String.join("\n", notices(SHADED).values());
        Map<String, String> credits = credits();
        Set<String> uncredited = new TreeSet<>();
        for (String folder : thirdPartyFolders()) {
            boolean credited = credits.keySet().stream()
                    .filter(prefix -> folder.startsWith(prefix) && isShaded(prefix) == isShaded(folder))
                    .max(Comparator.comparingInt(String::length))
                    .map(credits::get)
                    .filter(notices::contains)
                    .isPresent();
            if (!credited) {
                uncredited.add(folder);
            }
        }
        assertThat(uncredited)
                .as("packages without a notice; see bundled-packages.txt")
                .isEmpty();
    }

    /** Returns the shaded jar, this module's plain jar, and those of the modules that it depends on. */
    private static List<Path> ownJars() {
        String version = Article.class.getPackage().getImplementationVersion();
        return Stream.concat(
                        Stream.of(SHADED, Path.of("target", "parasift-" + MODULE + "-" + version + ".jar")),
                        classPath().filter(NoticesIT::isOwn))
                .toList();
    }

    /** Returns the third-party jars on the class path that contributed a file to the shaded jar. */
    private static List<Path> bundledLibraries() throws IOException {
        Map<String, Long> shaded = checksums(SHADED);
        shaded.keySet().removeIf(name -> name.startsWith("META-INF/"));
        List<Path> bundled = new ArrayList<>();
        for (Path jar : classPath().filter(path -> !isOwn(path)).toList()) {
            if (checksums(jar).entrySet().stream().anyMatch(shaded.entrySet()::contains)) {
                bundled.add(jar);
            }
        }
        return bundled;
    }

    private static Stream<Path> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> entry.endsWith(".jar"))
                .map(Path::of);
    }

    private static boolean isOwn(Path jar) {
        return jar.getFileName().toString().startsWith("parasift-");
    }

    private static Set<String> thirdPartyFolders() throws IOException {
        Set<String> folders = new TreeSet<>();
        for (String name : checksums(SHADED).keySet()) {
            if (CODE.matcher(name).find() && !name.startsWith("org/parasift/")) {
                folders.add(name.replaceFirst("^META-INF/versions/\\d+/", "").replaceFirst("[^/]*$", ""));
            }
        }
        return folders;
    }

    private static boolean isShaded(String folder) {
        return folder.contains("shaded/");
    }

    private static Map<String, String> credits() throws IOException {
        Map<String, String> credits = new TreeMap<>();
        try (InputStream table = requireNonNull(NoticesIT.class.getResourceAsStream("bundled-packages.txt"))) {
            new String(table.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" +=> ", 2))
                    .forEach(row -> credits.put(row[0] + "/", row[1]));
        }
        return credits;
    }

    /** Returns the text of each file in a jar that is named like a licence or notice. */
    private static Map<String, String> notices(Path jar) throws IOException {
        Map<String, String> notices = new TreeMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                if (NOTICE.matcher(entry.getName()).find() && !entry.getName().endsWith(".class")) {
                    notices.put(
                            entry.getName(),
                            new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
                }
            }
        }
        return notices;
    }

    private static Map<String, Long> checksums(Path jar) throws IOException {
        Map<String, Long> checksums = new TreeMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            zip.stream()
                    .filter(entry -> !entry.isDirectory())
                    .forEach(entry -> checksums.put(entry.getName(), entry.getCrc()));
        }
        return checksums;
    }
}
