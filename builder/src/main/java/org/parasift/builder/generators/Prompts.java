package org.parasift.builder.generators;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.Phrases;
import org.parasift.builder.examples.Prose;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.segments.Scraper;
import org.parasift.classify.internal.parts.language.LanguageDetector;

/** Puts English prompts and credits next to story text or into it, so that their wording alone does not remove that text. */
final class Prompts {
    /** The lists of {@link Phrases} that sites attach to a paragraph. */
    private static final List<String> ATTACHMENTS = List.of("credits", "more-credits", "glued", "glued", "more-tails");

    private static final List<List<String>> QUOTATION_MARKS =
            List.of(List.of("“", "”"), List.of("\"", "\""), List.of("«", "»"));

    /** A generated line counts this much more than the copied lines around it. */
    private static final double GENERATED_WEIGHT = 3;

    private static final int MAX_PROMPT = 120;
    private static final int MAX_LINES = 12;
    private static final int MIN_WORDS = 4;

    private final ByLanguage<LabelledText> hosts;
    private final List<LabelledText> english;
    private final List<String> prompts;
    private final List<String> appeals;
    private final List<String> headlines;
    private final SplittableRandom random;

    private Prompts(Pools pools, SplittableRandom random) {
        this.hosts = pools.hosts;
        this.english = hosts.in(LanguageDetector.ENGLISH).stream()
                .filter(text -> sentences(text).findAny().isPresent())
                .toList();
        this.prompts = Stream.concat(
                        english.stream().flatMap(text -> text.lines().stream()),
                        pools.written.in(LanguageDetector.ENGLISH).stream().map(Pools.Line::paragraph))
                .filter(line -> line.spam() && line.sure() && line.kind().equals(Kinds.PROMO))
                .map(SyntheticParagraph::text)
                .filter(line -> line.length() <= MAX_PROMPT)
                .distinct()
                .toList();
        this.appeals =
                prompts.stream().filter(line -> Prose.isProse(line, MIN_WORDS)).toList();
        this.headlines = pools.sources.english().headlines();
        this.random = random;
    }

    /** Returns a generator that calls one of the methods below. */
    static Generator generator(Function<Prompts, LabelledText> method, Scraper scraper) {
        return (pools, count, draws) -> {
            Prompts prompts = new Prompts(pools, draws.random());
            return Stream.generate(() -> new GeneratedText(method.apply(prompts)).with(scraper))
                    .limit(prompts.english.isEmpty() ? 0 : count)
                    .toList();
        };
    }

    /** Returns an English story with short boilerplate between its paragraphs, some of which are only one sentence. */
    LabelledText besideStory() {
        LabelledText host = pick(english);
        List<SyntheticParagraph> lines = beginning(host, MAX_LINES);
        for (int at = lines.size(); at > 0; at -= 2 + random.nextInt(6)) {
            at = Math.min(at, lines.size());
            boolean isReal = !prompts.isEmpty() && random.nextInt(3) == 0;
            lines.add(
                    at, SyntheticParagraph.spam(isReal ? pick(prompts) : Phrases.draw(pick(ATTACHMENTS), random), ""));
            if (random.nextBoolean()) {
                String sentence = shortSentence(host);
                lines.removeIf(line -> line.text().equals(sentence));
                String text = random.nextInt(5) == 0 ? sentence.replaceFirst("\\.$", "") : sentence;
                lines.add(Math.min(lines.size(), at + random.nextInt(2)), SyntheticParagraph.own(text));
            }
        }
        if (random.nextInt(3) == 0) {
            SyntheticParagraph caption = SyntheticParagraph.own(Phrases.draw("captions", random));
            SyntheticParagraph credit = SyntheticParagraph.spam(Phrases.draw("credits", random));
            lines.addAll(random.nextInt(1, lines.size()), List.of(caption, credit));
        }
        return emphasizing(host.with(lines), SyntheticParagraph::spam);
    }

