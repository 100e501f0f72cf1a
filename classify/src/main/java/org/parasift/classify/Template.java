package org.parasift.classify;

import java.util.Objects;
import org.parasift.classify.internal.text.site.SiteNames;

/**
 * A line that recurs on a site, and what to do with it. It is one row of a template file.
 *
 * @param site the site's name or any URL on it; empty for every site
 * @param line an example of the line
 * @param match which other lines count as the same
 * @param action what happens to matching lines
 * @param articles the number of the site's articles that contain the line; 0 if it was not counted
 * @param siteArticles the number of the site's articles; 0 if they were not counted
 * @param probability the estimated probability that the line is boilerplate
 * @param minScore the spam probability that the model must give a matching line before it is dropped; 0 to always drop it
 * @see SiteTemplates
 */
public record Template(
        String site,
        String line,
        Match match,
        Action action,
        int articles,
        int siteArticles,
        double probability,
        double minScore) {
    /** The ways in which a line can match a template, from the strictest to the loosest. */
    public enum Match {
        /** The same words, ignoring letter case, punctuation and the values of numbers; or the same lone list separator. */
        WORDS,
        /** The same words apart from names, dates and addresses, as in "Reporting by Ann Lee". */
        NAMES,
        /** The same short label before a colon, bar or dash, as in "Read also: ...". */
        PREFIX
    }

    /** What happens to the lines that match a template. */
    public enum Action {
        /** They are removed. */
        DROP,
        /** They are kept, unless their whole article is removed. */
        KEEP,
        /** The template has no effect. */
        AUTO
    }

    /**
     * Creates a template. The site is stored in lower case, and a URL as its host without {@code www.}. A template
     * for a web archive or redirector applies to the articles with such a URL, as those of their publisher do.
     *
     * @param site the site's name or any URL on it
     * @param line an example of the line
     * @param match which other lines count as the same
     * @param action what happens to matching lines
     * @param articles the number of articles with the line
     * @param siteArticles the number of the site's articles
     * @param probability the probability that the line is boilerplate
     * @param minScore the lowest spam probability at which a matching line is dropped
     * @throws IllegalArgumentException if a number is out of range
     */
    public Template {
        site = SiteNames.literal(site);
        Objects.requireNonNull(line, "line");
        Objects.requireNonNull(match, "match");
        Objects.requireNonNull(action, "action");
        if (articles < 0 || articles > siteArticles) {
            throw new IllegalArgumentException(
                    "in " + articles + " of " + siteArticles + " articles (expected 0 to " + siteArticles + ")");
        }
        requireProbability("probability", probability);
        requireProbability("minimum score", minScore);
    }

    /**
     * Creates a template by hand, for lines with the same {@linkplain Match#WORDS words}.
     *
     * @param site the site's name or any URL on it; empty for every site
     * @param line an example of the line
     * @param action what happens to matching lines
     * @return a template without counts
     */
    public static Template of(String site, String line, Action action) {
        return new Template(site, line, Match.WORDS, action, 0, 0, action == Action.DROP ? 1 : 0, 0);
    }

    /**
     * Overrules the learned decision.
     *
     * @param other the new action
     * @return a copy that applies the action to every matching line
     */
    public Template with(Action other) {
        return new Template(site, line, match, other, articles, siteArticles, probability, 0);
    }

    /** {@return the fraction of the site's articles that contain the line; 0 if they were not counted} */
    public double fraction() {
        return siteArticles == 0 ? 0 : (double) articles / siteArticles;
    }

    /**
     * Returns the reason that is reported for a matching line.
     *
     * @return a phrase such as {@code in 58 of 60 articles of this site}, or {@code in 58 of 60 articles} if the template is
     *     for every site
     */
    public String reason() {
        if (articles == 0) {
            return "matches a site template";
        }
        return (match == Match.WORDS ? "in " : "similar lines in ") + articles + " of " + siteArticles
                + (site.isEmpty() ? " articles" : " articles of this site");
    }

    private static void requireProbability(String name, double value) {
        if (!(value >= 0 && value <= 1)) {
            throw new IllegalArgumentException(name + " " + value + " (expected 0 to 1)");
        }
    }
}
