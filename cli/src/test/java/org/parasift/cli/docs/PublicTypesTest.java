package org.parasift.cli.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.cli.Run;

/** Checks that the public types outside the internal packages are those of the committed list, and are usable on their own. */
class PublicTypesTest {
    private static final List<String> LIBRARIES = List.of("core", "features", "classify", "io", "train", "spark");
    private static final Pattern PUBLIC = Pattern.compile("(?m)^public ");

    @Test
    void thePublicTypesOutsideInternalPackagesAreTheListedOnes() throws IOException {
        List<String> found = new ArrayList<>();
        for (String library : LIBRARIES) {
            found.addAll(publicTypes(Run.PROJECT.resolve(library).resolve("src/main/java")));
        }
        List<String> listed = Files.readAllLines(Run.PROJECT.resolve("cli/src/test/resources/public-types.txt"));

        assertThat(listed).isSorted();
        assertThat(found)
                .filteredOn(type -> !listed.contains(type))
                .as("public, but not listed")
                .isEmpty();
        assertThat(listed)
                .filteredOn(type -> !found.contains(type))
                .as("listed, but not public")
                .isEmpty();
    }

    @Test
    void noSupportedMemberIsHidden() throws IOException {
        for (String library : LIBRARIES) {
            Path sources = Run.PROJECT.resolve(library).resolve("src/main/java");
            for (String type : publicTypes(sources)) {
                assertThat(sources.resolve(type.replace('.', '/') + ".java"))
                        .content(StandardCharsets.UTF_8)
                        .doesNotContain("@hidden");
            }
        }
    }

    /** Spark's types are not on this class path. */
    @ParameterizedTest
    @ValueSource(strings = {"core", "features", "classify", "io", "train"})
    void supportedSignaturesNameNoInternalType(String library) throws Exception {
        List<String> signatures = new ArrayList<>();
        for (String type : publicTypes(Run.PROJECT.resolve(library).resolve("src/main/java"))) {
            addSignatures(Class.forName(type, false, getClass().getClassLoader()), signatures);
        }

        assertThat(signatures).isNotEmpty();
        assertThat(signatures)
                .filteredOn(signature -> signature.contains(".internal."))
                .isEmpty();
    }

    private static void addSignatures(Class<?> type, List<String> signatures) {
        signatures.add(type.getName() + " extends " + type.getGenericSuperclass() + " implements "
                + List.of(type.getGenericInterfaces()));
        Stream.concat(Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredConstructors()))
                .filter(member -> isVisible(member.getModifiers()) && !member.isSynthetic())
                .forEach(member -> signatures.add(member.toGenericString()));
        Stream.of(type.getDeclaredFields())
                .filter(field -> isVisible(field.getModifiers()))
                .forEach(field -> signatures.add(field.toGenericString()));
        Stream.of(type.getDeclaredClasses())
                .filter(nested -> isVisible(nested.getModifiers()))
                .forEach(nested -> addSignatures(nested, signatures));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static List<String> publicTypes(Path sources) throws IOException {
        List<String> types = new ArrayList<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                String name = sources.relativize(file)
                        .toString()
                        .replaceAll("[/\\\\]", ".")
                        .replaceFirst("\\.java$", "");
                if (!name.contains(".internal.")
                        && PUBLIC.matcher(Files.readString(file)).find()) {
                    types.add(name);
                }
            }
        }
        return types;
    }
}