    /** Returns an English story in which some lines are a sentence and a prompt. The label guide keeps such a line. */
    LabelledText withinLines() {
        LabelledText host = pick(english);
        List<SyntheticParagraph> lines = beginning(host, MAX_LINES);
        for (int at = lines.size(); at > 0; at -= 3 + random.nextInt(8)) {
            String sentence = shortSentence(host);
            String shortened = random.nextInt(3) == 0 ? sentence.replaceFirst("\\.$", "") : sentence;
            String notice = random.nextInt(4) == 0 ? teaser() : prompt();
            String mixed = random.nextBoolean() ? notice + " " + sentence : shortened + " " + notice;
            SyntheticParagraph line = random.nextInt(3) == 0
                    ? SyntheticParagraph.spam(prompt() + " " + prompt(), Kinds.PROMO)
                    : new SyntheticParagraph(mixed, false, Kinds.MIXED, true);
            lines.removeIf(own -> own.text().contains(sentence));
            at = Math.min(at, lines.size());
            lines.add(at, line);
        }
        if (random.nextBoolean()) {
            lines.add(SyntheticParagraph.spam(prompt(), Kinds.PROMO));
        }
        return emphasizing(host.with(lines), line -> line.spam() || line.kind().equals(Kinds.MIXED));
    }

    private String teaser() {
        return headlines.isEmpty() ? prompt() : Phrases.draw("pointers", random) + " " + pick(headlines);
    }

    private String prompt() {
        return prompts.isEmpty() || random.nextBoolean() ? Phrases.draw("prompts", random) : pick(prompts);
    }

    /** Returns a story in any language that quotes an English post of up to three lines, which may include an appeal. */
    LabelledText inQuotation() {
        LabelledText host = hosts.draw(new Draws(random));
        List<SyntheticParagraph> lines = beginning(host, MAX_LINES);
        List<String> post = new ArrayList<>(List.of(shortSentence(pick(english))));
        if (random.nextInt(3) > 0) {
            post.add(appeals.isEmpty() || random.nextInt(4) == 0 ? Phrases.draw("glued", random) : pick(appeals));
        }
        if (random.nextInt(3) == 0) {
            post.add(shortSentence(pick(english)));
        }
        int at = random.nextBoolean() ? lines.size() : random.nextInt(lines.size() + 1);
        // In an English story, only the marks would tell a quoted appeal from one of the site.
        boolean isMarked = at == 0 || host.language().equals("en") || random.nextInt(3) == 0;
        if (isMarked) {
            List<String> marks = pick(QUOTATION_MARKS);
            post.set(0, marks.get(0) + post.get(0));
            post.set(post.size() - 1, post.getLast() + marks.get(1));
            if (random.nextInt(3) == 0) {
                String line = Phrases.draw("people", random) + " said: " + String.join(" ", post);
                post.clear();
                post.add(line);
            }
        } else {
            String introduction = lines.get(at - 1).text().replaceFirst("\\p{P}+$", "") + ":";
            lines.set(at - 1, SyntheticParagraph.own(introduction));
        }
        lines.addAll(at, post.stream().map(SyntheticParagraph::own).toList());
        // A prompt of the site may follow once the marks are closed.
        SyntheticParagraph after = SyntheticParagraph.spam(prompt(), Kinds.PROMO);
        if (isMarked && random.nextInt(4) > 0) {
            lines.add(at + post.size(), after);
        } else if (random.nextBoolean()) {
            host.footer().stream().limit(MAX_LINES).forEach(lines::add);
        }
        return emphasizing(host.with(lines), line -> line.equals(after) || post.contains(line.text()));
    }

    private static LabelledText emphasizing(LabelledText text, Predicate<SyntheticParagraph> isGenerated) {
        List<Double> weights = text.lines().stream()
                .map(line -> isGenerated.test(line) ? GENERATED_WEIGHT : 1)
                .toList();
        return new LabelledText(text.site(), text.language(), text.lines(), weights);
    }

    private List<SyntheticParagraph> beginning(LabelledText host, int longest) {
        return new ArrayList<>(
                host.story().stream().limit(random.nextInt(3, longest + 1)).toList());
    }

    /** Returns the shortest of a few random sentences. */
    private String shortSentence(LabelledText text) {
        List<String> sentences = sentences(text).toList();
        return random.ints(1 + random.nextInt(8), 0, sentences.size())
                .mapToObj(sentences::get)
                .min(Comparator.comparingInt(String::length))
                .orElseThrow();
    }

    private static Stream<String> sentences(LabelledText text) {
        return text.story().stream()
                .filter(line -> !line.kind().equals(Kinds.MIXED))
                .flatMap(line -> Prose.sentences(line.text()).stream())
                .filter(sentence -> Prose.isProse(sentence, MIN_WORDS) && !sentence.matches(".*[\"“”].*"));
    }

    private <T> T pick(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }
}
