package org.parasift.classify.behaviour;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Expands the tables into labelled texts. */
final class Samples {
    private static final List<String> SLOTS = List.of("name", "place", "weekday");
    private static final Table STORIES = Table.read("stories");
    private static final Table PROMPTS = Table.read("prompts");
    private static final Table VARIATIONS = Table.read("variations");

    /** Pairs two texts that should get the same decisions on the lines of the original. */
    record Variation(Sample original, Sample changed) {}

    private Samples() {}

    static List<Sample> englishPrompts(int maxStoryLines) {
        return STORIES.samples().stream()
                .flatMap(story -> atEveryPosition(withDefaults(story).first(maxStoryLines), "en").stream())
                .toList();
    }

    static List<Sample> otherLanguagePrompts(int maxStoryLines) {
        return Table.read("languages").samples().stream()
                .flatMap(story -> atEveryPosition(story.first(maxStoryLines), story.name()).stream())
                .toList();
    }

    static List<Sample> liveBlogs() {
        Table table = Table.read("live-blogs");
        List<Sample> entries = new ArrayList<>(table.samples("entry"));
        List<Sample> blogs = new ArrayList<>();
        for (Sample layout : table.samples("layout")) {
            for (int i = 0; i < entries.size(); i++) {
                blogs.add(liveBlog(layout, entries));
                Collections.rotate(entries, -1);
            }
        }
        return inBothLayouts(blogs);
    }

    static List<Sample> interviews() {
        Table table = Table.read("interviews");
        List<Sample> exchanges = new ArrayList<>(table.samples("exchange"));
        List<Sample> interviews = new ArrayList<>();
        for (Sample opening : table.samples("opening")) {
            for (int i = 0; i < exchanges.size(); i++) {
                List<String> lines = exchanges.stream()
                        .limit(4)
                        .flatMap(exchange -> exchange.lines().stream())
                        .toList();
                interviews.add(opening.insert(opening.size(), lines)
                        .withNote("from " + exchanges.get(0).name()));
                Collections.rotate(exchanges, -1);
            }
        }
        return inBothLayouts(interviews);
    }

    static List<Sample> lists() {
        Sample story = withDefaults(STORIES.sample("fishing")).unchecked();
        List<Sample> samples = new ArrayList<>();
        for (Sample list : Table.read("lists").samples()) {
            for (String bullet : List.of("", "- ", "• ", "N. ")) {
                List<String> lines = new ArrayList<>(list.lines());
                for (int i = 1; i < lines.size(); i++) {
                    lines.set(i, bullet.replace("N", Integer.toString(i)) + lines.get(i));
                }
                samples.add(story.insert(4, lines));
                samples.add(story.insert(story.size(), lines));
            }
        }
        return inBothLayouts(samples);
    }

    static List<Sample> captions() {
        return inBothLayouts(captioned(List.of("{caption}")));
    }

    static List<Sample> captionsBelowImages() {
        return inBothLayouts(captioned(
                List.of(Sample.DROP + "![{caption}](https://millbrook.example/media/4821.jpg)", "{caption}")));
    }

    static List<Sample> wholeTexts(String table) {
        return inBothLayouts(Table.read(table).samples());
    }

    static List<Sample> shortItems(String section) {
        return Table.read("short-items").section(section).stream()
                .map(line -> new Sample(section, List.of(line)))
                .toList();
    }

    /** Reads a section in the format that {@code passages.txt} describes. */
    static List<Sample> examples(String tableName, String section) {
        Table table = Table.read(tableName);
        List<String> lines = table.section(section);
        List<Sample> samples = new ArrayList<>();
        for (String example : lines.subList(1, lines.size())) {
            String text = lines.get(0).replace("{example}", example);
            for (Sample slot : table.samples("{")) {
                text = text.replace(slot.name(), String.join("␊", slot.lines()));
            }
            samples.add(Sample.parse(example, text));
        }
        return samples;
    }

    static List<Sample> passages(String section) {
        return examples("passages", section);
    }

