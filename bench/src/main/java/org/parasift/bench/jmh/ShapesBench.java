package org.parasift.bench.jmh;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.parasift.bench.text.BenchText;
import org.parasift.text.Article;
import org.parasift.token.Token;
import org.parasift.token.TokenCursor;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;
import org.parasift.token.internal.TokenizedArticle;

/** How fast is each form of the token API on the same English text? */
@State(Scope.Thread)
@Label(value = "How fast is each form of the token API?", group = "token")
public class ShapesBench {
    /** About the length of a news article. */
    private static final int PARAGRAPHS_AN_ARTICLE = 25;

    private final TextSet text = TextSet.of(BenchText.ENGLISH);
    private final Article[] articles = articles(text);
    private final TokenizerAdapter.Parasift columns = new TokenizerAdapter.Parasift(Tokens.withoutHashes());
    private final TokenizerAdapter.Lucene lucene = new TokenizerAdapter.Lucene();
    private final Tokenizer tokenizer = Tokenizer.standard();
    private final TokenCursor cursor = tokenizer.cursor();
    private final Tokens tokens = Tokens.withoutHashes();
    private final TokenizedArticle filled = new TokenizedArticle();
    private final char[][] chars =
            Arrays.stream(text.paragraphs()).map(String::toCharArray).toArray(char[][]::new);
    private final byte[][] bytes = Arrays.stream(text.paragraphs())
            .map(paragraph -> paragraph.getBytes(StandardCharsets.UTF_8))
            .toArray(byte[][]::new);
    private final StringBuilder[] builders =
            Arrays.stream(text.paragraphs()).map(StringBuilder::new).toArray(StringBuilder[]::new);

    /** Prepares all representations of the text and compacts them as {@link TextSet#of} does. */
    public ShapesBench() {
        System.gc();
    }

    /** Tokenizes into a list of records with case-folded strings. */
    @Benchmark
    @Label(value = "List<Token>", ours = true)
    public long listOfTokens(Counters counters) throws IOException {
        return text.read(counters, (paragraph, found) -> {
            List<Token> list = tokenizer.tokenize(paragraph);
            long sum = 0;
            for (Token token : list) {
                sum = TokenizerAdapter.add(sum, token.start(), token.end());
            }
            found.items += list.size();
            return sum;
        });
    }

    /** Tokenizes each paragraph's {@code String} into reused columns. */
    @Benchmark
    @Label(value = "columns, String input", ours = true)
    public long columns(Counters counters) throws IOException {
        return text.read(counters, columns);
    }

    /** Reads each paragraph's {@code String} with a cursor. */
    @Benchmark
    @Label(value = "cursor, String input", ours = true)
    public long cursor(Counters counters) throws IOException {
        return text.read(counters, (paragraph, found) -> {
            long sum = 0;
            cursor.over(paragraph);
            while (cursor.next()) {
                sum = TokenizerAdapter.add(sum, cursor.start(), cursor.end());
                found.items++;
            }
            return sum;
        });
    }

    /** Tokenizes each paragraph's {@code StringBuilder} into reused columns. */
    @Benchmark
    @Label(value = "columns, StringBuilder input", ours = true)
    public long charSequence(Counters counters) {
        return visit(counters, builders, paragraph -> {
            tokens.clear();
            tokenizer.tokenize(paragraph, 0, paragraph.length(), tokens);
            return tokens;
        });
    }

    /** Tokenizes each paragraph's char array into reused columns. */
    @Benchmark
    @Label(value = "columns, char[] input", ours = true)
    public long chars(Counters counters) {
        return visit(counters, chars, paragraph -> {
            tokens.clear();
            tokenizer.tokenize(paragraph, 0, paragraph.length, tokens);
            return tokens;
        });
    }

    /** Tokenizes each paragraph's UTF-8 bytes into reused columns, with byte offsets. */
    @Benchmark
    @Label(value = "columns, UTF-8 input", ours = true)
    public long bytes(Counters counters) {
        return visit(counters, bytes, paragraph -> {
            tokens.clear();
            tokenizer.tokenize(paragraph, 0, paragraph.length, tokens);
            return tokens;
        });
    }

    /** Tokenizes a whole article per call into a new object, with offsets relative to the article. */
    @Benchmark
    @Label(value = "TokenizedArticle, new", ours = true)
    public long articleNew(Counters counters) {
        return visit(
                counters,
                articles,
                article -> TokenizedArticle.of(article, tokenizer).tokens());
    }

    /** Tokenizes a whole article per call into a reused object. */
    @Benchmark
    @Label(value = "TokenizedArticle, reused", ours = true)
    public long articleFilled(Counters counters) {
        return visit(counters, articles, article -> {
            filled.fill(article, tokenizer);
            return filled.tokens();
        });
    }

    /** Tokenizes each paragraph's {@code String} with Lucene, as a baseline. */
    @Benchmark
    @Label("Lucene StandardTokenizer, String input")
    public long lucene(Counters counters) throws IOException {
        return text.read(counters, lucene);
    }

    private <T> long visit(Counters counters, T[] pieces, Function<T, Tokens> tokenizing) {
        long sum = 0;
        long count = 0;
        for (T piece : pieces) {
            Tokens found = tokenizing.apply(piece);
            int size = found.size();
            for (int i = 0; i < size; i++) {
                sum = TokenizerAdapter.add(sum, found.start(i), found.end(i));
            }
            count += size;
        }
        counters.add(text.utf8Bytes(), count);
        return sum;
    }

    static Article[] articles(TextSet text) {
        List<String> all = List.of(text.paragraphs());
        return IntStream.iterate(0, from -> from < all.size(), from -> from + PARAGRAPHS_AN_ARTICLE)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + PARAGRAPHS_AN_ARTICLE)))
                .map(paragraphs -> Article.of("a", paragraphs))
                .toArray(Article[]::new);
    }
}
