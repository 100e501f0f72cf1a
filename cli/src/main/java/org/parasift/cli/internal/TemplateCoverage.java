package org.parasift.cli.internal;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.cli.output.Console;
import org.parasift.io.internal.template.SiteMatches;
import org.parasift.io.internal.template.TemplateSites;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;

/** Warns if the templates of a file cannot apply, because the articles have other sites or none. Not thread-safe. */
public final class TemplateCoverage {
    private final String file;
    private final TemplateSites sites;
    private final SiteMatches matches = new SiteMatches();

    /** Creates a check for the templates that were read from a file. */
    public TemplateCoverage(String file, SiteTemplates templates) {
        this.file = file;
        this.sites = new TemplateSites(templates);
    }

    /** Returns the sites that the file names. */
    public Set<String> sites() {
        return sites.sites();
    }

    /** Counts an article. Its site or URL is looked up only if the file names sites. */
    public void add(Supplier<String> site) {
        matches.add(site, sites.sites());
    }

    /** Counts the articles of labelled data and prints the warnings. */
    public void check(Corpus corpus, Console console) {
        Example.byArticle(corpus.examples())
                .values()
                .forEach(rows -> add(ArticleContext.of(rows.get(0).input()).templateSite()));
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
        return sites.warnings(counted);
    }
}
