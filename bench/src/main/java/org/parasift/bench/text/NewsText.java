package org.parasift.bench.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.parasift.io.internal.stream.Decompression;
import org.parasift.text.Article;

/**
 * Generates articles that resemble scraped news, from a fixed seed. They have about twenty paragraphs of 240 characters
 * on average. One in four repeats its headline, and most end in teasers or subscription prompts.
 *
 * <p>{@code -Dbench.articles=FILE} reads the first {@value #MAX_ARTICLES} articles of a JSONL file instead. It may be gzipped,
 * and each {@code text} has one paragraph per line.
 */
public final class NewsText {
    private static final int MAX_ARTICLES = 2000;
    private static final int PROSE = 200;
    private static final int HEADLINE_WORDS = 9;
    private static final List<String> FURNITURE = List.of(
            "Read more",
            "Sign up for our newsletter",
            "Share this story",
            "Follow us on all channels",
            "Related articles",
            "Advertisement");

    private NewsText() {}

    /**
     * Returns the benchmark input: the file that the system property names, or as many bytes as {@link BenchText}
     * generates.
     */
    public static List<Article> articles() {
        String own = System.getProperty("bench.articles", "");
        List<Article> articles = own.isEmpty()
                ? generated(Integer.getInteger("bench.bytes", BenchText.STANDARD_BYTES))
                : read(Path.of(own));
        System.gc(); // compacts the articles, which are scattered among the generator's garbage
        return articles;
    }

    /** Generates at least {@code bytes} chars of articles, deterministically, exceeding that by at most one article. */
    public static List<Article> generated(int bytes) {
        List<Article> articles = new ArrayList<>();
        Iterator<Article> endless = generated(BenchText.SEED);
        for (long size = 0; size < bytes; ) {
            Article article = endless.next();
            articles.add(article);
            size += article.text().length();
        }
        return articles;
    }

    /** Generates an infinite sequence of articles from a seed. */
    static Iterator<Article> generated(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        MarkovText chain = new MarkovText(BenchText.seeds(), true);
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> Article.of("news" + i, paragraphs(chain, random)))
                .iterator();
    }

    private static List<String> paragraphs(MarkovText chain, RandomGenerator random) {
        List<String> paragraphs = new ArrayList<>();
        String headline = headline(chain, random);
        paragraphs.add(headline);
        if (random.nextInt(4) == 0) {
            paragraphs.add(headline);
        }
        for (int prose = 8 + random.nextInt(20); prose > 0; prose--) {
            StringBuilder text = new StringBuilder(chain.paragraph(random));
            while (text.length() < PROSE) {
                text.append(' ').append(chain.paragraph(random));
            }
            paragraphs.add(text.toString());
            if (random.nextInt(12) == 0) {
                paragraphs.add(FURNITURE.get(random.nextInt(FURNITURE.size())));
            }
        }
        for (int others = random.nextInt(7); others > 0; others--) {
            paragraphs.add(headline(chain, random));
        }
        return paragraphs;
    }

    private static String headline(MarkovText chain, RandomGenerator random) {
        String text = chain.paragraph(random);
        int end = 0;
        for (int words = 0; words < HEADLINE_WORDS && end >= 0; words++) {
            end = text.indexOf(' ', end + 1);
        }
        return end < 0 ? text : text.substring(0, end);
    }

    private static List<Article> read(Path file) {
        List<Article> articles = new ArrayList<>();
        try (InputStream bytes = Files.newInputStream(file);
                MappingIterator<JsonNode> records = new ObjectMapper()
                        .readerFor(JsonNode.class)
                        .readValues(Decompression.open(bytes, file.toString(), Decompression.USUAL_RATIO))) {
            while (articles.size() < MAX_ARTICLES && records.hasNextValue()) {
                String text = records.nextValue().path("text").asText();
                List<String> paragraphs =
                        text.lines().filter(line -> !line.isBlank()).toList();
                if (!paragraphs.isEmpty()) {
                    articles.add(Article.of("own" + articles.size(), paragraphs));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("bench.articles=" + file + ": " + e.getMessage(), e);
        }
        if (articles.isEmpty()) {
            throw new IllegalArgumentException("bench.articles=" + file + ": no record has a text field");
        }
        return articles;
    }
}
