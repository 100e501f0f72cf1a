package org.parasift.cli.common;

import org.parasift.classify.Template;
import org.parasift.classify.TemplateLearner;
import org.parasift.classify.internal.parts.template.LineCounts;
import org.parasift.io.internal.numerals.NumberFormats;

/** Describes the templates that were learned from a corpus. */
public final class LearningSummary {
    private LearningSummary() {}

    /** Prints the counts, and a warning for each reason why templates may be missing or apply too widely. */
    public static void print(TemplateLearner.Result result, Console console) {
        long all = result.templates().list().size();
        long dropped = result.templates().list().stream()
                .filter(template -> template.action() == Template.Action.DROP)
                .count();
        int sites = result.sites() + (result.withoutSite() > 0 ? 1 : 0);
        console.say("learned   " + NumberFormats.count(dropped, "line") + " to drop and "
                + NumberFormats.count(all - dropped, "other recurring line") + " in "
                + NumberFormats.count(result.articles(), "article") + " of " + NumberFormats.count(sites, "site"));
        if (result.omitted() > 0) {
            console.complain("omitted the " + NumberFormats.count(result.omitted(), "rarest recurring line")
                    + " to stay within the size limit; split the input by site to include all");
        }
        if (result.withoutSite() > 0) {
            console.complain(NumberFormats.count(result.withoutSite(), "article")
                    + " without a site or URL counted as one site, whose templates apply to every site");
        }
        if (result.largestSite() < LineCounts.MIN_ARTICLES && result.articles() > 0) {
            console.complain("no site has " + LineCounts.MIN_ARTICLES
                    + " articles, which a template needs; add more articles from the same sites");
        }
    }
}
