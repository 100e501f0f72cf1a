package org.parasift.builder.unrelated;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.parasift.builder.data.WrittenLine;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.Phrases;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.examples.WrittenTexts;
import org.parasift.builder.generators.LabelledText;
import org.parasift.builder.generators.Sources;
import org.parasift.builder.generators.Story;
import org.parasift.builder.unrelated.Text.Kind;
import org.parasift.builder.unrelated.Text.Line;
import org.parasift.builder.unrelated.Text.Source;
import org.parasift.builder.unrelated.Text.Subject;
import org.parasift.classify.internal.parts.language.LanguageDetector;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.corpus.Example;
import org.parasift.train.internal.settings.Settings;

/** Collects the English texts that train the word pairs. A labelled article shares its fold with the rest of its site. */
final class WordingTexts {
    private static final int MAX_HEADLINE = 140;

    private final List<Text> texts = new ArrayList<>();

    void add(Text text) {
        texts.add(text);
    }

    /** Adds the network's labelled articles, transcripts and model-written lines. */
    void addSources(Sources sources, Predicate<Article> isGeopolitics) {
        Stream.concat(sources.labelled().stream(), sources.harvested().stream())
                .filter(text -> text.language().equals(LanguageDetector.ENGLISH))
                .forEach(text -> addLabelled(text, isGeopolitics));
        for (WrittenLine line : sources.written()) {
            Optional<Kind> kind = line.kind() == WrittenLine.Kind.TEASER
                    ? Optional.of(Kind.BOILERPLATE) // all of these have a pointer
                    : kind(line.paragraph());
            kind.ifPresent(own -> addWritten(line.language(), own, line.text()));
        }
        for (Story transcript : sources.transcripts()) {
            List<Line> lines = transcript.lines().stream()
                    .map(line -> new Line(Kind.STORY, line))
                    .toList();
            add(new Text(transcript.language(), Subject.POLITICS, Source.UNLABELLED, transcript.id(), lines));
        }
        List<Example> rows = sources.english().pages();
        addWritten(Kind.NOTICE, WrittenTexts.in(rows, WrittenTexts.APPEALS, WrittenTexts.PROMPTS));
        addWritten(
                Kind.BOILERPLATE,
                WrittenTexts.in(rows, WrittenTexts.ABOUT, WrittenTexts.BIOGRAPHIES, WrittenTexts.ERRORS));
        addWritten(
                Kind.STORY,
                WrittenTexts.in(
                        rows,
                        WrittenTexts.LOOKALIKES,
                        WrittenTexts.VOICES,
                        WrittenTexts.ENDINGS,
                        WrittenTexts.COLUMNS));
    }

    private void addLabelled(LabelledText text, Predicate<Article> isGeopolitics) {
        List<Line> lines = new ArrayList<>();
        text.lines().forEach(line -> kind(line).ifPresent(kind -> lines.add(new Line(kind, line.text()))));
        List<String> story = text.story().stream().map(SyntheticParagraph::text).toList();
        Subject subject =
                !story.isEmpty() && isGeopolitics.test(Article.of("", story)) ? Subject.GEOPOLITICS : Subject.ANY;
        add(new Text(text.language(), subject, Source.LABELLED, text.site(), lines));
    }

    private static Optional<Kind> kind(SyntheticParagraph line) {
        if (!line.sure() || line.kind().equals(Kinds.MIXED)) {
            return Optional.empty();
        }
        if (!line.spam()) {
            return Optional.of(Kind.STORY);
        }
        return switch (line.kind()) {
            case Kinds.PROMO -> Optional.of(Kind.NOTICE);
            case Kinds.BYLINE, Kinds.FURNITURE -> Optional.of(Kind.BOILERPLATE);
            default -> Optional.of(Kind.MISPLACED);
        };
    }

    /** Skips the paragraphs that have placeholders. */
    private void addWritten(Kind kind, List<String> paragraphs) {
        paragraphs.stream()
                .filter(text -> !text.contains("{"))
                .forEach(text -> addWritten(LanguageDetector.ENGLISH, kind, text));
    }

    private void addWritten(String language, Kind kind, String text) {
        add(new Text(language, Subject.ANY, Source.WRITTEN, text, List.of(new Line(kind, text))));
    }

    /** Returns these texts, others, and teasers for the others. Only the first copy of a line stays, so a label outranks a guess of the network. */
    List<Text> with(List<Text> others, Settings settings) {
        Set<String> seen = new HashSet<>();
        return Stream.of(texts, others, teasers(others, settings))
                .flatMap(List::stream)
                .filter(Text::isEnglish)
                .map(text -> text.with(text.lines().stream()
                        .filter(line -> !ParagraphSplitter.trim(line.text()).isEmpty() && seen.add(line.text()))
                        .toList()))
                .filter(text -> !text.lines().isEmpty())
                .toList();
    }

    /** Puts a pointer before some real headlines, so that only the pointer tells a teaser from a headline. */
    private static List<Text> teasers(List<Text> articles, Settings settings) {
        SplittableRandom random = new SplittableRandom(settings.seed());
        List<Text> teasers = new ArrayList<>();
        for (Text article : articles) {
            String first = article.lines().getFirst().text();
            if (article.isEnglish()
                    && article.subject() == Subject.GEOPOLITICS
                    && first.length() <= MAX_HEADLINE
                    && !first.endsWith(".")
                    && random.nextDouble() < settings.number("unrelated.wording.teaser-fraction")) {
                Line teaser = new Line(Kind.BOILERPLATE, Phrases.draw("pointers", random) + " " + first);
                teasers.add(
                        new Text(article.language(), Subject.ANY, Source.WRITTEN, article.group(), List.of(teaser)));
            }
        }
        return teasers;
    }
}
