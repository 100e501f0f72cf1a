package org.parasift.builder.generators;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.Prose;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.segments.Scraper;
import org.parasift.classify.internal.parts.language.LanguageDetector;

/** Prints the real captions of an English story with other credits: alone, doubled, or in a gallery. */
final class Captions {
    /** Matches a description and the credit that ends its line. */
    private static final Pattern CREDITED = Pattern.compile("""
            (?<description> \\p{Lu} .{24,400}? )
            (?: (?<= [\\p{Ll}\\d]{3} \\. ) \\x20? | \\x20 (?= [(\\[|] | Photo (?: graph )? : | Credit: ) )
            (?<credit>
              (?= .* (?: Getty | AP\\x20Photo | REUTERS | (?: / | via\\x20 ) (?: AP | AFP | EPA | Reuters ) (?U:\\b)
                       | (?U:\\b) (?i: photo | photograph | image | picture | credit ) (?: : | \\x20by\\x20 ) ) )
              (?! [\\d\\p{Ll}] | .* [\\p{Ll}\\d.)]{2} [.)] \\x20 ) .{8,80} )
            """, Pattern.COMMENTS);

    /** Matches the lines that are a credit, a link or the controls of a gallery throughout. */
    private static final Pattern NO_CAPTION =
            Pattern.compile("^(Photo|Image|Credit|Cover|Featured|Source|Illustration)|http|Hide Caption|©.{60}");

    private static final int MAX_LINE = 500;
    private static final int STORIES_PER_SITE = 12;

    record Caption(String description, Optional<String> credit) {}

    /** A story without its captions, and those captions. */
    private record Illustrated(LabelledText story, List<Caption> captions) {}

    private final List<Illustrated> stories;
    private final List<String> credits;
    private final Draws draws;

    private Captions(Pools pools, Draws draws) {
        this.stories = illustrated(pools);
        this.credits = stories.stream()
                .flatMap(story -> story.captions.stream().limit(2))
                .flatMap(caption -> caption.credit.stream())
                .toList();
        this.draws = draws;
    }

    static List<GeneratedText> generate(Pools pools, int count, Draws draws) {
        Captions captions = new Captions(pools, draws);
        boolean lacksMaterial = captions.credits.isEmpty()
                || pools.hosts.in(LanguageDetector.ENGLISH).isEmpty();
        return Stream.generate(() -> captions.next(pools))
                .limit(lacksMaterial ? 0 : count)
                .toList();
    }

    private GeneratedText next(Pools pools) {
        Illustrated source = draws.pick(stories);
        Draft draft = new Draft(source.story, pools, draws);
        boolean isGallery = draws.oneIn(2);
        boolean isDoubled = draws.oneIn(3);
        boolean hasCounters = isGallery && draws.oneIn(4);
        String separator = draws.pick(List.of(" ", " ", " ", "", "", "\n", "\n"));
        List<Caption> unused = new ArrayList<>(source.captions);
        // A gallery also shows scenes that the story does not mention.
        while (isGallery && unused.size() < 3) {
            unused.add(draws.pick(draws.pick(stories).captions));
        }
        int size = Math.min(unused.size(), isGallery ? draws.between(2, 8) : draws.between(1, 3));
        int start = draws.between(0, 1);
        for (int number = size; number > 0; number--) {
            List<SyntheticParagraph> figure = figure(unused.remove(draws.between(0, unused.size() - 1)), separator);
            if (isDoubled) {
                // A rule removes the copy, so its words need not count as boilerplate.
                figure.add(new SyntheticParagraph(figure.getFirst().text(), true, Kinds.REPEAT, false));
            }
            if (hasCounters) {
                figure.add(0, SyntheticParagraph.spam(number + " of " + size));
            }
            draft.lines.addAll(isGallery || draws.oneIn(4) ? start : draft.anyPosition(), figure);
        }
        if (draws.oneIn(3)) {
            draft.lines.add(draft.anyPosition(), SyntheticParagraph.spam(credit()));
        }
        // The parts of a line have labels of their own only if a scraper has joined them.
        draft.scraper = separator.equals("\n") && !isDoubled ? Scraper.ATTACHED : Scraper.TRUE_LINES;
        draft.sometimesSurround();
        return draft.finish();
    }

    private List<SyntheticParagraph> figure(Caption caption, String separator) {
        String description = draws.oneIn(4) ? caption.description.replaceFirst("\\.$", "") : caption.description;
        String credit = caption.credit.filter(own -> draws.oneIn(2)).orElseGet(this::credit);
        return new ArrayList<>(
                separator.equals("\n")
                        ? List.of(SyntheticParagraph.own(description), SyntheticParagraph.spam(credit))
                        : List.of(new SyntheticParagraph(description + separator + credit, false, Kinds.MIXED, true)));
    }

    private String credit() {
        return draws.oneIn(4)
                ? draws.phrase(draws.pick(List.of("agencies", "outlets", "credits", "credits")))
                : draws.pick(credits);
    }

    private static List<Illustrated> illustrated(Pools pools) {
        Stream<LabelledText> unlabelled = pools.sources.stories().stream().map(pools::withProseAsStory);
        List<LabelledText> texts = Stream.of(
                        pools.sources.labelled().stream(), pools.sources.webPages().stream(), unlabelled)
                .flatMap(source -> source)
                .filter(text -> text.language().equals(LanguageDetector.ENGLISH))
                .toList();
        List<Illustrated> found = new ArrayList<>();
        Map<String, Integer> perSite = new HashMap<>();
        for (LabelledText text : texts) {
            if (perSite.getOrDefault(text.site(), 0) < STORIES_PER_SITE) {
                Illustrated parts = separate(text);
                if (!parts.captions.isEmpty() && parts.story.story().size() >= Pools.MIN_STORY_LINES) {
                    found.add(parts);
                    perSite.merge(text.site(), 1, Integer::sum);
                }
            }
        }
        return found;
    }

    private static Illustrated separate(LabelledText text) {
        List<SyntheticParagraph> others = new ArrayList<>();
        List<Caption> captions = new ArrayList<>();
        text.lines().forEach(line -> parse(line).ifPresentOrElse(captions::add, () -> others.add(line)));
        return new Illustrated(text.with(others), captions.stream().distinct().toList());
    }

    /** Recognizes a caption by its credit or its label. */
    static Optional<Caption> parse(SyntheticParagraph line) {
        String text = line.text();
        if ((line.spam() && line.sure())
                || text.length() > MAX_LINE
                || NO_CAPTION.matcher(text).find()) {
            return Optional.empty();
        }
        Matcher parts = CREDITED.matcher(text);
        if (parts.matches()) {
            return Optional.of(new Caption(parts.group("description"), Optional.of(parts.group("credit"))));
        }
        boolean isLabelled = line.kind().equals("caption") && line.sure() && Prose.words(text) >= 5;
        return isLabelled ? Optional.of(new Caption(text, Optional.empty())) : Optional.empty();
    }
}
