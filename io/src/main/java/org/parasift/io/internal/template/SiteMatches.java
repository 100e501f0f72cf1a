package org.parasift.io.internal.template;

import java.io.Serializable;
import java.util.Set;
import java.util.function.Supplier;
import org.parasift.classify.internal.text.site.ArticleSite;

/** Counts how the sites of some articles relate to those of a template file. Not thread-safe. */
public final class SiteMatches implements Serializable {
    private static final long serialVersionUID = 1;

    private long matching;
    private long withoutSite;

    /** The alphabetically first site that the file lacks, so that it does not depend on the order of the articles. */
    private String otherSite = "";

    /** Counts an article. Its site or URL is looked up only if the file names sites. */
    public void add(Supplier<String> site, Set<String> fileSites) {
        if (fileSites.isEmpty()) {
            return;
        }
        String name = ArticleSite.of(site).nameAmong(fileSites);
        if (name.isEmpty()) {
            withoutSite++;
        } else if (fileSites.contains(name)) {
            matching++;
        } else {
            addOtherSite(name);
        }
    }

    /** Adds the counts of other articles. */
    public void addAll(SiteMatches other) {
        matching += other.matching;
        withoutSite += other.withoutSite;
        addOtherSite(other.otherSite);
    }

    private void addOtherSite(String name) {
        if (otherSite.isEmpty() || (!name.isEmpty() && name.compareTo(otherSite) < 0)) {
            otherSite = name;
        }
    }

    /** Returns the counts on one line. */
    public String format() {
        return matching + " " + withoutSite + " " + otherSite.replace('\n', ' ');
    }

    /** Reads what {@link #format} wrote. */
    public static SiteMatches parse(String line) {
        String[] parts = line.split(" ", 3);
        SiteMatches matches = new SiteMatches();
        matches.matching = Long.parseLong(parts[0]);
        matches.withoutSite = Long.parseLong(parts[1]);
        matches.otherSite = parts[2];
        return matches;
    }

    public long matching() {
        return matching;
    }

    public long withoutSite() {
        return withoutSite;
    }

    public String otherSite() {
        return otherSite;
    }
}