    static List<Sample> readmeExamples() {
        Table table = Table.read("readme");
        List<Sample> samples = new ArrayList<>();
        for (String first : table.section("first")) {
            for (String second : table.section("second")) {
                for (String weekday : VARIATIONS.section("weekday")) {
                    samples.add(table.sample("example")
                            .fill("first", first)
                            .fill("second", second)
                            .fill("weekday", weekday)
                            .withNote(String.join(" ", first, second, weekday)));
                }
            }
        }
        return samples;
    }

    static List<Variation> otherWords() {
        List<Variation> variations = new ArrayList<>();
        for (Sample sample : withOnePromptEach()) {
            for (String slot : SLOTS) {
                List<String> values = VARIATIONS.section(slot);
                for (String value : values.subList(1, values.size())) {
                    variations.add(new Variation(
                            withDefaults(sample),
                            withDefaults(sample.fill(slot, value)).withNote(value)));
                }
            }
        }
        return variations;
    }

    static List<Variation> oneMoreSentence() {
        // A prompt at the end is the hard case, because the new sentence moves it into the story.
        List<Sample> samples = new ArrayList<>(withOnePromptEach());
        for (Sample story : STORIES.samples()) {
            for (String prompt : PROMPTS.section("en")) {
                samples.add(story.insert(story.size(), List.of(Sample.DROP + prompt)));
            }
        }
        List<Variation> variations = new ArrayList<>();
        for (Sample sample : samples) {
            Sample original = withDefaults(sample);
            for (String sentence : VARIATIONS.section("sentence")) {
                variations.add(new Variation(
                        original,
                        original.insert(original.size(), List.of(sentence)).withNote(sentence)));
            }
        }
        return variations;
    }

    private static List<Sample> atEveryPosition(Sample story, String language) {
        List<String> prompts = PROMPTS.section(language);
        List<Sample> samples = new ArrayList<>();
        for (int i = 0; i < prompts.size(); i++) {
            for (int position = 0; position <= story.size(); position++) {
                Sample sample = story.insert(position, List.of(Sample.DROP + prompts.get(i)));
                samples.add((i + position) % 2 == 0 ? sample : sample.withBlankLines());
            }
        }
        return samples;
    }

    private static Sample withDefaults(Sample sample) {
        Sample filled = sample;
        for (String slot : SLOTS) {
            filled = filled.fill(slot, VARIATIONS.section(slot).get(0));
        }
        return filled;
    }

    private static Sample liveBlog(Sample layout, List<Sample> entries) {
        List<String> lines = new ArrayList<>();
        int hour = 20;
        for (Sample entry : entries) {
            Sample filled = layout.fill("hour", Integer.toString(hour--))
                    .fill("heading", entry.lines().get(0));
            for (String line : filled.lines()) {
                lines.addAll(line.equals("{body}") ? entry.lines().subList(1, entry.size()) : List.of(line));
            }
        }
        return new Sample(layout.name() + ", from " + entries.get(0).name(), lines);
    }

    private static List<Sample> inBothLayouts(List<Sample> samples) {
        return samples.stream()
                .flatMap(sample -> sample.size() == 1 ? Stream.of(sample) : Stream.of(sample, sample.withBlankLines()))
                .toList();
    }

    private static List<Sample> captioned(List<String> layout) {
        List<Sample> samples = new ArrayList<>();
        for (Sample captions : Table.read("captions").samples()) {
            Sample story = withDefaults(STORIES.sample(captions.name())).unchecked();
            for (String caption : captions.lines()) {
                for (int position = 1; position < story.size(); position += 2) {
                    samples.add(story.insert(position, layout).fill("caption", caption));
                }
            }
        }
        return samples;
    }

    /** Uses each English prompt once, and varies the story, its length and the position. The slots stay open. */
    private static List<Sample> withOnePromptEach() {
        List<Sample> stories = STORIES.samples().stream()
                .flatMap(story -> Stream.of(story, story.first(3)))
                .toList();
        List<String> prompts = PROMPTS.section("en");
        List<Sample> samples = new ArrayList<>();
        for (int i = 0; i < prompts.size(); i++) {
            Sample story = stories.get(i % stories.size());
            samples.add(story.insert(i % story.size(), List.of(Sample.DROP + prompts.get(i))));
        }
        return samples;
    }
}
