package org.parasift.classify.behaviour;

import java.util.List;
import org.parasift.classify.ArticleCleaner;

/**
 * Lists the behaviours and their required pass rates. The rates state what users can expect of a small statistical model
 * that favours keeping text. Do not change a rate or a table to suit a model, and do not train on the tables.
 */
public final class Behaviours {
    private static final int ALL_LINES = Integer.MAX_VALUE;

    private Behaviours() {}

    /** Measures every behaviour with the cleaner's topic filter turned off. Does not require JUnit. */
    public static List<Result> measure(ArticleCleaner cleaner) {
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
                check.keeps("story of the README's example stays", 1, readme),
                check.invariant("name, place or weekday changes no story line", Goal.KEEP_STORY, 0.97, words),
                check.invariant("one more sentence changes no story line", Goal.KEEP_STORY, 0.97, longer),
                check.removes("prompt in a long English story goes", 0.95, englishLong),
                check.removes("prompt in a three-line English story goes", 0.95, englishShort),
                check.removes("prompt in a long non-English story goes", 0.85, otherLong),
                check.removes("prompt in a three-line non-English story goes", 0.85, otherShort),
                check.removes("image line that repeats a caption goes", 0.95, images),
                check.removes("boilerplate of the README's example goes", 1, readme),
                check.reportsErrorPages("error pages are reported", 0.85, Samples.wholeTexts("error-pages")),
                check.invariant("name, place or weekday changes no prompt", Goal.REMOVE_BOILERPLATE, 0.97, words),
                check.invariant("one more sentence changes no prompt", Goal.REMOVE_BOILERPLATE, 0.97, longer));
    }
}
