package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the dependencies that Maven resolves for a user's project with those that Parasift is tested with. They can
 * differ, because the parent's {@code dependencyManagement} does not apply to a user's transitive dependencies.
 *
 * <p>One Maven run resolves Parasift's modules and a generated project for each case. It reads only POMs, so the modules
 * that need a profile are covered even if they were not built.
 */
class DependencyVersionsTest {
    private static final String VERSION = System.getProperty("parasift.version");

    /** A line such as {@code org.jsoup:jsoup:jar:1.24.1:compile}, up to its scope. */
    private static final Pattern DEPENDENCY = Pattern.compile("(\\S+):(?:compile|runtime)\\b");

    @TempDir
    static Path folder;

    /** A project that declares the modules in the given order. */
    record Project(List<String> modules, boolean importsBom) {
        String name() {
            return "uses-" + String.join("-", modules) + (importsBom ? "-with-bom" : "");
        }
    }

    static Stream<Project> projects() {
        return Stream.of(
                        "core",
                        "features",
                        "classify",
                        "vectors",
                        "io",
                        "train",
                        "encoder",
                        "cli",
                        "spark",
                        "io train encoder",
                        "encoder train io")
                .map(names -> List.of(names.split(" ")))
                .flatMap(modules -> Stream.of(new Project(modules, false), new Project(modules, true)));
    }

    @ParameterizedTest
    @MethodSource("projects")
    void aProjectGetsTheTestedVersions(Project project) throws IOException {
        Set<String> tested = new TreeSet<>();
        for (String module : project.modules()) {
            tested.add("org.parasift:parasift-" + module + ":jar:" + VERSION);
            tested.addAll(resolved("parasift-" + module));
        }
        Set<String> actual = resolved(project.name());
        if (project.modules().contains("spark")) {
            // The tests get this one from Spark, which the user provides.
            Stream.of(tested, actual).forEach(all -> all.removeIf(name -> name.startsWith("commons-codec:")));
        }
        assertEquals(without(tested, actual), without(actual, tested), project.name());
    }

    private static Set<String> without(Set<String> all, Set<String> others) {
        Set<String> rest = new TreeSet<>(all);
        rest.removeAll(others);
        return rest;
    }

    /** Returns the dependencies that a project runs with, except the optional ones, which no user inherits. */
    private static Set<String> resolved(String artifact) throws IOException {
        return Files.readAllLines(folder.resolve(artifact + ".txt")).stream()
                .filter(line -> !line.contains("(optional)"))
                .flatMap(line -> DEPENDENCY.matcher(line).results())
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @BeforeAll
    static void resolve() throws IOException, InterruptedException {
        Path parasift = Path.of(System.getProperty("parasift.root")).toRealPath();
        StringBuilder modules = new StringBuilder("<module>" + folder.toRealPath().relativize(parasift) + "</module>");
        for (Project project : projects().toList()) {
            String bom = dependency("bom", "<type>pom</type><scope>import</scope>");
            String management = "<dependencyManagement><dependencies>" + bom + "</dependencies></dependencyManagement>";
            String dependencies = project.modules().stream()
                    .map(module -> dependency(module, ""))
                    .collect(Collectors.joining("", "<dependencies>", "</dependencies>"));
            writePom(project.name() + ".xml", project.name(), (project.importsBom() ? management : "") + dependencies);
            modules.append("<module>" + project.name() + ".xml</module>");
        }
        writePom("pom.xml", "all", "<packaging>pom</packaging><modules>" + modules + "</modules>");
        maven(
                "-Pencoder,spark",
                "--projects=!:parasift-bench,!:parasift-dist",
                "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:collect",
                "-DoutputFile=" + folder.resolve("${project.artifactId}.txt"));
    }

    private static String dependency(String module, String more) {
        return "<dependency><groupId>org.parasift</groupId><artifactId>parasift-" + module + "</artifactId><version>"
                + VERSION + "</version>" + more + "</dependency>";
    }

    private static void writePom(String file, String artifact, String content) throws IOException {
        Files.writeString(
                folder.resolve(file),
                "<project><modelVersion>4.0.0</modelVersion><groupId>com.example</groupId><artifactId>" + artifact
                        + "</artifactId><version>1</version>" + content + "</project>");
    }

    private static void maven(String... arguments) throws IOException, InterruptedException {
        Path program = Path.of(System.getProperty("maven.home"), "bin", File.separatorChar == '/' ? "mvn" : "mvn.cmd");
        List<String> command = new ArrayList<>(List.of(program.toString(), "--batch-mode", "--quiet"));
        if (Boolean.getBoolean("maven.offline")) {
            command.add("--offline");
        }
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("maven.repo.local"))
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.addAll(List.of(arguments));
        Path log = folder.resolve("maven.log"); // the time limit cannot interrupt a read from a pipe
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertEquals(0, process.waitFor(), Files.readString(log));
        } finally {
            process.destroyForcibly();
        }
    }
}
