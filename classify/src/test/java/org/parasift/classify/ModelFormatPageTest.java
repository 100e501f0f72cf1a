package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.parasift.classify.internal.math.weights.Calibration;
import org.parasift.classify.internal.math.weights.Link;
import org.parasift.classify.internal.math.weights.Logistic;
import org.parasift.classify.internal.model.LinearEngine;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.features.internal.page.AnalyzedPage;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.features.internal.sparse.KeyNames;
import org.parasift.token.Tailoring;
import org.parasift.token.Token;
import org.parasift.token.Tokenizer;

/** The worked examples of {@code docs/internals/model-format.md} are what the code computes. */
class ModelFormatPageTest {
    private static final double ROUNDED = 1e-6;
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");

    /** The rows of the example of each step. */
    private static final List<List<List<String>>> EXAMPLES = new ArrayList<>();

    @BeforeAll
    static void readPage() throws IOException {
        Path page = Path.of(System.getProperty("parasift.root", ".."), "docs/internals/model-format.md");
        for (String line : Files.readAllLines(page)) {
            if (line.startsWith("### ")) {
                EXAMPLES.add(new ArrayList<>());
            } else if (!EXAMPLES.isEmpty() && line.startsWith("| ")) {
                List<String> cells =
                        Arrays.stream(line.split("\\|", -1)).map(String::strip).toList();
                EXAMPLES.getLast().add(cells.subList(1, cells.size() - 1));
            }
        }
        assertThat(EXAMPLES).hasSize(6);
    }

    /** Returns the rows of a step's table, without the header. */
    private static List<List<String>> example(int step) {
        List<List<String>> rows = EXAMPLES.get(step - 1);
        assertThat(rows).hasSizeGreaterThan(1);
        return rows.subList(1, rows.size());
    }

    @Test
    void tokens() {
        Tokenizer tokenizer = Tokenizer.with(EnumSet.of(Tailoring.ACCENT_APOSTROPHE));
        for (List<String> row : example(1)) {
            assertThat(tokenizer.tokenize(code(row.get(0)).get(0)))
                    .extracting(Token::text)
                    .isEqualTo(code(row.get(1)));
        }
    }

    @Test
    void hashes() {
        for (List<String> row : example(2)) {
            String token = code(row.get(0)).get(0);
            boolean narrow = token.chars().allMatch(c -> c < 0x100);
            Charset units = narrow ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_16LE;
            byte[] bytes = token.getBytes(units);
            List<String> words = new ArrayList<>();
            for (int from = 0; from < bytes.length; from += 8) {
                byte[] word = new byte[8];
                for (int i = from; i < Math.min(bytes.length, from + 8); i++) {
                    word[7 - (i - from)] = bytes[i];
                }
                words.add(hex(new BigInteger(word).longValue()));
            }
            assertThat(String.join(" ", words)).isEqualTo(code(row.get(1)).get(0));
            assertThat(hex(Tokenizer.hash(token)))
                    .as(token)
                    .isEqualTo(code(row.get(2)).get(0));
        }
    }

    @Test
    void keys() {
        Map<String, Long> keys = keys("words orders=1,2 edges=yes\nchars orders=3\nshape", "Troops leave");
        for (List<String> row : example(3)) {
            String name = code(row.get(0)).get(0);
            assertThat(hex(Objects.requireNonNull(keys.get(name), name)))
                    .as(name)
                    .isEqualTo(code(row.get(1)).get(0));
        }
    }

    @Test
    void scoreAndItsProbability() {
        String text = "Sign up for our newsletter";
        Map<String, Long> keys = keys("words orders=1,2", text);
        List<List<String>> rows = example(4);
        int features = rows.size() - 2;
        long[] known = new long[features];
        double[] weights = new double[2 * features];
        double sum = 0;
        for (int i = 0; i <= features; i++) {
            List<String> row = rows.get(i);
            double weight = Double.parseDouble(row.get(1));
            if (i > 0) {
                known[i - 1] = Objects.requireNonNull(keys.get(code(row.get(0)).get(0)));
                weights[2 * i - 1] = weight;
            }
            double product = Double.parseDouble(row.get(3));
            assertThat(weight * Double.parseDouble(row.get(2))).isCloseTo(product, within(1e-5));
            sum += product;
        }
        double score = Double.parseDouble(rows.get(features + 1).get(3));
        assertThat(sum).isEqualTo(score);
        Model model = ModelImpl.of(LinearEngine.of(
                recipe("words orders=1,2"),
                List.of("on-topic", "spam"),
                Link.SOFTMAX,
                new double[] {0, Double.parseDouble(rows.get(0).get(1))},
                known,
                weights));
        assertThat(ParagraphClassifier.of(model).classifyText(text).probability("spam"))
                .isCloseTo(Logistic.of(score), within(ROUNDED));
    }

    @Test
    void links() {
        for (List<String> row : example(5)) {
            double[] scores = numbers(row.get(2));
            double[] probabilities = numbers(row.get(3));
            Link.valueOf(code(row.get(0)).get(0)).apply(scores);
            assertThat(Arrays.copyOf(scores, probabilities.length))
                    .as(row.toString())
                    .containsExactly(probabilities, within(ROUNDED));
        }
    }

    @Test
    void calibrations() {
        for (List<String> row : example(6)) {
            double[] numbers = numbers(row.get(0));
            Calibration.Curve curve;
            if (row.get(0).startsWith("Platt")) {
                curve = new Calibration.Platt(numbers[0], numbers[1]);
            } else {
                List<Double> from = new ArrayList<>();
                List<Double> to = new ArrayList<>();
                for (int i = 0; i < numbers.length; i += 2) {
                    from.add(numbers[i]);
                    to.add(numbers[i + 1]);
                }
                curve = new Calibration.Isotonic(from, to);
            }
            assertThat(curve.apply(Double.parseDouble(row.get(1))))
                    .as(row.toString())
                    .isCloseTo(Double.parseDouble(row.get(2)), within(ROUNDED));
        }
    }

    private static Map<String, Long> keys(String families, String text) {
        var extractor = recipe(families).compile();
        AnalyzedPage page = new AnalyzedPage();
        page.open(text, extractor.tokenizer());
        KeyNames names = new KeyNames();
        extractor.extract(page, 0, names);
        Map<String, Long> keys = new TreeMap<>();
        names.byKey().forEach((key, name) -> keys.put(name, key));
        return keys;
    }

    private static Recipe recipe(String families) {
        return Recipe.parse("recipe 1\ntokens\n" + families + "\nweighting tf=binary idf=no norm=l2\n");
    }

    /** Returns the text between backticks. */
    private static List<String> code(String cell) {
        return Pattern.compile("`([^`]+)`")
                .matcher(cell)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static double[] numbers(String cell) {
        return NUMBER.matcher(cell)
                .results()
                .map(MatchResult::group)
                .mapToDouble(Double::parseDouble)
                .toArray();
    }

    private static String hex(long value) {
        return String.format("%016x", value);
    }
}
