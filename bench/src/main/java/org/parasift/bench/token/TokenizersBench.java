package org.parasift.bench.token;

import java.io.IOException;
import java.util.Locale;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.parasift.bench.report.Label;
import org.parasift.bench.text.BenchText;
import org.parasift.bench.text.Counters;
import org.parasift.bench.text.TextSet;
import org.parasift.token.Tokens;
import org.tribuo.util.tokens.impl.BreakIteratorTokenizer;
import org.tribuo.util.tokens.impl.SplitCharactersTokenizer;
import org.tribuo.util.tokens.impl.SplitPatternTokenizer;
import org.tribuo.util.tokens.universal.UniversalTokenizer;

/**
 * How fast do JVM tokenizers split English news into words? Each call tokenizes one paragraph on one thread and reads
 * the offsets of every token. {@link TokenizerAdapter} documents any extra work that a library does.
 */
@State(Scope.Thread)
@Label("How fast do the tokenizers of the JVM find the words of English news?")
public class TokenizersBench {
    private final TextSet text = TextSet.of(BenchText.ENGLISH);

    private final TextSet.Reader parasift = TokenizerAdapter.parasift(Tokens.withoutHashes());
    private final TextSet.Reader lucene = TokenizerAdapter.lucene();
    private final TextSet.Reader icu4j = TokenizerAdapter.icu();
    private final TextSet.Reader javaText = TokenizerAdapter.javaText();
    private final TextSet.Reader openNlp = TokenizerAdapter.openNlp();
    private final TextSet.Reader tribuoBreakIterator =
            TokenizerAdapter.tribuo(new BreakIteratorTokenizer(Locale.ENGLISH));
    private final TextSet.Reader tribuoUniversal = TokenizerAdapter.tribuo(new UniversalTokenizer());
    private final TextSet.Reader tribuoSplitPattern = TokenizerAdapter.tribuo(new SplitPatternTokenizer());
    private final TextSet.Reader tribuoSplitCharacters = TokenizerAdapter.tribuo(new SplitCharactersTokenizer());
    private final TextSet.Reader regexWords = TokenizerAdapter.regex();
    private final TextSet.Reader stringSplit = TokenizerAdapter.split();

    @Benchmark
    @Label(value = "Parasift", ours = true)
    public long parasift(Counters counters) throws IOException {
        return text.read(counters, parasift);
    }

    @Benchmark
    @Label("Lucene StandardTokenizer")
    public long lucene(Counters counters) throws IOException {
        return text.read(counters, lucene);
    }

    @Benchmark
    @Label("ICU4J word BreakIterator")
    public long icu4j(Counters counters) throws IOException {
        return text.read(counters, icu4j);
    }

    @Benchmark
    @Label("java.text word BreakIterator")
    public long javaText(Counters counters) throws IOException {
        return text.read(counters, javaText);
    }

    @Benchmark
    @Label("OpenNLP SimpleTokenizer")
    public long openNlp(Counters counters) throws IOException {
        return text.read(counters, openNlp);
    }

    @Benchmark
    @Label("Tribuo BreakIteratorTokenizer")
    public long tribuoBreakIterator(Counters counters) throws IOException {
        return text.read(counters, tribuoBreakIterator);
    }

    @Benchmark
    @Label("Tribuo UniversalTokenizer")
    public long tribuoUniversal(Counters counters) throws IOException {
        return text.read(counters, tribuoUniversal);
    }

    @Benchmark
    @Label("Tribuo SplitPatternTokenizer")
    public long tribuoSplitPattern(Counters counters) throws IOException {
        return text.read(counters, tribuoSplitPattern);
    }

    @Benchmark
    @Label("Tribuo SplitCharactersTokenizer")
    public long tribuoSplitCharacters(Counters counters) throws IOException {
        return text.read(counters, tribuoSplitCharacters);
    }

    @Benchmark
    @Label("regex \\w+")
    public long regexWords(Counters counters) throws IOException {
        return text.read(counters, regexWords);
    }

    @Benchmark
    @Label("String.split(\" \")")
    public long stringSplit(Counters counters) throws IOException {
        return text.read(counters, stringSplit);
    }
}
