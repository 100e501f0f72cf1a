package org.parasift.io.internal.template;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.internal.classifier.ArticleContext;

/** Warns if the templates of a file cannot apply, because the articles have other sites or none. Not thread-safe. */
public final class TemplateCoverage {
    private final String file;
    private final TemplateSites sites;
    private final SiteMatches matches = new SiteMatches();

    private final SiteTemplates templates;
    private final List<String> fileWarnings;

    /** Creates a check for the templates that were read from a file, with the warnings on that file itself. */
    public TemplateCoverage(String file, SiteTemplates templates, List<String> fileWarnings) {
        this.file = file;
        this.templates = templates;
        this.fileWarnings = List.copyOf(fileWarnings);
        this.sites = new TemplateSites(templates);
    }

    /** Returns the rows of the file. */
    public SiteTemplates templates() {
        return templates;
    }

    /** Returns the warnings that were reported when the file was read. */
    public List<String> fileWarnings() {
        return fileWarnings;
    }

    /** Returns the sites that the file names. */
    public Set<String> sites() {
        return sites.sites();
    }

    /** Counts an article. Its site or URL is looked up only if the file names sites. */
    public void add(Supplier<String> site) {
        matches.add(site, sites.sites());
    }

    /** Counts an article. */
    public void add(ArticleInput article) {
        add(ArticleContext.of(article).templateSite());
    }

    /** Passes on the warnings, if there are any. */
    public void warn(Consumer<String> warnings) {
        warn(matches, warnings);
    }

    /** Passes on the warnings on articles that were counted elsewhere. */
    public void warn(SiteMatches counted, Consumer<String> warnings) {
        warnings(counted).forEach(warning -> warnings.accept(file + ": " + warning));
    }

    /** Returns the warnings on some articles, without the name of the file. */
    public List<String> warnings(SiteMatches counted) {
        return sites.warnings(counted);
    }
}
