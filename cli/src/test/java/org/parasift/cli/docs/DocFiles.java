package org.parasift.cli.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.parasift.cli.Run;

/** Creates the small synthetic files that the documented commands read. */
final class DocFiles {
    private DocFiles() {}

    /** Fills a folder that has the launcher. */
    static void fill(Path here) throws IOException {
        Path launcher = here.resolve("parasift");
        Files.createSymbolicLink(Files.createDirectory(here.resolve("bin")).resolve("parasift"), launcher);
        Path man = Files.writeString(here.resolve("bin/man"), "#!/bin/sh\nexec cat\n"); // not every system has one
        assertThat(man.toFile().setExecutable(true)).isTrue();
        Files.createDirectories(here.resolve(".config/fish/completions")); // fish makes it when it is first started

        Path seeds = Files.createDirectories(here.resolve("seeds"));
        Path articles = Files.createDirectory(here.resolve("articles"));
        try (Stream<Path> files = Files.list(Run.SEEDS)) {
            for (Path file : files.toList()) {
                Files.copy(file, seeds.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
                if (file.toString().endsWith(".txt")) {
                    Files.copy(file, articles.resolve(file.getFileName()));
                    Files.copy(file, here.resolve("article.txt"), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        Path docExamples = copyFromProject("docs/examples", here);
        List<String> sections = Files.readAllLines(docExamples.resolve("sections.csv"));
        List<String> headerless = new ArrayList<>(sections.subList(1, sections.size()));
        headerless.replaceAll(row -> row.replaceFirst(",", "\t"));
        Files.write(here.resolve("messages.tsv"), headerless);
        Files.writeString(
                here.resolve("news-and-junk.csv"),
                Files.readString(docExamples.resolve("paragraphs.csv"))
                        .replace("\non-topic,", "\nnews,")
                        .replace("\nspam,", "\njunk,"));
        Path crawl = Files.createDirectory(here.resolve("crawl"));
        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            List<String> story = story(random, i);
            // Otherwise a headline recurs by chance, and becomes a site template.
            story.set(0, story.get(0) + " in round " + (char) ('a' + i / 26) + (char) ('a' + i % 26));
            Files.writeString(crawl.resolve(i + ".txt"), String.join("\n\n", story) + "\n");
        }
        try (OutputStream pages = new GZIPOutputStream(Files.newOutputStream(here.resolve("crawl.warc.gz")))) {
            byte[] text = Files.readAllBytes(crawl.resolve("0.txt"));
            pages.write(("WARC/1.0\r\nWARC-Type: conversion\r\nWARC-Target-URI: https://example.com/0\r\n"
                            + "Content-Type: text/plain\r\nContent-Length: " + text.length + "\r\n\r\n")
                    .getBytes(StandardCharsets.UTF_8));
            pages.write(text);
            pages.write("\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        }
        for (String name : List.of("articles", "test", "fresh", "labelled", "anna", "ben")) {
            Files.writeString(here.resolve(name + ".csv"), table(random, true, 12));
        }
        for (String name : List.of("labelled.csv", "test.csv")) { // label refuses a file with other columns
            Path file = here.resolve(name);
            Files.writeString(file, Files.readString(file).replaceAll("(?m)^((?:[^,]*,){3})(?:[^,]*,){3}", "$1"));
        }
        Files.copy(here.resolve("anna.csv"), here.resolve("ben.csv"), StandardCopyOption.REPLACE_EXISTING);
        for (String name : List.of("topics", "texts")) {
            Files.writeString(here.resolve(name + ".csv"), table(random, false, 12));
        }
        Files.writeString(here.resolve("fresh.csv"), table(random, true, 100)); // as many as tune needs for a promise
        StringBuilder scraped = new StringBuilder("url,title,text\n");
        for (int i = 0; i < 5; i++) {
            List<String> story = story(random, i);
            scraped.append("https://news.example/%s,%s,\"%s\"\n".formatted(i, story.get(0), String.join("\n", story)));
        }
        Files.writeString(here.resolve("scraped.csv"), scraped);
        StringBuilder examples = new StringBuilder("label,text\n");
        for (int i = 0; i < 12; i++) {
            examples.append(
                    "%s,\"%s\"\n".formatted(i % 2 == 0 ? "sahel" : "other", String.join("\n", story(random, i))));
        }
        Files.writeString(here.resolve("examples.csv"), examples);
        Files.writeString(here.resolve("keep-ids.txt"), "scraped:1\n");
        Files.writeString(here.resolve("drop-ids.txt"), "budget\n");
        Files.writeString(here.resolve("page.html"), html(story(random, 0), spam(random, 0)));
        Files.writeString(here.resolve("pages.jsonl"), pages(random, "page"));
        copyFromProject("train/configs", here);
        Files.copy(here.resolve("article.txt"), here.resolve("news.txt"), StandardCopyOption.REPLACE_EXISTING);
        Files.writeString(here.resolve("site.txt"), "Follow us on Twitter\n");
        Path model = here.resolve("articles.psm");
        assertThat(Run.in(here, "", "train", here.resolve("articles.csv"), "-o", model)
                        .code())
                .isZero();
    }

    /** Copies a folder of the project with its subfolders, and returns the copy. */
    private static Path copyFromProject(String name, Path here) throws IOException {
        Path source = Run.PROJECT.resolve(name);
        Path target = here.resolve(name);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = target.resolve(source.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return target;
    }

    /** Writes small stand-ins for the data sets that the documented commands name. */
    static void data(Path folder) throws IOException {
        Random random = new Random(2);
        Files.copy(Run.PROJECT.resolve("docs/examples/tags.csv"), folder.resolve("reuters-train.csv"));
        Files.copy(Run.PROJECT.resolve("docs/examples/tags-test.csv"), folder.resolve("reuters-test.csv"));
        for (String name : List.of("agnews-train", "agnews-test", "newsgroups-train", "newsgroups-test")) {
            Files.writeString(folder.resolve(name + ".csv"), table(random, false, 12));
        }
        Files.writeString(folder.resolve("farms.csv"), table(random, true, 12));
    }

    private static String html(List<String> story, List<String> spam) {
        return "<html lang='en'><title>%1$s</title><nav><a href='/'>Home</a></nav><article><h1>%1$s</h1><p>%2$s</article><footer><p>%3$s</footer></html>"
                .formatted(story.get(0), String.join("<p>", story.subList(1, story.size())), String.join("<p>", spam));
    }

    /** Returns JSONL of web pages with their article text. */
    private static String pages(Random random, String name) {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 30; i++) {
            List<String> story = story(random, i);
            lines.append(
                    "{\"id\": \"%s\", \"site\": \"s%s.example\", \"language\": \"%s\", \"html\": \"%s\", \"body\": \"%s\", \"scraper\": \"p newline\", \"text\": \"%5$s\"}\n"
                            .formatted(
                                    name + i,
                                    i % 15,
                                    i % 5 == 0 ? "de" : "en",
                                    html(story, spam(random, i)),
                                    String.join("\\n", story)));
        }
        return lines.toString();
    }

    private static final String[] TOPICS = {"sport", "politics", "trade", "travel"};

    /** Words of a subject: so many that articles differ, and so few that they recur. */
    private static String words(Random random, int subject, int count) {
        return Stream.generate(
                        () -> random.nextInt(3) == 0 ? "of the" : TOPICS[subject] + (char) ('a' + random.nextInt(26)))
                .limit(count)
                .collect(Collectors.joining(" "));
    }

    /** A headline and its text. */
    private static List<String> story(Random random, int number) {
        List<String> paragraphs = new ArrayList<>(List.of("Minister and " + words(random, number % 4, 2) + " talks"));
        for (int i = 0; i < 6; i++) {
            paragraphs.add("The " + words(random, number % 4, 18) + ".");
        }
        return paragraphs;
    }

    private static List<String> spam(Random random, int number) {
        // A teaser with only filler words would be a borderline case.
        String teaser = words(random, (number + 1) % 4, 2).replace("of the of the", "Ten best beaches");
        return List.of("Follow us on Twitter " + number, "Read more: " + teaser);
    }

    /** Labelled paragraphs of articles, or texts of their own. */
    private static String table(Random random, boolean articles, int count) {
        StringBuilder rows = new StringBuilder(articles ? "article,paragraph," : "");
        rows.append("label,topic,sport,politics,text\n");
        int first = random.nextInt(1_000_000);
        for (int a = 0; a < count; a++) {
            List<String> paragraphs = story(random, a);
            int spam = paragraphs.size();
            paragraphs.addAll(spam(random, a));
            for (int p = 0; p < paragraphs.size(); p++) {
                rows.append(articles ? "a" + (first + a) + "," + p + "," : "")
                        .append(p < spam ? "on-topic," : "spam,")
                        .append(TOPICS[a % 4] + "," + (a % 4 == 0 ? "yes," : "no,") + (a % 4 == 1 ? "yes," : "no,"))
                        .append(paragraphs.get(p))
                        .append('\n');
            }
        }
        return rows.toString();
    }
}
