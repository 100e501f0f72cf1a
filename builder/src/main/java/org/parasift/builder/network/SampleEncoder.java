package org.parasift.builder.network;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.generators.LabelledText;
import org.parasift.builder.segments.LabelledLines;
import org.parasift.builder.segments.LabelledLines.Label;
import org.parasift.builder.segments.Scrape;
import org.parasift.builder.segments.Scraper;
import org.parasift.classify.internal.parts.network.UnitRow;
import org.parasift.classify.internal.score.Output;
import org.parasift.features.internal.network.Input;

/** Lays a text out as a scraper might, divides it as a classifier does, and labels the units. Owned by one thread. */
final class SampleEncoder {
    /** In a unit that has both, a character of story outweighs this many of boilerplate. */
    private static final double STORY_COST = 8;

    /** In a longer text, the boilerplate counts as the square root of its size. */
    private static final double FULL_WEIGHT_UNITS = 60;

    /** A unit's weight grows with its length up to this many characters. */
    private static final double FULL_WEIGHT_CHARS = 300;

    /** The kinds of story lines that may have boilerplate attached. */
    private static final Set<String> MIXED_KINDS = Set.of(Kinds.MIXED, "damage");

    private final NetworkRows rows;
    private final double proseWeight;

    /** Creates an encoder that gives a long unit of story {@code proseWeight} times the weight of a short unit. */
    SampleEncoder(NetworkRows rows, double proseWeight) {
        this.rows = rows;
        this.proseWeight = proseWeight;
    }

    List<Sample> encode(
            LabelledText text, Scraper scraper, Sample.Source source, double weight, SplittableRandom random) {
        List<SyntheticParagraph> lines = text.lines();
        List<String> texts = lines.stream().map(SyntheticParagraph::text).toList();
        List<Label> labels = lines.stream().map(SampleEncoder::label).toList();
        Scrape scrape = scraper.scrape(new LabelledLines("", text.site(), texts, labels), random);
        int[] starts = IntStream.range(0, scrape.length())
                .filter(scrape::startsParagraph)
                .toArray();
        return encode(
                scrape,
                text.site(),
                source,
                row -> {
                    int line = lineAt(starts, (row.start() + row.end()) / 2);
                    return isPartOfMixed(row, lines.get(line))
                            ? 0
                            : weight * text.weights().get(line);
                },
                offset -> kind(lines.get(lineAt(starts, offset))));
    }

    List<Sample> encode(Scrape scrape, String site, Sample.Source source, double weight) {
        return encode(scrape, site, source, row -> weight, offset -> null);
    }

    private List<Sample> encode(
            Scrape scrape,
            String site,
            Sample.Source source,
            ToDoubleFunction<UnitRow> weights,
            IntFunction<@Nullable Output> kinds) {
        List<Sample> samples = new ArrayList<>();
        for (List<UnitRow> window : rows.extract(scrape.article())) {
            double spamScale = Math.min(1, Math.sqrt(FULL_WEIGHT_UNITS / window.size()));
            List<Sample.Unit> units = new ArrayList<>();
            for (UnitRow row : window) {
                int length = row.end() - row.start();
                int middle = row.start() + length / 2;
                int story = scrape.storyChars(row.start(), row.end());
                int spam = scrape.spamChars(row.start(), row.end());
                double target = spam / Math.max(1, spam + STORY_COST * story);
                double weight = row.isScored() && 2 * (story + spam) > length ? weights.applyAsDouble(row) : 0;
                double prose = Math.min(1, length / FULL_WEIGHT_CHARS);
                weight *= story == 0 ? spamScale : Math.sqrt(spamScale) * (1 + (proseWeight - 1) * prose);
                Output kind = story == 0 ? kinds.apply(middle) : null;
                units.add(new Sample.Unit(
                        row.inputs(), (float) target, (float) weight, kind, row.isScored() ? story : 0));
            }
            if (source == Sample.Source.NOTICES) {
                units.stream().filter(unit -> unit.kind() != null).forEach(notice -> hideCohesion(notice, units));
            }
            samples.add(new Sample(site, source, units));
        }
        return samples;
    }

    /** Gives a notice the inputs for cohesion and meaning of the story unit that is nearest in length. */
    private static void hideCohesion(Sample.Unit notice, List<Sample.Unit> units) {
        float[] own = notice.inputs().numbers();
        int length = Input.SHAPE_LENGTH.ordinal();
        int first = Input.COHESION_ANYWHERE.ordinal();
        units.stream()
                .filter(unit -> unit.story() > 0)
                .map(unit -> unit.inputs().numbers())
                .min(Comparator.comparingDouble(story -> Math.abs(story[length] - own[length])))
                .ifPresent(story -> System.arraycopy(story, first, own, first, Input.COUNT - first));
    }

    private static boolean isPartOfMixed(UnitRow row, SyntheticParagraph line) {
        return MIXED_KINDS.contains(line.kind())
                && 10 * (row.end() - row.start()) < 9 * line.text().length();
    }

    private static int lineAt(int[] starts, int offset) {
        int found = Arrays.binarySearch(starts, offset);
        return found >= 0 ? found : Math.max(0, -found - 2);
    }

    private static Label label(SyntheticParagraph line) {
        if (!line.sure()) {
            return Label.UNKNOWN;
        }
        return line.spam() ? Label.SPAM : Label.STORY;
    }

    private static @Nullable Output kind(SyntheticParagraph line) {
        return switch (line.kind()) {
            case Kinds.TEASER -> Output.TEASER;
            case Kinds.BLURB, Kinds.COMMENT -> Output.BLURB;
            case Kinds.REPEAT -> Output.REPEAT;
            case Kinds.ERROR -> Output.ERROR_PAGE;
            case Kinds.BYLINE -> Output.BYLINE;
            case Kinds.PROMO -> Output.PROMO;
            case Kinds.FURNITURE -> Output.FURNITURE;
            default -> null;
        };
    }
}
