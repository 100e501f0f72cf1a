package org.parasift.builder.testing;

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
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/** Writes a tiny data folder for {@code compare --development}. Every labelled article is from another site. */
public final class DevelopmentFiles {
    public static final int ARTICLES = 10;
    static final String PROMPT = "Subscribe to our newsletter";
    public static final String NOTICE = "Accept all cookies";
    public static final String HEADER = "article,paragraph,label,site,source,licence,text\n";

    private static final List<String> POLITICS = words("the minister said that sanctions and troops at border would end"
            + " ceasefire talks with Russia Ukraine NATO embassy treaty missile war diplomats of in");
    private static final List<String> SPORT = words("the striker said that goals and fans at stadium would win league"
            + " match with coach football season playoffs team scored tournament players of in");

    private DevelopmentFiles() {}

    /** Writes every file that the command reads. */
    public static Path all(Path folder) throws IOException {
        write(folder, "fresh-articles.csv", HEADER + rows("fresh", "none") + rows("licensed", "MIT"));
        write(folder, "pages-eval.csv", HEADER + rows("eval", ""));
        write(folder, "farms.csv", HEADER + rows("farm", ""));
        write(folder, "fresh-pages.csv", HEADER + rows("whole", ""));
        write(folder, "languages/sites-dev-labels.csv", HEADER + rows("other", ""));
        write(folder, "topics/topics-dev.jsonl.xz", topics());
        write(folder, "topics/multi-dev.jsonl.xz", topics());
        write(folder, "topics/multi-dev-2.jsonl.xz", topics());
        write(folder, "html/html-more.jsonl.xz", pages());
        write(folder, "articles-raw.jsonl.gz", topics());
        write(folder, "languages/sites-dev.jsonl.xz", topics());
        sites(folder, "english-sites");
        sites(folder, "languages/more-sites");
        write(folder, "statements.jsonl.xz", stories(ARTICLES));
        write(folder, "languages/ntrex-dev.jsonl.xz", stories(4 * ARTICLES));
        write(folder, "genres.jsonl.xz", genres());
        write(folder, "unrelated/development.jsonl.xz", unrelated());
        scraped(folder, number -> "s" + number + ".example");
        return folder;
    }

    /** Writes six articles per site, of four story paragraphs, a prompt and a notice. The first of each is labelled. */
    public static void sites(Path folder, String name) throws IOException {
        Random random = new Random(3);
        StringBuilder articles = new StringBuilder();
        StringBuilder labels = new StringBuilder("article,paragraph,label,kind,sure,site,text\n");
        for (int number = 0; number < 6 * ARTICLES; number++) {
            List<String> texts = Stream.concat(
                            Stream.generate(() -> sentence(POLITICS, random)).limit(4), Stream.of(PROMPT, NOTICE))
                    .toList();
            String site = "s" + number % ARTICLES + ".example";
            ObjectNode article = record(number).put("site", site).put("title", PROMPT);
            articles.append(article.put("text", String.join("\n", texts))).append('\n');
            for (int index = 0; number < ARTICLES && index < texts.size(); index++) {
                String label = index < 4 ? "on-topic" : "spam";
                String kind = index < 4 ? "" : List.of("promo", "furniture").get(index - 4);
                labels.append(String.join(",", "a" + number, "" + index, label, kind, "yes", site, texts.get(index)));
                labels.append('\n');
            }
        }
        write(folder, name + ".jsonl.xz", articles.toString());
        write(folder, name + "-labels.csv", labels.toString());
    }

    /** Returns texts of 41 words, whose story also has the three words of the notice twice, or 20 times in the first. */
    public static String stories(int count) {
        Random random = new Random(4);
        return lines(
                count,
                number -> record(number)
                        .put("document", "d" + number % 2)
                        .put("text", sentence(POLITICS, random) + ("\n" + NOTICE).repeat(number == 0 ? 20 : 2)));
    }

    /** Returns articles in which the prompt is an unrelated paragraph, and the notice a digression. */
    public static String unrelated() {
        Random random = new Random(7);
        return lines(ARTICLES, number -> {
            ObjectNode text = record(number).put("set", "typed");
            text.withArray("lines").addArray().add(sentence(POLITICS, random)).add("story");
            text.withArray("lines").addArray().add(PROMPT).add("unrelated");
            text.withArray("lines").addArray().add(NOTICE).add("digression");
            return text;
        });
    }

    /** Returns three posts (prose, the notice and a blank one), and a live blog that ends in 20 lines like the notice. */
    static String genres() {
        String prose = sentence(POLITICS, new Random(6));
        String entries =
                IntStream.range(0, 20).mapToObj(n -> "\n" + NOTICE + " " + n).collect(Collectors.joining());
        List<String> texts = List.of(prose, NOTICE, " ", prose + entries);
        return lines(
                texts.size(),
                number -> record(number)
                        .put("genre", number < 3 ? "post" : "live blog")
                        .put("text", texts.get(number)));
    }

    /** Writes two scrapers' texts of 16 pages. Each story ends in lines like the notice. */
    public static void scraped(Path folder, IntFunction<String> site) throws IOException {
        Random random = new Random(5);
        String ending =
                IntStream.range(0, 5).mapToObj(n -> "\n" + NOTICE + " " + n).collect(Collectors.joining());
        List<String> bodies = Stream.generate(
                        () -> sentence(POLITICS, random) + "\n" + sentence(POLITICS, random) + ending)
                .limit(16)
                .toList();
        write(
                folder,
                "html/html-dev.jsonl.xz",
                lines(
                        16,
                        number -> record(number).put("site", site.apply(number)).put("body", bodies.get(number))));
        write(
                folder,
                "html/scraped-dev.jsonl.xz",
                lines(
                        32,
                        number -> record(number / 2)
                                .put("scraper", "scraper" + number % 2)
                                .put("text", bodies.get(number / 2) + ("\n" + PROMPT).repeat(5))));
    }

    /** Returns the rows of articles with two story paragraphs, a {@link #PROMPT} and a {@link #NOTICE} as spam. */
    public static String rows(String name, String licence) {
        return IntStream.range(0, ARTICLES)
                .mapToObj(number -> article(name + number, licence))
                .collect(Collectors.joining());
    }

    /** Returns the rows of one article, whose text depends only on its ID. */
    public static String article(String id, String licence) {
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
    public static String topics() {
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
    public static String pages() {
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

    public static Path write(Path folder, String name, String text) throws IOException {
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
