package org.parasift.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.cli.Run;

/** Tables without a header are cleaned and restored, and the command that {@code train} suggests reads its data. */
class HeaderlessTablesTest {
    @TempDir
    Path root;

    /** A slash is a line feed, a tilde a carriage return, and an arrow a tab. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        a.csv => 2,"Talks/Advert",x/1,Advert,/ => 2,"Talks/",x/1,,/
        a.csv => \uFEFF2;Advert~/1;Talks, é~/  => \uFEFF2;~/1;Talks, é~/
        a.tsv => a→"Talks/b→Advert//           => a→"Talks/b→//
        """)
    void aTableStaysWithoutHeaderAndIsRestored(String name, String table, String cleaned) throws IOException {
        Path file = Files.writeString(root.resolve(name), lines(table));
        Path log = root.resolve("log.jsonl");
        assertThat(clean(file, "-o", file, "--removed", log).code()).isZero();
        assertThat(Files.readString(file)).isEqualTo(lines(cleaned));
        assertThat(Run.in(root, "", "restore", file, "--removed", log).out()).isEqualTo(lines(table));
    }

    @Test
    void addedColumnsGetAHeaderThatTheSameNumberReads() throws IOException {
        Path file = Files.writeString(root.resolve("a"), "2,Talks\n1,Advert\n");
        Path out = root.resolve("out.csv");
        Path log = root.resolve("log.jsonl");
        clean(file, "--results", "-o", out, "--removed", log);
        assertThat(Files.readAllLines(out)).hasSize(3).first().asString().startsWith("1,2,parasift_outcome,");
        assertThat(Run.in(root, "", "restore", out, "--removed", log).out()).isEqualTo(Files.readString(file));
        assertThat(clean(out, "--results", "--to", "csv").out().lines()).hasSize(3);
    }

    @Test
    void filesOfDifferentWidthsShareATable() throws IOException {
        Path narrow = Files.writeString(root.resolve("a.csv"), "a,Talks\n");
        Path wide = Files.writeString(root.resolve("b.tsv"), "b\tAdvert\tx\n");
        assertThat(clean(narrow, wide, "--to", "csv").out()).isEqualTo("a,Talks,\nb,,x\n");
    }

    /** In a row, the percent sign is the label and the ampersand the text. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        a.csv => type,it's it/ => %,&        => --text-column|it's it|--label-column|type
        a     => ``            => %→&        => --text-column|2|--label-column|1
        a.txt => label→tekst/  => %→&        => --encoding|koi8-r
        a.csv => ``            => &,%+all    => --text-column|1|--label-column|2|--multi-label|--label-separator|+
        a.txt => ``            => __label__% & => --seed|1
        """)
    void theSuggestedCommandReadsTheTrainingFile(String name, String header, String row, String options)
            throws IOException {
        String rows = IntStream.range(0, 20)
                .mapToObj(i -> row.replace("%", i % 2 == 0 ? "sport" : "trade")
                        .replace("&", (i % 2 == 0 ? "гол goal " : "bank rate ") + "w".repeat(i + 1)))
                .collect(Collectors.joining("/", header, "/"));
        Charset charset = Charset.forName(options.contains("koi8-r") ? "koi8-r" : "UTF-8");
        Path data = Files.writeString(root.resolve(name), lines(rows), charset);
        List<Object> train = new ArrayList<>(List.of("train", data, "--recipe", "words", "-o", root.resolve("m.psm")));
        train.addAll(List.of(options.split("\\|", -1)));
        String out = Run.in(root, "", train.toArray()).out();
        Object[] command = Pattern.compile("(?:'[^']*'|\\\\'|[^\\s'])++")
                .matcher(out.substring(out.indexOf("predict FILE")).replace("FILE", "'" + data + "'"))
                .results()
                .map(word -> word.group().replaceAll("\\\\(')|'", "$1"))
                .toArray();
        Run predicted = Run.in(root, "", command);
        assertThat(predicted.code()).as(predicted.err()).isZero();
        assertThat(predicted.out().lines()).hasSize(21).anyMatch(line -> line.contains("гол"));
    }

    private Run clean(Object... arguments) {
        List<Object> words = new ArrayList<>(List.of("clean", "--text-column=2", "--keep=talks", "--drop=advert"));
        words.addAll(List.of(arguments));
        return Run.in(root, "", words.toArray());
    }

    private static String lines(String table) {
        return table.replace('/', '\n').replace('~', '\r').replace('→', '\t');
    }
}
