package org.parasift.classify.behaviour;

import static org.parasift.classify.behaviour.Samples.examples;
import static org.parasift.classify.behaviour.Samples.passages;

import java.util.List;
import java.util.stream.Stream;
import org.parasift.classify.ArticleCleaner;

/**
 * Lists the behaviours and their required pass rates. The rates state what users can expect of a small statistical model
 * that favours keeping text. Do not change a rate or a table to suit a model, and do not train on the tables.
 */
public final class Behaviours {
    private static final int ALL_LINES = Integer.MAX_VALUE;

    private Behaviours() {}

    /** Measures every behaviour. Does not require JUnit. */
    public static List<Result> measure(ArticleCleaner cleaner) {
        return Stream.of(
                        onAnyTopic(cleaner),
                        onPassages(cleaner),
                        onFragments(cleaner),
                        UnrelatedBehaviours.measure(cleaner))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Result> onAnyTopic(ArticleCleaner cleaner) {
        Checks check = new Checks(cleaner.anyTopic());
        List<Sample> englishLong = Samples.englishPrompts(ALL_LINES);
        List<Sample> englishShort = Samples.englishPrompts(3);
        List<Sample> otherLong = Samples.otherLanguagePrompts(ALL_LINES);
        List<Sample> otherShort = Samples.otherLanguagePrompts(3);
        List<Sample> images = Samples.captionsBelowImages();
        List<Sample> readme = Samples.readmeExamples();
        List<Samples.Variation> words = Samples.otherWords();
        List<Samples.Variation> longer = Samples.oneMoreSentence();
        return List.of(
                check.keeps("long English story around a prompt stays", 0.99, englishLong),
                check.keeps("three-line English story around a prompt stays", 0.99, englishShort),
                check.keeps("long non-English story around a prompt stays", 0.99, otherLong),
                check.keeps("three-line non-English story around a prompt stays", 0.98, otherShort),
                check.keeps("live blogs stay", 0.98, Samples.liveBlogs()),
                check.keeps("round-ups stay", 0.97, Samples.wholeTexts("round-ups")),
                check.keeps("introduced lists stay", 0.97, Samples.lists()),
                check.keeps("interviews stay", 0.97, Samples.interviews()),
                check.keeps("captions stay", 0.97, Samples.captions()),
                check.keeps("captions below their images stay", 0.97, images),
                check.keeps("posts stay", 0.97, Samples.wholeTexts("posts")),
                check.keeps("lone headlines stay", 1, Samples.shortItems("headlines")),
                check.keeps("wire flashes stay", 1, Samples.shortItems("flashes")),
                check.keeps("headlines about websites and errors stay", 1, Samples.shortItems("websites and errors")),
                check.keeps("story of the manual's example stays", 1, readme),
                check.invariant("name, place or weekday changes no story line", Goal.KEEP_STORY, 0.97, words),
                check.invariant("one more sentence changes no story line", Goal.KEEP_STORY, 0.97, longer),
                check.removes("prompt in a long English story goes", 0.95, englishLong),
                check.removes("prompt in a three-line English story goes", 0.95, englishShort),
                check.removes("prompt in a long non-English story goes", 0.85, otherLong),
                check.removes("prompt in a three-line non-English story goes", 0.85, otherShort),
                check.removes("image line that repeats a caption goes", 0.95, images),
                check.removes("boilerplate of the manual's example goes", 1, readme),
                check.reportsErrorPages("error pages are reported", 0.85, Samples.wholeTexts("error-pages")),
                check.invariant("name, place or weekday changes no prompt", Goal.REMOVE_BOILERPLATE, 0.97, words),
                check.invariant("one more sentence changes no prompt", Goal.REMOVE_BOILERPLATE, 0.97, longer));
    }

    /** Each rate is what the built-in model of 0.7.0 earns, less one text, so that no single text rejects a model. */
    private static List<Result> onPassages(ArticleCleaner cleaner) {
        Checks check = new Checks(cleaner);
        Checks anyTopic = new Checks(cleaner.anyTopic());
        Checks wholeLines = new Checks(cleaner.wholeLines());
        List<Sample> endings = Stream.of("mixed lines", "short endings", "lookalikes")
                .flatMap(section -> passages(section).stream())
                .map(Sample::forWholeLines)
                .toList();
        List<Sample> flattenedSpeech =
                passages("speech").stream().map(Sample::onOneLine).toList();
        return List.of(
                check.cleans("story in a line with a prompt stays", Goal.KEEP_STORY, 0.95, passages("mixed lines")),
                check.cleans("short last lines stay", Goal.KEEP_STORY, 0.95, passages("short endings")),
                check.cleans("story that resembles boilerplate stays", Goal.KEEP_STORY, 0.9, passages("lookalikes")),
                wholeLines.cleans("last lines stay in whole-line mode", Goal.KEEP_STORY, 0.98, endings),
                check.cleans("datelines and openings stay", Goal.KEEP_STORY, 0.9, passages("below the headline")),
                anyTopic.cleans("columns in the first person stay", Goal.KEEP_STORY, 0.87, passages("columns")),
                check.cleans("attributed statements stay", Goal.KEEP_STORY, 0.91, passages("attributions")),
                check.cleans("quoted prompts stay", Goal.KEEP_STORY, 0.94, passages("speech")),
                check.cleans("quoted prompts stay in a text on one line", Goal.KEEP_STORY, 0.94, flattenedSpeech),
                check.cleans(
                        "sentences with inner punctuation stay", Goal.KEEP_STORY, 0.8, passages("inner punctuation")),
                check.cleans("briefs stay", Goal.KEEP_STORY, 0.95, passages("briefs")),
                check.cleans("notices in prose go", Goal.REMOVE_BOILERPLATE, 0.58, passages("notices in prose")),
                check.cleans("comments go", Goal.REMOVE_BOILERPLATE, 0.6, passages("comments")),
                // The first name borders on the story, so by default it may be kept for review.
                new Checks(cleaner.dropThreshold(0.5))
                        .removes("first commenter's name is spam", 0.83, passages("first commenters")),
                check.cleans("database fields go", Goal.REMOVE_BOILERPLATE, 0.62, passages("database fields")),
                anyTopic.cleans("German footers go", Goal.REMOVE_BOILERPLATE, 0.8, passages("German footers")),
                check.cleans("lone prompts go", Goal.REMOVE_BOILERPLATE, 0.9, examples("common", "prompts")),
                anyTopic.reportsErrorPages("short error pages are reported", 0.62, passages("error pages")),
                anyTopic.reportsErrorPages("lone HTTP errors are reported", 0.87, examples("common", "error pages")));
    }

    /** Each rate is the best that a built-in model has earned, less one text. */
    private static List<Result> onFragments(ArticleCleaner cleaner) {
        Checks check = new Checks(cleaner.anyTopic());
        return List.of(
                check.cleans("captions with credits stay", Goal.KEEP_STORY, 0.96, FragmentSamples.captions(" ")),
                check.cleans(
                        "captions with attached credits stay", Goal.KEEP_STORY, 0.96, FragmentSamples.captions("")),
                check.cleans(
                        "first copy of a doubled caption stays",
                        Goal.KEEP_STORY,
                        0.96,
                        FragmentSamples.doubledCaptions()),
                check.cleans("galleries before the story stay", Goal.KEEP_STORY, 0.96, FragmentSamples.galleries()),
                check.cleans("times above entries stay", Goal.KEEP_STORY, 0.93, FragmentSamples.entryTimes()),
                check.cleans(
                        "short sentence before a prompt stays",
                        Goal.KEEP_STORY,
                        0.83,
                        FragmentSamples.sentencesBeforePrompts()),
                check.cleans(
                        "short sentence after a prompt stays",
                        Goal.KEEP_STORY,
                        0.73,
                        FragmentSamples.sentencesAfterPrompts()),
                check.cleans("section names of round-ups stay", Goal.KEEP_STORY, 0.96, FragmentSamples.sectionNames()),
                check.cleans("lone credits go", Goal.REMOVE_BOILERPLATE, 0.96, FragmentSamples.credits()),
                check.cleans("publication times go", Goal.REMOVE_BOILERPLATE, 0.93, FragmentSamples.publicationTimes()),
                check.cleans("menus of section names go", Goal.REMOVE_BOILERPLATE, 0.5, FragmentSamples.menus()));
    }
}
