package org.parasift.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/** Writes a tiny data folder for {@code compare --development}. Every article is from another site. */
final class DevelopmentFiles {
    static final int ARTICLES = 10;
    static final String PROMPT = "Subscribe to our newsletter";
    static final String NOTICE = "Accept all cookies";
    static final String HEADER = "article,paragraph,label,site,source,licence,text\n";

    private static final List<String> POLITICS = words("the minister said that sanctions and troops at border would end"
            + " ceasefire talks with Russia Ukraine NATO embassy treaty missile war diplomats of in");
    private static final List<String> SPORT = words("the striker said that goals and fans at stadium would win league"
            + " match with coach football season playoffs team scored tournament players of in");

    private DevelopmentFiles() {}

    /** Writes every file that the command reads. */
    static Path all(Path folder) throws IOException {
        write(folder, "fresh-articles.csv", HEADER + rows("fresh", "none") + rows("licensed", "MIT"));
        write(folder, "pages-eval.csv", HEADER + rows("eval", ""));
        write(folder, "fresh-pages.csv", HEADER + rows("whole", ""));
        write(folder, "languages/sites-dev-labels.csv", HEADER + rows("other", ""));
        write(folder, "topics/topics-dev.jsonl.xz", topics());
        write(folder, "topics/multi-dev.jsonl.xz", topics());
        write(folder, "html/html-more.jsonl.xz", pages());
        write(folder, "articles-raw.jsonl.gz", topics());
        write(folder, "languages/sites-dev.jsonl.xz", topics());
        return folder;
    }

    /** Returns the rows of articles with two story paragraphs, a {@link #PROMPT} and a {@link #NOTICE} as spam. */
    static String rows(String name, String licence) {
        return IntStream.range(0, ARTICLES)
                .mapToObj(number -> article(name + number, licence))
                .collect(Collectors.joining());
    }

    /** Returns the rows of one article, whose text depends only on its ID. */
    static String article(String id, String licence) {
        Random random = new Random(id.hashCode());
        List<String> texts = List.of(sentence(POLITICS, random), sentence(POLITICS, random), PROMPT, NOTICE);
        StringBuilder rows = new StringBuilder();
        for (int index = 0; index < texts.size(); index++) {
            String label = index < 2 ? "on-topic" : "spam";
            String site = id + ".example";
            rows.append(String.join(",", id, "" + index, label, site, "set www." + site, licence, texts.get(index)));
            rows.append('\n');
        }
        return rows.toString();
    }

    /** Returns {@link #ARTICLES} articles for each of the three topic labels. */
    static String topics() {
        Random random = new Random(1);
        return lines(3 * ARTICLES, number -> {
            String topic = List.of("geopolitics", "other", "borderline").get(number % 3);
            List<String> words = topic.equals("other") ? SPORT : POLITICS;
            return record(number)
                    .put("topic", topic)
                    .put("text", sentence(words, random) + "\n" + sentence(words, random));
        });
    }

    /** Returns 16 pages, four of them from held-out sites, and four more whose ground truth comes from their markup. */
    static String pages() {
        Random random = new Random(2);
        return lines(20, number -> {
            String first = sentence(POLITICS, random);
            String second = sentence(POLITICS, random);
            String html = "<html lang=en><nav><a href=/>Home</a></nav><article><p>%s<p>%s</article><footer>%s</footer>";
            return record(number)
                    .put("truth_by", number < 16 ? "people" : "json-ld")
                    .put("html", html.formatted(first, second, PROMPT))
                    .put("body", first + "\n" + second);
        });
    }

    static Path write(Path folder, String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        try (OutputStream out = open(file)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    private static OutputStream open(Path file) throws IOException {
        OutputStream out = Files.newOutputStream(file);
        if (file.toString().endsWith(".xz")) {
            return new XZOutputStream(out, new LZMA2Options(0));
        }
        return file.toString().endsWith(".gz") ? new GZIPOutputStream(out) : out;
    }

    private static ObjectNode record(int number) {
        return JsonNodeFactory.instance.objectNode().put("id", "a" + number).put("site", "s" + number + ".example");
    }

    private static String lines(int count, IntFunction<ObjectNode> record) {
        return IntStream.range(0, count).mapToObj(n -> record.apply(n) + "\n").collect(Collectors.joining());
    }

    private static String sentence(List<String> words, Random random) {
        return random.ints(40, 0, words.size()).mapToObj(words::get).collect(Collectors.joining(" ", "The ", "."));
    }

    private static List<String> words(String text) {
        return List.of(text.split(" "));
    }
}
