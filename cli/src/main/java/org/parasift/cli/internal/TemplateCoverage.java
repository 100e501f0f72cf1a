package org.parasift.cli.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.Figures;
import org.parasift.io.internal.template.SiteMatches;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.InputException;

/** Warns if the templates of a file cannot apply, because the articles have other sites or none. Not thread-safe. */
public final class TemplateCoverage {
    private final String file;
    private final NavigableSet<String> sites = new TreeSet<>();
    private final SiteMatches matches = new SiteMatches();

    /** Creates a check for the templates that were read from a file. */
    public TemplateCoverage(String file, SiteTemplates templates) {
        this.file = file;
        templates.list().stream()
                .map(Template::site)
                .filter(site -> !site.isEmpty())
                .forEach(sites::add);
    }

    /** Returns the sites that the file names. */
    public Set<String> sites() {
        return Collections.unmodifiableSet(sites);
    }

    /** Counts an article. Its site or URL is looked up only if the file names sites. */
    public void add(Supplier<String> site) {
        matches.add(site, sites);
    }

    /** Counts the articles of labelled data and prints the warnings. */
    public void check(Corpus corpus, Console console) {
        Example.byArticle(corpus.examples()).values().forEach(rows -> add(rows.get(0)::templateSite));
        warn(console);
    }

    /** Prints the warnings, if there are any. */
    public void warn(Console console) {
        warn(matches, console);
    }

    /** Prints the warnings on articles that were counted elsewhere. */
    public void warn(SiteMatches counted, Console console) {
        warnings(counted).forEach(warning -> console.complain(file + ": " + warning));
    }

    /** Returns the warnings on some articles, without the name of the file. */
    public List<String> warnings(SiteMatches counted) {
        List<String> warnings = new ArrayList<>();
        if (counted.matching() == 0 && !counted.otherSite().isEmpty()) {
            warnings.add("none of its sites is in the input (it has " + InputException.quote(sites.first())
                    + (sites.size() > 1 ? " and " + Figures.grouped(sites.size() - 1) + " more" : "")
                    + "; one site of the input is " + InputException.quote(counted.otherSite()) + ")");
        }
        if (counted.withoutSite() > 0) {
            warnings.add("the templates of named sites were not applied to "
                    + Figures.count(counted.withoutSite(), "article")
                    + " without a site (give each article a site or URL, or clear the site column of the file)");
        }
        return warnings;
    }
}
