package org.parasift.builder.bench.languages;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import opennlp.tools.langdetect.LanguageDetectorME;
import opennlp.tools.langdetect.LanguageDetectorModel;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.builder.language.LanguageCodes;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.train.internal.markup.JsonLines;

/** Compares a language identifier with OpenNLP's on the articles of NTREX, and on their lines as single sentences. */
public final class LanguageIdBenchmark {
    /** The names in NTREX and OpenNLP that SIB-200 does not use. Most are macrolanguages. */
    private static final Map<String, String> CODES = Stream.of(
                    "ara=ar aze=az cmn=zh div=dv ekk=et fas=fa fil=tl fry=fy fuc=ff lav=lv mlg=mg mon=mn msa=ms nde=nd",
                    "nep=ne orm=om pus=ps sqi=sq swa=sw tah=ty ton=to uzb=uz ven=ve")
            .flatMap(line -> Stream.of(line.split(" ", -1)))
            .collect(Collectors.toMap(pair -> pair.substring(0, 3), pair -> pair.substring(4)));

    private static final String HEAD = "identifier | texts | correct | unknown | wrong";
    private static final String CORRECT_AXIS = "Fraction correct, higher is better";

    private final LanguageCodes codes = new LanguageCodes();
    private final Identifier parasift;
    private final Identifier openNlp;
    private final boolean quick;

    private record Identifier(String name, Set<String> languages, UnaryOperator<String> identify) {}

    private record Text(String language, String text) {}

    private record Answer(String actual, String predicted) {
        boolean isCorrect() {
            return actual.equals(predicted);
        }

        boolean isUnknown() {
            return predicted.equals(LanguageDetector.UNKNOWN);
        }

        boolean isWrong() {
            return !isCorrect() && !isUnknown();
        }
    }

    /** The answers of both identifiers for the same texts. */
    private record Answers(List<Answer> parasift, List<Answer> openNlp) {
        Answers in(Predicate<String> language) {
            Predicate<Answer> selected = answer -> language.test(answer.actual());
            return new Answers(
                    parasift.stream().filter(selected).toList(),
                    openNlp.stream().filter(selected).toList());
        }
    }

    /** Loads OpenNLP's model. A quick run reads only the first line of each article as a sentence. */
    public LanguageIdBenchmark(Collection<String> languages, UnaryOperator<String> identify, boolean quick)
            throws IOException {
        this.parasift = new Identifier("Parasift", Set.copyOf(languages), identify);
        this.quick = quick;
        try (InputStream in = LanguageDetectorME.class.getResourceAsStream("/langdetect-183.bin")) {
            LanguageDetectorME detector = new LanguageDetectorME(new LanguageDetectorModel(Objects.requireNonNull(in)));
            this.openNlp = new Identifier(
                    "OpenNLP",
                    Stream.of(detector.getSupportedLanguages()).map(this::code).collect(Collectors.toSet()),
                    text -> code(detector.predictLanguage(text).getLang()));
        }
    }

    /** Converts a name such as {@code fra-CA} or {@code cmn}. */
    private String code(String name) {
        String language = name.split("-", -1)[0];
        return CODES.getOrDefault(language, codes.of(language).orElse(language));
    }

