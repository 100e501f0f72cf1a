package org.parasift.spark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.parasift.io.internal.json.JsonWriter;

/** Generates articles of several sites, with different stories and recurring lines. */
final class SiteCorpus {
    /** Ends every article of {@code a.example}, and one of {@code b.example}. */
    static final String FOOTER =
            "The harbour almanac was founded by two brothers in 1871 and was printed until the flood.";

    static final String INDONESIAN_FOOTER = "Dapatkan berita pilihan kami setiap hari langsung di ponsel Anda.";

    private static final String ENGLISH = "the the of and in that with minister government troops border talks said"
            + " president sanctions ceasefire army officials agreed rejected election parliament embassy treaty";
    private static final String INDONESIAN = "yang dan di dengan untuk menteri pemerintah pasukan perbatasan presiden"
            + " mengatakan perundingan tentara pejabat pemilu parlemen kedutaan perjanjian menolak sanksi";
    private static final List<String> REPORTERS =
            List.of("Ann Lee", "Omar Haddad", "Maria Rossi", "Tom Baker", "Li Wei");

    private final SplittableRandom random = new SplittableRandom(1);
    private final StringBuilder records = new StringBuilder();
    private int count;

    /** Writes JSON Lines with all kinds of sites, recurring lines and copies. */
    static Path write(Path file) throws IOException {
        SiteCorpus corpus = new SiteCorpus();
        for (int i = 0; i < 12; i++) {
            corpus.addArticles(i);
        }
        String reprinted = corpus.story() + "\n" + FOOTER;
        for (int i = 0; i < 4; i++) {
            corpus.add("https://a.example/copy", reprinted);
            corpus.add("https://a.example/update", corpus.sentence(ENGLISH) + "\n" + reprinted);
        }
        corpus.add("https://b.example/quote", corpus.story() + "\n" + FOOTER);
        corpus.add("https://b.example/no-words", "* * *");
        corpus.add("https://b.example/blank", " ");
        return Files.writeString(file, corpus.records);
    }

    private void addArticles(int i) {
        add("https://www.a.example/" + i, story() + "\n" + FOOTER);
        add(
                "https://b.example/" + i,
                String.join(
                        "\n",
                        "Updated " + i + " hours ago",
                        sentence(ENGLISH),
                        "Read also: " + sentence(ENGLISH),
                        "Advertisement",
                        story(),
                        "Advertisement",
                        "Reporting by " + REPORTERS.get(i % REPORTERS.size())));
        add("https://c.example/" + i, story(INDONESIAN) + "\n" + INDONESIAN_FOOTER);
        add("", page("https://pages.example/" + i, story() + "\n" + FOOTER));
        add("", story() + "\nThis text has no known source.");
    }

    private void add(String url, String text) {
        String id = String.format(Locale.ROOT, "%03d", count++);
        records.append(new JsonWriter().put("id", id).put("url", url).put("text", text))
                .append('\n');
    }

    /** Returns a web page that declares its URL. */
    static String page(String url, String text) {
        return "<!DOCTYPE html><html><head><title>News</title><link rel=\"canonical\" href=\"" + url
                + "\"></head><body>"
                + "<nav><a href=\"/\">Home</a></nav><article>"
                + text.lines().map(line -> "<p>" + line + "</p>").collect(Collectors.joining())
                + "</article></body></html>";
    }

    /** Returns a new English story. */
    String story() {
        return story(ENGLISH);
    }

    private String story(String words) {
        return Stream.generate(() -> sentence(words) + " " + sentence(words))
                .limit(4)
                .collect(Collectors.joining("\n"));
    }

    private String sentence(String vocabulary) {
        String[] words = vocabulary.split(" ", -1);
        List<String> chosen = new ArrayList<>();
        for (int i = 12 + random.nextInt(8); i > 0; i--) {
            chosen.add(words[random.nextInt(words.length)]);
        }
        String text = String.join(" ", chosen);
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }
}
