package org.parasift.train.news.internal.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.NetworkRows;
import org.parasift.features.internal.network.TextEncoder;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.examples.Kinds;
import org.parasift.train.news.internal.examples.Phrases;
import org.parasift.train.news.internal.examples.SyntheticParagraph;
import org.parasift.train.news.internal.network.NetworkData.Story;
import org.parasift.train.news.internal.network.Sample.Source;
import org.parasift.train.news.internal.segments.ScrapedPage;
import org.parasift.train.news.internal.segments.Scraper;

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

    /** The lines at each end of a transcript, which may be a date or a sign-off. */
    private static final int TRANSCRIPT_MARGIN = 3;

    /** The lists of {@link Phrases} that supply the lines of an error page. */
    private static final List<List<String>> ERROR_PAGES =
            List.of(List.of("error-titles"), List.of("error-lines"), List.of("error-titles", "error-lines"));

    private static final int TASKS_PER_ENCODER = 500;

    private final Settings settings;
    private final SplittableRandom random;
    private final List<Function<SampleEncoder, List<Sample>>> tasks = new ArrayList<>();
    private final Map<String, Long> textsPerSite;

    private NetworkSamples(List<LabelledText> labelled, Settings settings, long seed) {
        this.settings = settings;
        this.random = new SplittableRandom(seed);
        this.textsPerSite = labelled.stream().collect(Collectors.groupingBy(LabelledText::site, Collectors.counting()));
    }

    static List<Sample> of(NetworkData data, Supplier<NetworkRows> extractors, Settings settings) {
        List<LabelledText> labelled = labelled(data);
        NetworkSamples samples = new NetworkSamples(labelled, settings, settings.seed());
        data.drawn().forEach(text -> samples.addLabelled(text, Source.DRAWN));
        data.selected().forEach(text -> samples.addLabelled(text, Source.SELECTED));
        data.synthetic().forEach(text -> samples.addGenerated(text, 1));
        samples.addTranscripts(data.transcripts());
        samples.addUnknownLanguages(labelled);
        samples.addPrompts(labelled, data.synthetic());
        samples.addErrorPages();
        samples.addEdits(labelled, data);
        samples.addGroundTruth(data);
        return samples.encode(extractors);
    }

    /** Returns the texts that only the last epoch has: short articles, and quotations that resemble their prompts. */
    static List<Sample> ofLastEpoch(NetworkData data, Supplier<NetworkRows> extractors, Settings settings) {
        List<LabelledText> labelled = labelled(data);
        NetworkSamples samples = new NetworkSamples(labelled, settings, settings.seed() + 1);
        ShortArticles articles = new ShortArticles(labelled, data.synthetic(), data.stories(), samples.random);
        double weight = settings.number("network.last-epoch.weight");
        Stream.concat(
                        articles.make(settings.integer("network.last-epoch.english-count"), true).stream(),
                        articles.make(settings.integer("network.last-epoch.other-languages-count"), false).stream())
                .forEach(text -> samples.add(text, Scraper.TRUE_LINES, Source.DERIVED, weight));
        Prompts prompts = new Prompts(labelled, samples.random);
        if (!prompts.isEmpty()) {
            samples.addQuotations(prompts, labelled, settings.integer("network.last-epoch.quotation-count"), weight);
        }
        return samples.encode(extractors);
    }

    private static List<LabelledText> labelled(NetworkData data) {
        return Stream.concat(data.drawn().stream(), data.selected().stream()).toList();
    }

    private void addLabelled(LabelledText text, Source source) {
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

    private void addGenerated(LabelledText text, double weight) {
        boolean isDamaged = random.nextDouble() < settings.number("network.layouts.generated-probability");
        add(text, isDamaged ? any(DAMAGING) : Scraper.TRUE_LINES, Source.DERIVED, weight);
    }

    /** Joins transcripts into texts of up to thousands of lines, whose topic changes as in a communiqué. */
    private void addTranscripts(List<Story> transcripts) {
        List<SyntheticParagraph> lines = new ArrayList<>();
        for (Story transcript : transcripts) {
            transcript.lines().stream()
                    .skip(TRANSCRIPT_MARGIN)
                    .limit(transcript.lines().size() - 2L * TRANSCRIPT_MARGIN)
                    .forEach(line -> lines.add(SyntheticParagraph.own(line)));
            if (random.nextInt(lines.size() < 100 ? 2 : 15) == 0) {
                add(
                        new LabelledText(transcript.site(), transcript.language(), lines),
                        random.nextBoolean() ? Scraper.TRUE_LINES : any(DAMAGING),
                        Source.DERIVED,
                        settings.number("network.transcripts.weight"));
                lines.clear();
            }
        }
    }

    private void addUnknownLanguages(List<LabelledText> labelled) {
        for (int left = settings.integer("network.edits.unknown-language-count"); left > 0; left--) {
            addGenerated(UnknownLanguages.imitate(any(labelled), random), settings.number("network.edits.weight"));
        }
    }

    private void addPrompts(List<LabelledText> labelled, List<LabelledText> synthetic) {
        Prompts prompts = new Prompts(labelled, random);
        if (prompts.isEmpty()) {
            return;
        }
        double weight = settings.number("network.edits.weight");
        for (int left = settings.integer("network.edits.attachment-count"); left > 0; left--) {
            add(prompts.besideStory(), Scraper.ATTACHED, Source.DERIVED, weight);
        }
        for (int left = settings.integer("network.edits.mixed-line-count"); left > 0; left--) {
            add(prompts.withinLines(), Scraper.TRUE_LINES, Source.DERIVED, weight);
        }
        for (int left = settings.integer("network.edits.error-page-count"); left > 0; left--) {
            add(prompts.brief(), Scraper.TRUE_LINES, Source.DERIVED, 1);
        }
        List<LabelledText> unusual = synthetic.stream()
                .filter(text -> text.language().equals("en") && text.story().size() > 2)
                .toList();
        for (int left = settings.integer("network.edits.prompt-count"); left > 0; left--) {
            add(
                    prompts.afterStory(unusual),
                    left % 4 == 0 ? any(DAMAGING) : Scraper.TRUE_LINES,
                    Source.DERIVED,
                    weight);
        }
        addQuotations(prompts, labelled, settings.integer("network.edits.quotation-count"), weight);
    }

    private void addQuotations(Prompts prompts, List<LabelledText> labelled, int count, double weight) {
        List<LabelledText> others =
                labelled.stream().filter(text -> !text.language().equals("en")).toList();
        for (int left = count; left > 0; left--) {
            addGenerated(prompts.inQuotation(any(others.isEmpty() || left % 3 == 0 ? labelled : others)), weight);
            if (left % 2 == 0) {
                addGenerated(prompts.withStatement(), weight);
            }
        }
    }

    /** Adds the shortest error pages, which are only a title, a message or both. */
    private void addErrorPages() {
        for (int left = settings.integer("network.edits.error-page-count"); left > 0; left--) {
            List<SyntheticParagraph> lines = any(ERROR_PAGES).stream()
                    .map(list -> SyntheticParagraph.spam(Phrases.draw(list, random), Kinds.ERROR))
                    .toList();
            add(new LabelledText("", "en", lines), Scraper.TRUE_LINES, Source.DERIVED, 1);
        }
    }

    private void addEdits(List<LabelledText> labelled, NetworkData data) {
        Stream<LabelledText> unlabelled = data.stories().stream()
                .filter(story -> !story.language().equals("en"))
                .map(NetworkSamples::withProseAsStory);
        StoryEdits edits = new StoryEdits(
                Stream.concat(labelled.stream(), unlabelled).toList(),
                data.stories(),
                Stream.concat(labelled.stream(), data.synthetic().stream()).toList(),
                settings.seed());
        double weight = settings.number("network.edits.weight");
        edits.make(settings.integer("network.edits.english-count"), true).forEach(text -> addGenerated(text, weight));
        edits.make(settings.integer("network.edits.other-languages-count"), false)
                .forEach(text -> addGenerated(text, weight));
    }

    /** Labels the prose of an article as story, except at its end. Almost all of it is. */
    private static LabelledText withProseAsStory(Story story) {
        List<SyntheticParagraph> lines = new ArrayList<>();
        for (String line : story.lines()) {
            boolean isSure =
                    story.isProse(line) && lines.size() + 1 < story.lines().size();
            lines.add(new SyntheticParagraph(line, false, "", isSure));
        }
        return new LabelledText(story.site(), story.language(), lines);
    }

    private void addGroundTruth(NetworkData data) {
        double weight = settings.number("network.ground-truth.weight");
        for (LabelledText page : data.webPages()) {
            if (!page.language().equals("en")
                    || random.nextDouble() < settings.number("network.ground-truth.page-fraction")) {
                add(page, Scraper.TRUE_LINES, Source.GROUND_TRUTH, weight);
            }
        }
        for (int left = settings.integer("network.edits.paywall-count");
                left > 0 && !data.webPages().isEmpty();
                left--) {
            addGenerated(behindPaywall(any(data.webPages())), weight);
        }
        for (ScrapedPage page : data.scraped()) {
            if (!page.isEnglish() || random.nextDouble() < settings.number("network.ground-truth.scraped-fraction")) {
                Source source = page.hasMergedLines() ? Source.MERGED_GROUND_TRUTH : Source.GROUND_TRUTH;
                tasks.add(encoder -> encoder.encode(page.scrape(), page.site(), source, weight));
            }
        }
    }

    /** Cuts the story of a page after its first paragraph or two, which then weigh as much as the menus around them. */
    private LabelledText behindPaywall(LabelledText page) {
        List<SyntheticParagraph> lines = new ArrayList<>();
        int left = 1 + random.nextInt(2);
        for (SyntheticParagraph line :
                page.lines().subList(0, page.lines().size() - page.footer().size())) {
            if (left > 0) {
                lines.add(line);
                left -= line.sure() && !line.spam() && line.text().length() >= TextEncoder.PROSE ? 1 : 0;
            }
        }
        lines.addAll(page.footer());
        List<Double> weights =
                lines.stream().map(line -> line.spam() ? 0.15 : 3.0).toList();
        return new LabelledText(page.site(), page.language(), lines, weights);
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
