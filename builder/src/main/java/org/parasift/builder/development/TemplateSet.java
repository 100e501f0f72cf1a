package org.parasift.builder.development;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.parasift.builder.development.ChangedDecisions.Unit;
import org.parasift.builder.development.Metric.Kind;
import org.parasift.builder.measures.LabelledSite;
import org.parasift.builder.measures.LabelledSite.Label;
import org.parasift.builder.measures.RemovalCounts;
import org.parasift.builder.measures.SiteRemovals;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.train.internal.wording.ReadLog;

/**
 * Labelled lines and more articles of their sites, from which each model learns its own templates. A second result
 * shows the simple rule that the templates should match.
 *
 * @param file the JSONL file with all articles, including the labelled ones
 */
record TemplateSet(ParagraphSet source, String file) implements DevelopmentSet {
    @Override
    public List<String> files() {
        return List.of(file, source.file());
    }

    @Override
    public List<SetResult> compare(Path folder, ModelPair models, long seed, List<ReadLog> notices) throws IOException {
        Optional<UnseenRows> unseen = source.unseen(folder, models);
        if (unseen.isEmpty()
                || !models.namesOf(model ->
                                !ModelLabels.of(model.classifier().model()).supportsTemplates())
                        .isEmpty()) {
            return List.of();
        }
        TrainingOverlap overlap = unseen.get().overlap();
        int articles = unseen.get().articles().size();
        List<LabelledSite> sites = read(folder, Set.copyOf(overlap.excluded()));
        SiteRemovals a = new SiteRemovals(sites, models.a().classifier());
        SiteRemovals b = new SiteRemovals(sites, models.b().classifier());
        Predicate<Label> removedByA = a.templateRule();
        Predicate<Label> removedByB = b.templateRule();
        List<Metric> templates = metrics(a.ofRule(removedByA), b.ofRule(removedByB), Kind.OTHER, Kind.STORY, seed);
        List<Metric> rule = metrics(a.withCountingRule(), b.withCountingRule(), Kind.BASELINE, Kind.BASELINE, seed);
        return List.of(
                new SetResult(source.title() + ", templates", file, articles, sites.size(), overlap, templates)
                        .with(changedDecisions(sites, removedByA, removedByB)),
                new SetResult(source.title() + ", simple rule", file, articles, sites.size(), overlap, rule));
    }

    /** Excluded articles lose their labels, but still supply recurring lines. */
    private List<LabelledSite> read(Path folder, Set<String> excluded) throws IOException {
        List<Path> labels = List.of(folder.resolve(source.file()));
        return LabelledSite.read(folder, List.of(file), labels, Integer.MAX_VALUE, new HashMap<>()).stream()
                .map(site -> new LabelledSite(
                        site.name(),
                        site.articles(),
                        site.labels().stream()
                                .filter(label -> !excluded.contains(
                                        label.article().article().id()))
                                .toList()))
                .filter(site -> !site.labels().isEmpty())
                .toList();
    }

    private static List<Metric> metrics(
            List<RemovalCounts> a, List<RemovalCounts> b, Kind spam, Kind story, long seed) {
        List<Observation<RemovalCounts>> sites = IntStream.range(0, a.size())
                .mapToObj(site -> new Observation<>(site, a.get(site), b.get(site)))
                .toList();
        return List.of(
                pooled(sites, RemovalCounts::f1).compare("spam F1", spam, seed),
                Metrics.mean("spam F1 per site", spam, LineMetrics.f1OfSitesWithSpam(sites), seed),
                pooled(sites, RemovalCounts::storyLinesKept).compare("on-topic recall", story, seed));
    }

    private static ChangedDecisions changedDecisions(
            List<LabelledSite> sites, Predicate<Label> removedByA, Predicate<Label> removedByB) {
        List<Observation<Double>> story = new ArrayList<>();
        List<Observation<Double>> spam = new ArrayList<>();
        for (int site = 0; site < sites.size(); site++) {
            for (Label label : sites.get(site).labels()) {
                List<Observation<Double>> hits = label.spam() ? spam : story;
                hits.add(new Observation<>(site, hit(label, removedByA), hit(label, removedByB)));
            }
        }
        return ChangedDecisions.of(Unit.LINE, story, spam);
    }

    private static double hit(Label label, Predicate<Label> removed) {
        return removed.test(label) == label.spam() ? 1 : 0;
    }

    private static PairedStatistic<RemovalCounts> pooled(
            List<Observation<RemovalCounts>> sites, ToDoubleFunction<RemovalCounts> value) {
        return new PairedStatistic<>(
                sites, (counts, weights) -> value.applyAsDouble(RemovalCounts.sum(counts, weights)));
    }
}
