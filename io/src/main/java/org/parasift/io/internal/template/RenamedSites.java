package org.parasift.io.internal.template;

import java.util.ArrayList;
import java.util.HashSet;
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
import org.parasift.classify.internal.parts.template.TemplateKeys;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.io.internal.document.InputDocument;

/**
 * Applies the rows of a file that name a {@linkplain ArticleSite literal site}, such as a web archive, and leave some
 * occurrences of a line to the model: {@code auto} rows, and {@code drop} rows with a minimum score. The site's articles
 * are learned under their publishers, so these rows cancel what is learned for those publishers. Thread-safe.
 */
public final class RenamedSites {
    private final List<Template> rows;
    private final Set<String> literalSites;
    private final Set<Renaming> renamings = ConcurrentHashMap.newKeySet();

    /** The two names of an article whose templates are not learned under its literal site. */
    public record Renaming(String literal, String publisher) {}

    private record Key(String site, Action action, Match match, long line) {}

    public RenamedSites(SiteTemplates file) {
        rows = file.list().stream()
                .filter(row -> !row.site().isEmpty())
                .filter(row -> row.action() == Action.AUTO || (row.action() == Action.DROP && row.minScore() > 0))
                .toList();
        literalSites = rows.stream().map(Template::site).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the sites that the rows name. Only articles with such a literal site matter. */
    public Set<String> literalSites() {
        return literalSites;
    }

    /** Returns an article's names if they differ and the literal one is among some sites. */
    public static Optional<Renaming> find(InputDocument.Text text, Set<String> literalSites) {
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
    public void add(InputDocument.Text text) {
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
        Set<Key> rowKeys = new HashSet<>();
        for (Template row : rows) {
            keys.open(row.line(), 0, row.line().length());
            rowKeys.add(new Key(row.site(), row.action(), row.match(), keys.key(row.match())));
        }
        Map<String, List<Renaming>> byPublisher =
                renamings.stream().collect(Collectors.groupingBy(Renaming::publisher));
        return SiteTemplates.of(learned.list().stream()
                .filter(template -> byPublisher.getOrDefault(template.site(), List.of()).stream()
                        .flatMap(names -> cancelling(template, names.literal(), keys).stream())
                        .noneMatch(rowKeys::contains))
                .toList());
    }

    /** Returns the keys of the rows that would cancel a template. As in {@link TemplateOverrides}, a drop row may be wider. */
    private static List<Key> cancelling(Template learned, String site, TemplateKeys keys) {
        keys.open(learned.line(), 0, learned.line().length());
        List<Key> found = new ArrayList<>();
        found.add(new Key(site, Action.AUTO, learned.match(), keys.key(learned.match())));
        for (Match match : Match.values()) {
            if (match.compareTo(learned.match()) >= 0) {
                found.add(new Key(site, Action.DROP, match, keys.key(match)));
            }
        }
        return found;
    }
}
