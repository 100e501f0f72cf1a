package org.parasift.cli.internal;

import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.classify.internal.text.SiteNames;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.Figures;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;

/** Warns if the templates of a file cannot apply, because the articles have other sites or none. Not thread-safe. */
public final class TemplateCoverage {
    private final String file;
    private final NavigableSet<String> sites = new TreeSet<>();
    private boolean matched;
    private String otherSite = "";
    private long withoutSite;

    /** Creates a check for the templates that were read from a file. */
    public TemplateCoverage(String file, SiteTemplates templates) {
        this.file = file;
        templates.list().stream()
                .map(Template::site)
                .filter(site -> !site.isEmpty())
                .forEach(sites::add);
    }

    /** Counts an article. Its site or URL is looked up only if the file names sites. */
    public void add(Supplier<String> site) {
        if (sites.isEmpty()) {
            return;
        }
        String name = SiteNames.normalize(site.get());
        if (name.isEmpty()) {
            withoutSite++;
        } else if (sites.contains(name)) {
            matched = true;
        } else if (otherSite.isEmpty()) {
            otherSite = name;
        }
    }

    /** Counts the articles of labelled data and prints the warnings. */
    public void check(Corpus corpus, Console console) {
        Example.byArticle(corpus.examples()).values().forEach(rows -> add(rows.get(0)::templateSite));
        warn(console);
    }

    /** Prints the warnings, if there are any. */
    public void warn(Console console) {
        if (!matched && !otherSite.isEmpty()) {
            console.complain(file + ": none of its sites is in the input (it has " + InputException.quote(sites.first())
                    + (sites.size() > 1 ? " and " + Figures.grouped(sites.size() - 1) + " more" : "")
                    + "; the first article with a site has " + InputException.quote(otherSite) + ")");
        }
        if (withoutSite > 0) {
            console.complain(file + ": the templates of named sites were not applied to "
                    + Figures.count(withoutSite, "article")
                    + " without a site (add a site or url field, or clear the site column of the file)");
        }
    }
}
