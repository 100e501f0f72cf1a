package org.parasift.io.internal.template;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.classify.Template.Action;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.parts.template.TemplateKeys;

/**
 * Gives the rows of a template file precedence over learned templates. Combining the two sets is not enough, because a template
 * for the article's own site, a stricter match and keeping all take precedence within a set.
 */
public final class TemplateOverrides {
    private final TemplateKeys keys = new TemplateKeys();

    /** The lines that the file leaves to the model. */
    private final Set<Key> undecided = new HashSet<>();

    private final Set<Key> decided = new HashSet<>();

    /** The rows for every site, by each looser key of their lines. */
    private final Map<Key, List<Template>> exceptions = new HashMap<>();

    private record Key(String site, Match match, long line) {}

    private TemplateOverrides(SiteTemplates file) {
        for (Template row : file.list()) {
            if (row.action() == Action.AUTO) {
                undecided.add(key(row.site(), row.line(), row.match()));
            } else {
                decided.add(key(row.site(), row.line(), row.match()));
            }
            if (row.site().isEmpty() && row.action() != Action.AUTO) {
                addException(row);
            }
        }
    }

    private void addException(Template row) {
        for (Match match : Match.values()) {
            if (match.compareTo(row.match()) > 0) {
                exceptions
                        .computeIfAbsent(key("", row.line(), match), absent -> new ArrayList<>())
                        .add(row);
            }
        }
    }

    /** Returns the templates to add to those of the file, so that the learned ones apply only where the file is silent. */
    public static SiteTemplates learnedUnder(SiteTemplates file, SiteTemplates learned) {
        if (file.isEmpty()) {
            return learned;
        }
        TemplateOverrides overrides = new TemplateOverrides(file);
        Set<Template> added = new LinkedHashSet<>();
        for (Template template : learned.list()) {
            if (template.action() != Action.AUTO && !overrides.replaces(template)) {
                added.add(template);
                added.addAll(overrides.exceptionsTo(template));
            }
        }
        return SiteTemplates.of(added);
    }

    /** Returns whether the file has a row for the same lines, or decides a wider group of lines that includes them. */
    private boolean replaces(Template learned) {
        for (String site : List.of(learned.site(), "")) {
            if (undecided.contains(key(site, learned.line(), learned.match()))) {
                return true;
            }
            for (Match match : Match.values()) {
                if (match.compareTo(learned.match()) >= 0 && decided.contains(key(site, learned.line(), match))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Copies the rows for every site that decide some of a learned template's lines to the template's site. */
    private List<Template> exceptionsTo(Template learned) {
        return exceptions.getOrDefault(key("", learned.line(), learned.match()), List.of()).stream()
                .filter(row -> !decided.contains(key(learned.site(), row.line(), row.match())))
                .map(row -> onSite(learned.site(), row))
                .toList();
    }

    private static Template onSite(String site, Template row) {
        return new Template(
                site,
                row.line(),
                row.match(),
                row.action(),
                row.articles(),
                row.siteArticles(),
                row.probability(),
                row.minScore());
    }

    private Key key(String site, String line, Match match) {
        keys.open(line, 0, line.length());
        return new Key(site, match, keys.key(match));
    }
}
