package org.parasift.cli.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.Basis;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.Verdict;
import org.parasift.cli.Run;

/** What the pages name exists: the files they link to, and the classes, members, packages and files of the architecture pages. */
class DocsTest {
    private static final Path ARCHITECTURE = Run.PROJECT.resolve("docs/internals/architecture.md");
    private static final Path EXTENDING = Run.PROJECT.resolve("docs/internals/extending.md");
    private static final Path ARCHIVE = Run.PROJECT.resolve("docs/changelog-archive.md");
    private static final Pattern LINK = Pattern.compile("]\\((?!\\w+:)([^)#]+)");
    private static final Pattern NAME = Pattern.compile("`([^`]+)`");
    private static final Pattern TYPE = Pattern.compile("[A-Z]\\w*[a-z]\\w*(\\.\\w+)*(\\(\\))?");
    private static final Pattern FILE = Pattern.compile("[\\w./-]+(/|\\.(md|xml|csv|txt|bin|psm|json))");

    private static final Pattern PACKAGE = Pattern.compile("(?m)^package ([\\w.]+);");

    /** Returns the pages that describe the current release. */
    static Stream<Path> pages() throws IOException {
        try (Stream<Path> docs = Files.walk(Run.PROJECT.resolve("docs"))) {
            List<Path> pages = docs.filter(file -> file.toString().endsWith(".md") && !file.equals(ARCHIVE))
                    .sorted()
                    .toList();
            return Stream.concat(Stream.of("README.md", "CONTRIBUTING.md").map(Run.PROJECT::resolve), pages.stream());
        }
    }

    static Stream<Path> builderPages() throws IOException {
        Path builder = Run.PROJECT.resolve("builder");
        try (Stream<Path> docs = Files.list(builder.resolve("docs"))) {
            return Stream.concat(
                    Stream.of("README.md", "labels/README.md", "vectors/README.md")
                            .map(builder::resolve),
                    docs.sorted().toList().stream());
        }
    }

    static Stream<Path> changelogs() {
        return Stream.of(Run.PROJECT.resolve("CHANGELOG.md"), ARCHIVE);
    }

    @ParameterizedTest
    @MethodSource({"pages", "builderPages", "changelogs"})
    void linksLeadToFiles(Path page) throws IOException {
        assertThat(LINK.matcher(Files.readString(page)).results().map(link -> link.group(1)))
                .as("files that %s links to", page)
                .allMatch(link -> Files.exists(page.resolveSibling(link)));
    }

    @Test
    void theReadmeShowsTheArticleThatItCleans() throws IOException {
        String article = Files.readString(Run.PROJECT.resolve("docs/examples/article.txt"));
        assertThat(Files.readString(Run.PROJECT.resolve("README.md")))
                .containsSubsequence("```text\n" + article.strip() + "\n```", "clean docs/examples/article.txt\n");
    }

    @Test
    void theExampleOfTheArchitecturePageIsCleanedAsDescribed() throws IOException {
        String page = Files.readString(Run.PROJECT.resolve("docs/internals/architecture.md"));
        String example = page.split("```(text)?\n", -1)[1];
        CleanedArticle cleaned = ArticleCleaner.builtIn().clean(example);
        assertThat(cleaned.verdicts().subList(1, 3)).extracting(Verdict::basis).containsOnly(Basis.JOINED_LINES);
        assertThat(cleaned.segments()).hasSize(6);
        assertThat(cleaned.removed())
                .extracting(span -> span.text().strip())
                .containsExactly("Subscribe to our newsletter now.", "Follow us on Twitter");
    }

    @Test
    void theArchitecturePagesNameWhatExists() throws IOException {
        Map<String, String> sources = new TreeMap<>();
        Set<String> packages = new TreeSet<>();
        for (String module : List.of(
                "core",
                "features",
                "classify",
                "io",
                "train",
                "cli-common",
                "cli",
                "bench",
                "builder",
                "spark",
                "encoder")) {
            try (Stream<Path> files = Files.walk(Run.PROJECT.resolve(module).resolve("src"))) {
                for (Path file :
                        files.filter(file -> file.toString().endsWith(".java")).toList()) {
                    String source = Files.readString(file);
                    sources.put(file.toFile().getName().replace(".java", ""), source);
                    PACKAGE.matcher(source)
                            .results()
                            .map(found -> found.group(1))
                            .forEach(packages::add);
                }
            }
        }
        String page = (Files.readString(ARCHITECTURE) + Files.readString(EXTENDING)).replaceAll("(?s)```.*?```", "");
        List<String> names = NAME.matcher(page)
                .results()
                .map(name -> name.group(1))
                .distinct()
                .toList();
        assertThat(names).hasSizeGreaterThan(50);
        assertThat(names.stream().filter(name -> !exists(name, sources, packages)))
                .as("named in %s or %s, and not there", ARCHITECTURE, EXTENDING)
                .isEmpty();
    }

    private static boolean exists(String name, Map<String, String> sources, Set<String> packages) {
        if (name.startsWith("org.parasift")) {
            return packages.contains(name);
        }
        if (FILE.matcher(name).matches()) {
            return Files.exists(Run.PROJECT.resolve(name));
        }
        if (!TYPE.matcher(name).matches()) {
            return true; // an option, a word of a recipe, a command
        }
        List<String> parts = List.of(name.replace("()", "").split("\\.", -1));
        String source = sources.getOrDefault(parts.get(0), "");
        return parts.stream()
                .allMatch(part ->
                        Pattern.compile("\\b" + part + "\\b").matcher(source).find());
    }
}
