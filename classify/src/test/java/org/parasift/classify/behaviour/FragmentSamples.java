package org.parasift.classify.behaviour;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Expands {@code fragments.txt} into texts in which only the fragments and their lookalikes are checked. */
final class FragmentSamples {
    private static final Table TABLE = Table.read("fragments");
    private static final List<Sample> STORIES = TABLE.samples("story");
    /** Separates two parts of a line that have their own prefixes, and adds no character. */
    private static final String JOINT = "␟";

    private static final int BELOW_HEADLINE = 1;
    private static final int GALLERY_SIZE = 3;
    private static final int LATEST_HOUR = 9;

    private FragmentSamples() {}

    /** Inserts each caption into its story, with the separator before its credit. */
    static List<Sample> captions(String separator) {
        return forEachLine(
                "captions", (story, i) -> story.insert(inside(story, i), List.of(caption(story, i, separator))));
    }

    /** Prints each caption twice. Only the first copy is checked. */
    static List<Sample> doubledCaptions() {
        return forEachLine("captions", (story, i) -> {
            String caption = caption(story, i, " ");
            return story.insert(inside(story, i), List.of(caption, Sample.ANY + caption));
        });
    }

    /** Puts several captions before the story, above or below its headline. */
    static List<Sample> galleries() {
        return forEachLine("captions", (story, i) -> {
            List<String> gallery = IntStream.range(i, i + GALLERY_SIZE)
                    .mapToObj(each -> caption(story, each, " "))
                    .toList();
            return story.insert(i % 2 == 0 ? BELOW_HEADLINE : 0, gallery);
        });
    }

    static List<Sample> credits() {
        List<String> credits = TABLE.section("credits");
        List<Sample> samples = new ArrayList<>();
        for (int i = 0; i < credits.size(); i++) {
            Sample story = story(i);
            samples.add(story.insert(inside(story, i), boilerplate(credits.get(i))));
        }
        return inAlternatingLayouts(samples);
    }

    /** Heads the entries of each running report with times in each format, the latest first. */
    static List<Sample> entryTimes() {
        List<Sample> samples = new ArrayList<>();
        for (String format : Table.read("common").section("entry times")) {
            for (Sample report : TABLE.samples("report")) {
                List<String> lines = new ArrayList<>(report.first(2).unchecked().lines());
                int hour = LATEST_HOUR;
                for (String entry : report.lines().subList(2, report.size())) {
                    lines.add(format.replace("{hour}", Integer.toString(hour--)));
                    lines.addAll(context(entry));
                }
                samples.add(new Sample(report.name(), lines));
            }
        }
        return inAlternatingLayouts(samples);
    }

    /** Puts each time above the headline, below it, or at the end. */
    static List<Sample> publicationTimes() {
        List<String> times = TABLE.section("publication times");
        List<Sample> samples = new ArrayList<>();
        for (int i = 0; i < times.size(); i++) {
            Sample story = story(i);
            List<Integer> positions = List.of(BELOW_HEADLINE, 0, BELOW_HEADLINE, story.size(), BELOW_HEADLINE);
            samples.add(story.insert(positions.get(i % positions.size()), boilerplate(times.get(i))));
        }
        return inAlternatingLayouts(samples);
    }

    static List<Sample> sentencesBeforePrompts() {
        return besidePrompts("{sentence} " + JOINT + Sample.ANY + "{prompt}");
    }

    static List<Sample> sentencesAfterPrompts() {
        return besidePrompts(Sample.ANY + "{prompt} " + JOINT + "{sentence}");
    }

    /** Writes the section names of each round-up in each format. */
    static List<Sample> sectionNames() {
        List<Sample> samples = new ArrayList<>();
        for (String format : TABLE.section("section names")) {
            for (Sample roundUp : TABLE.samples("round-up")) {
                List<String> lines =
                        new ArrayList<>(roundUp.first(1).unchecked().lines());
                for (String section : roundUp.lines().subList(1, roundUp.size())) {
                    String[] nameAndItems = section.split("␊", 2);
                    String name = nameAndItems[0];
                    lines.add(format.replace("{name}", name).replace("{NAME}", name.toUpperCase(Locale.ROOT)));
                    lines.addAll(context(nameAndItems[1]));
                }
                samples.add(new Sample(roundUp.name(), lines));
            }
        }
        return inAlternatingLayouts(samples);
    }

    /** Puts each menu above the headline, below it, and at the end. */
    static List<Sample> menus() {
        List<String> menus = TABLE.section("menus");
        List<Sample> samples = new ArrayList<>();
        for (int i = 0; i < menus.size(); i++) {
            Sample story = story(i);
            for (int position : List.of(0, BELOW_HEADLINE, story.size())) {
                samples.add(story.insert(position, boilerplate(menus.get(i))));
            }
        }
        return inAlternatingLayouts(samples);
    }

    private static List<Sample> besidePrompts(String layout) {
        List<String> prompts = TABLE.section("prompts");
        List<Sample> samples = new ArrayList<>();
        for (int s = 0; s < STORIES.size(); s++) {
            Sample story = story(s);
            List<String> sentences = linesOf(story, "sentences");
            for (int i = 0; i < sentences.size(); i++) {
                Sample sample = story.insert(Math.min(2 + i, story.size()), List.of(layout))
                        .fill("sentence", sentences.get(i))
                        .fill("prompt", prompts.get(samples.size() % prompts.size()));
                samples.add(sample);
            }
        }
        return inAlternatingLayouts(samples);
    }

    /** Makes one text for each line of a kind that belongs to a story, from the story and the index of the line. */
    private static List<Sample> forEachLine(String kind, BiFunction<Sample, Integer, Sample> text) {
        List<Sample> samples = new ArrayList<>();
        for (Sample story : STORIES) {
            for (int i = 0; i < linesOf(story, kind).size(); i++) {
                samples.add(text.apply(story.unchecked(), i));
            }
        }
        return inAlternatingLayouts(samples);
    }

    private static String caption(Sample story, int index, String separator) {
        List<String> captions = linesOf(story, "captions");
        // Removing only the credit loses no story, so the credit is not checked.
        return captions.get(index % captions.size()).replace("␠", separator + JOINT + Sample.ANY);
    }

    private static List<String> linesOf(Sample story, String kind) {
        return TABLE.section(story.name().replace("story", kind));
    }

    private static Sample story(int index) {
        return STORIES.get(index % STORIES.size()).unchecked();
    }

    /** Returns one of the positions between the headline and the last paragraph. */
    private static int inside(Sample story, int index) {
        return BELOW_HEADLINE + index % (story.size() - 1);
    }

    private static List<String> boilerplate(String lines) {
        return prefixed(Sample.DROP, lines);
    }

    private static List<String> context(String lines) {
        return prefixed(Sample.ANY, lines);
    }

    private static List<String> prefixed(String prefix, String lines) {
        return Stream.of(lines.split("␊")).map(line -> prefix + line).toList();
    }

    private static List<Sample> inAlternatingLayouts(List<Sample> samples) {
        return IntStream.range(0, samples.size())
                .mapToObj(i -> i % 2 == 0 ? samples.get(i) : samples.get(i).withBlankLines())
                .map(FragmentSamples::splitAtJoints)
                .toList();
    }

    private static Sample splitAtJoints(Sample sample) {
        String text = String.join(sample.separator() + JOINT, sample.lines());
        return new Sample(sample.name(), List.of(text.split(JOINT)), "");
    }
}