    /** Measures both identifiers on a JSONL file with the fields {@code language} and {@code text}. */
    public ScoreReport run(Path file) throws IOException {
        SortedMap<String, String> hashes = new TreeMap<>();
        List<Text> articleTexts = new ArrayList<>();
        JsonLines.read(
                file,
                List.of("language", "text"),
                hashes,
                (json, line) -> articleTexts.add(new Text(
                        code(json.path("language").asText()), json.path("text").asText())));
        Answers articles = answer(articleTexts);
        Answers sentences =
                answer(articleTexts.stream().flatMap(this::sentences).toList());

        SortedSet<String> all =
                articleTexts.stream().map(Text::language).collect(Collectors.toCollection(TreeSet::new));
        Predicate<String> knownToParasift = parasift.languages()::contains;
        Predicate<String> knownToBoth = knownToParasift.and(openNlp.languages()::contains);
        long shared = all.stream().filter(knownToBoth).count();
        List<Table> tables = List.of(
                summary("The " + shared + " languages that both know", articles, sentences, knownToBoth)
                        .withChart(CORRECT_AXIS, "correct", "identifier"),
                summary("All " + all.size() + " languages", articles, sentences, language -> true)
                        .withChart(CORRECT_AXIS, "correct", "identifier"),
                summary("Languages that Parasift does not know", articles, sentences, knownToParasift.negate())
                        .withChart("Fraction wrong, lower is better", "wrong", "identifier"),
                byLanguage(all, articles, sentences));
        Answers comparable = sentences.in(knownToBoth);
        String input = articleTexts.size() + " articles of NTREX-128 (Federmann, Kocmi and Xin 2022)";
        return new ScoreReport("language-id", "Language identification", tables, hashes, input)
                .withFinding(
                        "In the %d languages that both know, Parasift identifies %.1f%% of single sentences and gets %.1f%%"
                                + " wrong; OpenNLP identifies %.1f%% and gets %.1f%% wrong.",
                        shared,
                        100 * fraction(comparable.parasift(), Answer::isCorrect),
                        100 * fraction(comparable.parasift(), Answer::isWrong),
                        100 * fraction(comparable.openNlp(), Answer::isCorrect),
                        100 * fraction(comparable.openNlp(), Answer::isWrong));
    }

    private Stream<Text> sentences(Text article) {
        return article.text()
                .lines()
                .filter(line -> !line.isBlank())
                .limit(quick ? 1 : Long.MAX_VALUE)
                .map(line -> new Text(article.language(), line));
    }

    private Answers answer(List<Text> texts) {
        return new Answers(answer(texts, parasift), answer(texts, openNlp));
    }

    private static List<Answer> answer(List<Text> texts, Identifier identifier) {
        return texts.stream()
                .map(text -> new Answer(text.language(), identifier.identify().apply(text.text())))
                .toList();
    }

    private Table summary(String title, Answers articles, Answers sentences, Predicate<String> language) {
        List<List<Object>> rows = List.of(
                row(parasift.name() + ", articles", articles.in(language).parasift()),
                row(openNlp.name() + ", articles", articles.in(language).openNlp()),
                row(parasift.name() + ", sentences", sentences.in(language).parasift()),
                row(openNlp.name() + ", sentences", sentences.in(language).openNlp()));
        return new Table(title, "Fractions of the texts. OpenNLP always names its most probable language.", HEAD, rows);
    }

    private static List<Object> row(String name, List<Answer> answers) {
        return List.of(
                name,
                answers.size(),
                fraction(answers, Answer::isCorrect),
                fraction(answers, Answer::isUnknown),
                fraction(answers, Answer::isWrong));
    }

    private Table byLanguage(SortedSet<String> languages, Answers articles, Answers sentences) {
        List<List<Object>> rows = new ArrayList<>();
        for (String language : languages) {
            Answers own = sentences.in(language::equals);
            Answers ownArticles = articles.in(language::equals);
            rows.add(List.of(
                    language,
                    accuracy(parasift, ownArticles.parasift()),
                    accuracy(openNlp, ownArticles.openNlp()),
                    accuracy(parasift, own.parasift()),
                    accuracy(openNlp, own.openNlp()),
                    mistakes(ownArticles.parasift())));
        }
        return new Table(
                "By language",
                "The fraction of correct answers; a dash marks a language that the identifier does not know. Regional"
                        + " variants count as one language, Dari as Persian and Cantonese as Chinese.",
                "language | Parasift, articles | OpenNLP, articles | Parasift, sentences | OpenNLP, sentences"
                        + " | Parasift's wrong answers for articles",
                rows);
    }

    private static Object accuracy(Identifier identifier, List<Answer> answers) {
        boolean known =
                answers.stream().allMatch(answer -> identifier.languages().contains(answer.actual()));
        return known ? (Object) fraction(answers, Answer::isCorrect) : "–";
    }

    private static String mistakes(List<Answer> answers) {
        Map<String, Long> counts = answers.stream()
                .filter(Answer::isWrong)
                .collect(Collectors.groupingBy(Answer::predicted, TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(count -> count.getValue() + " × " + count.getKey())
                .collect(Collectors.joining(", "));
    }

    private static double fraction(List<Answer> answers, Predicate<Answer> condition) {
        return (double) answers.stream().filter(condition).count() / Math.max(1, answers.size());
    }
}
