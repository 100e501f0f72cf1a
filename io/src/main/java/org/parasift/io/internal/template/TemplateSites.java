package org.parasift.io.internal.template;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.io.internal.numerals.NumberFormats;
import org.parasift.io.internal.problem.Quoting;

/** The sites that a template file names, and the warnings for articles that have other sites or none. Immutable. */
public final class TemplateSites {
    private final NavigableSet<String> sites = new TreeSet<>();

    public TemplateSites(SiteTemplates templates) {
        templates.list().stream()
                .map(Template::site)
                .filter(site -> !site.isEmpty())
                .forEach(sites::add);
    }

    /** Returns the sites that the file names. */
    public Set<String> sites() {
        return Collections.unmodifiableSet(sites);
    }

    /** Returns the warnings on some articles, without the name of the file. */
    public List<String> warnings(SiteMatches counted) {
        List<String> warnings = new ArrayList<>();
        if (counted.matching() == 0 && !counted.otherSite().isEmpty()) {
            warnings.add("none of its sites is in the input (it has " + Quoting.quote(sites.first())
                    + (sites.size() > 1 ? " and " + NumberFormats.grouped(sites.size() - 1) + " more" : "")
                    + "; one site of the input is " + Quoting.quote(counted.otherSite()) + ")");
        }
        if (counted.withoutSite() > 0) {
            warnings.add("the templates of named sites were not applied to "
                    + NumberFormats.count(counted.withoutSite(), "article")
                    + " without a site (give each article a site or URL, or clear the site column of the file)");
        }
        return warnings;
    }
}
