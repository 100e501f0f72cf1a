package org.parasift.builder.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.generators.GeneratedText;
import org.parasift.builder.generators.Generators;
import org.parasift.builder.generators.LabelledText;
import org.parasift.builder.network.Sample.Source;
import org.parasift.builder.segments.ScrapedPage;
import org.parasift.builder.segments.Scraper;
import org.parasift.train.internal.settings.Settings;

/** Chooses the layouts and weights of all training texts, and encodes them. The result does not depend on the threads. */
final class NetworkSamples {
    private static final List<Scraper> FLATTENING =
            List.of(Scraper.ONE_SPACE, Scraper.ONE_SPACE, Scraper.NO_SPACE, Scraper.MIXED_SPACES);

    private static final List<Scraper> DAMAGING = List.of(
            Scraper.ONE_SPACE,
            Scraper.NO_SPACE,
            Scraper.MIXED_SPACES,
            Scraper.ATTACHED,
            Scraper.ATTACHED,
            Scraper.WRAPPED,
            Scraper.BROKEN_AT_LINKS);

    /** Beyond this number of labelled texts, a site counts less than in proportion. */
    private static final double FULL_WEIGHT_TEXTS = 10;

    /** Real pages without any story are rare, and often have only a few lines. */
    private static final double WITHOUT_STORY_WEIGHT = 5;

    private static final int TASKS_PER_ENCODER = 200;

    private final Settings settings;
    private final SplittableRandom random;
    private final List<Function<SampleEncoder, List<Sample>>> tasks = new ArrayList<>();

    private NetworkSamples(Settings settings, long seed) {
        this.settings = settings;
        this.random = new SplittableRandom(seed);
    }

    static List<Sample> of(NetworkData data, Supplier<NetworkRows> extractors, Settings settings) {
        List<Sample> samples = new ArrayList<>(real(data, settings).encode(extractors));
        Generators generators = new Generators(data.sources(), settings);
        for (String name : Generators.names()) {
            samples.addAll(generated(generators, name, settings).encode(extractors));
        }
        return samples;
    }

    private static NetworkSamples real(NetworkData data, Settings settings) {
        Map<String, Long> textsPerSite = data.sources().labelled().stream()
                .collect(Collectors.groupingBy(LabelledText::site, Collectors.counting()));
        NetworkSamples samples = new NetworkSamples(settings, settings.seed());
        data.drawn().forEach(text -> samples.addLabelled(text, Source.DRAWN, textsPerSite));
        data.selected().forEach(text -> samples.addLabelled(text, Source.SELECTED, textsPerSite));
        samples.addGroundTruth(data);
        return samples;
    }

    private static NetworkSamples generated(Generators generators, String name, Settings settings) {
        NetworkSamples samples = new NetworkSamples(settings, settings.seed() + name.hashCode());
        for (GeneratedText text : generators.generate(name, samples.random.split())) {
            samples.addGenerated(text, generators.weight(name), name);
        }
        return samples;
    }

    private void addLabelled(LabelledText text, Source source, Map<String, Long> textsPerSite) {
        double weight =
                Math.min(1, StrictMath.pow(FULL_WEIGHT_TEXTS / textsPerSite.getOrDefault(text.site(), 1L), 0.4));
        weight *= text.language().equals("en") ? 1 : settings.number("network.other-languages.weight");
        boolean hasStory = text.lines().stream()
                .anyMatch(line -> !line.spam() || line.kind().equals(Kinds.BLURB));
        add(text, Scraper.TRUE_LINES, source, hasStory ? weight : WITHOUT_STORY_WEIGHT * weight);
        double layoutWeight = weight * settings.number("network.layouts.weight");
        if (source == Source.DRAWN) {
            add(text, any(FLATTENING), Source.DRAWN_FLATTENED, layoutWeight);
        }
        if (random.nextDouble() < weight * settings.number("network.layouts.probability")) {
            add(text, any(DAMAGING), Source.DERIVED, layoutWeight);
        }
    }

    private void addGenerated(GeneratedText generated, double weight, String generator) {
        boolean isDamaged = generated.scraper() == Scraper.TRUE_LINES
                && random.nextDouble() < settings.number("network.layouts.generated-probability");
        add(
                generated.text(),
                isDamaged ? any(DAMAGING) : generated.scraper(),
                source(generator, generated.hidesCohesion() && !isDamaged),
                weight);
    }

    private static Source source(String generator, boolean hidesCohesion) {
        if (Generators.isCorrection(generator)) {
            return Source.CORRECTION;
        }
        if (Generators.isOverruled(generator)) {
            return Source.OVERRULED;
        }
        return hidesCohesion ? Source.NOTICES : Source.DERIVED;
    }

    private void addGroundTruth(NetworkData data) {
        double weight = settings.number("network.ground-truth.weight");
        for (LabelledText page : data.webPages()) {
            if (!page.language().equals("en")
                    || random.nextDouble() < settings.number("network.ground-truth.page-fraction")) {
                add(page, Scraper.TRUE_LINES, Source.GROUND_TRUTH, weight);
            }
        }
        for (ScrapedPage page : data.scraped()) {
            if (!page.isEnglish() || random.nextDouble() < settings.number("network.ground-truth.scraped-fraction")) {
                Source source = page.hasMergedLines() ? Source.MERGED_GROUND_TRUTH : Source.GROUND_TRUTH;
                tasks.add(encoder -> encoder.encode(page.scrape(), page.site(), source, weight));
            }
        }
    }

    private void add(LabelledText text, Scraper scraper, Source source, double weight) {
        long seed = random.nextLong();
        tasks.add(encoder -> encoder.encode(text, scraper, source, weight, new SplittableRandom(seed)));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private List<Sample> encode(Supplier<NetworkRows> extractors) {
        return IntStream.rangeClosed(0, tasks.size() / TASKS_PER_ENCODER)
                .parallel()
                .mapToObj(part -> {
                    SampleEncoder encoder =
                            new SampleEncoder(extractors.get(), settings.number("network.prose-weight"));
                    return tasks.stream()
                            .skip((long) part * TASKS_PER_ENCODER)
                            .limit(TASKS_PER_ENCODER)
                            .flatMap(task -> task.apply(encoder).stream())
                            .toList();
                })
                .flatMap(List::stream)
                .toList();
    }
}
