package org.parasift.cli.jobs;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.parasift.cli.testing.RandomCorpus.pick;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.parasift.cli.testing.Samples;

/**
 * A folder of articles with unusual names, charsets, permissions and links, for {@link InPlaceCombinationsTest}.
 *
 * @param articles the names of the text files, relative to the folder
 */
record RandomFolder(Path path, List<String> articles) {
    /** A blank file, about which {@code clean} prints a message when it gets there. */
    static final String BLANK = "m-blank.html";

    /** An article that every folder has, and that is read and replaced last. */
    static final String LAST = "zz.txt";

    private static final List<String> NAMES = List.of(
            "a.txt",
            "a.md",
            "Ghana's deal.TXT",
            "talks (1).markdown",
            "no suffix",
            "-x 100%.text",
            "line\nbreak;.txt",
            "back\\slash.txt",
            "SECURITY/b.txt",
            "world/deep/[c].md",
            "world/a.txt",
            "x".repeat(251) + ".txt",
            "दिन.txt",
            "दान.txt",
            "é😀.md");

    private static final List<String> PERMISSIONS = List.of("rw-------", "rw-r-----", "r--r--r--", "rwxr-xr-x");

    /** Writes the folder {@code news}. */
    static RandomFolder write(Path root, Random random) throws IOException {
        Path folder = Files.createDirectories(root.resolve("news"));
        List<String> names = new ArrayList<>(NAMES);
        Collections.shuffle(names, random);
        List<String> articles = new ArrayList<>(names.subList(0, 2 + random.nextInt(8)));
        articles.removeIf(name -> !isValid(name));
        for (String name : articles) {
            write(folder.resolve(name), content(random), random);
        }
        write(folder.resolve(LAST), (Samples.TALKS + "\n" + Samples.TEASER + "\n").getBytes(UTF_8), random);
        Files.createFile(folder.resolve(BLANK));

        Path linked = folder.resolve(pick(random, articles.isEmpty() ? List.of(LAST) : articles));
        articles.add(LAST);
        if (random.nextBoolean()) {
            String name = pick(random, List.of("0-link.txt", "z-link.md"));
            Files.createSymbolicLink(folder.resolve(name), folder.relativize(linked));
            articles.add(name);
        }
        if (random.nextBoolean()) {
            Files.createLink(folder.resolve("hard.txt"), linked);
            articles.add("hard.txt");
        }
        if (random.nextBoolean()) {
            Files.writeString(folder.resolve("b-page.html"), "<html><body><p>" + Samples.TALKS + "</p></body></html>");
        }
        return new RandomFolder(folder, articles);
    }

    /** Java cannot use every name in a locale that is not UTF-8. */
    private static boolean isValid(String name) {
        try {
            return Path.of(name).toString().equals(name);
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private static void write(Path file, byte[] content, Random random) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, content);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(pick(random, PERMISSIONS)));
    }

    private static byte[] content(Random random) {
        String story = random.nextInt(4) == 0 ? Samples.FOOTBALL : Samples.TALKS.replace("Turkey", "Türkiye");
        String text = (story + pick(random, List.of("\n" + Samples.TEASER, "\n" + Samples.TEASER + "\n", "\n")))
                .replace("\n", pick(random, List.of("\n", "\r\n")));
        return switch (random.nextInt(6)) {
            case 0 -> ("\uFEFF" + text).getBytes(UTF_8);
            case 1 -> text.getBytes(UTF_16);
            default -> text.getBytes(UTF_8);
        };
    }
}
