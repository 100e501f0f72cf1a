package org.parasift.io.internal.template;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.classify.Template.Action;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.template.TemplateKeys;
import org.parasift.classify.internal.text.ArticleSite;
import org.parasift.io.document.Document;

/**
 * Applies the {@code auto} rows of a file that name a {@linkplain ArticleSite literal site}, such as a web archive. Its
 * articles are learned under their publishers, so these rows cancel what is learned for those publishers. Thread-safe.
 */
public final class RenamedSites {
    private final List<Template> autoRows;
    private final Set<String> literalSites;
    private final Set<Renaming> renamings = ConcurrentHashMap.newKeySet();

    /** The two names of an article whose templates are not learned under its literal site. */
    public record Renaming(String literal, String publisher) {}

    private record Line(Match match, long key) {
        static Line of(Template template, TemplateKeys keys) {
            keys.open(template.line(), 0, template.line().length());
            return new Line(template.match(), keys.key(template.match()));
        }
    }

    private record SiteLine(String site, Line line) {}

    public RenamedSites(SiteTemplates file) {
        autoRows = file.list().stream()
                .filter(row -> row.action() == Action.AUTO && !row.site().isEmpty())
                .toList();
        literalSites = autoRows.stream().map(Template::site).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the sites that the {@code auto} rows name. Only articles with such a literal site matter. */
    public Set<String> literalSites() {
        return literalSites;
    }

    /** Returns an article's names if they differ and the literal one is among some sites. */
    public static Optional<Renaming> find(Document.Text text, Set<String> literalSites) {
        if (literalSites.isEmpty()) {
            return Optional.empty();
        }
        ArticleSite site = ArticleSite.of(text.templateSiteSupplier());
        Renaming names = new Renaming(site.literalName(), site.name());
        boolean renamed =
                literalSites.contains(names.literal()) && !names.literal().equals(names.publisher());
        return renamed ? Optional.of(names) : Optional.empty();
    }

    /** Notes the names of an article that templates are learned from. */
    public void add(Document.Text text) {
        find(text, literalSites).ifPresent(this::add);
    }

    /** Notes a result of {@link #find}. */
    public void add(Renaming renaming) {
        renamings.add(renaming);
    }

    /** Returns the learned templates that no row cancels. */
    public SiteTemplates remaining(SiteTemplates learned) {
        if (renamings.isEmpty()) {
            return learned;
        }
        TemplateKeys keys = new TemplateKeys();
        Set<SiteLine> undecided = autoRows.stream()
                .map(row -> new SiteLine(row.site(), Line.of(row, keys)))
                .collect(Collectors.toSet());
        Map<String, List<Renaming>> byPublisher =
                renamings.stream().collect(Collectors.groupingBy(Renaming::publisher));
        List<Template> remaining = new ArrayList<>();
        for (Template template : learned.list()) {
            Line line = Line.of(template, keys);
            if (byPublisher.getOrDefault(template.site(), List.of()).stream()
                    .noneMatch(names -> undecided.contains(new SiteLine(names.literal(), line)))) {
                remaining.add(template);
            }
        }
        return SiteTemplates.of(remaining);
    }
}
