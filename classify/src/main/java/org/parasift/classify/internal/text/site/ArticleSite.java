package org.parasift.classify.internal.text.site;

import java.util.Set;
import java.util.function.Supplier;

/**
 * The two names under which an article finds its templates. They are learned under the publisher's name. A template may
 * also name the <em>literal</em> site, such as the host of a web archive, as those of version 0.4.0 do.
 *
 * <p>If a record names its site only next to a nested text, the literal site is {@link #EVERY_SITE}. A template for every
 * site then ranks equally with one for the publisher.
 *
 * @param publisher supplies the site's name or the article's URL, or an empty string
 * @param literal supplies the same, but without looking into metadata or an embedded address
 */
public record ArticleSite(Supplier<String> publisher, Supplier<String> literal) implements Supplier<String> {
    /** The literal name of an article for which the templates for every site rank with those of its publisher. */
    public static final String EVERY_SITE = "*";

    /** The ASCII unit separator, which no name contains. */
    private static final char SEPARATOR = 0x1F;

    /** Returns the argument if it has both names, and otherwise derives both from the text that it supplies. */
    public static ArticleSite of(Supplier<String> site) {
        return site instanceof ArticleSite both
                ? both
                : new ArticleSite(() -> firstName(site.get()), () -> lastName(site.get()));
    }

    /** Reads a name, a URL or the result of {@link #format}. */
    public static ArticleSite parse(String site) {
        return of(() -> site);
    }

    /** Returns the publisher, followed by a separator and the literal name if there is one and it differs. */
    public String format() {
        String literalName = literalName();
        String site = get();
        return literalName.isEmpty() || literalName.equals(SiteNames.normalize(site))
                ? site
                : site + SEPARATOR + literalName;
    }

    private static String firstName(String site) {
        int end = site.indexOf(SEPARATOR);
        return end < 0 ? site : site.substring(0, end);
    }

    private static String lastName(String site) {
        return site.substring(site.lastIndexOf(SEPARATOR) + 1);
    }

    @Override
    public String get() {
        return publisher.get();
    }

    /** Returns the publisher's normalized name, or an empty string. */
    public String name() {
        return SiteNames.normalize(publisher.get());
    }

    /** Returns the normalized literal name, or an empty string. */
    public String literalName() {
        return SiteNames.literal(literal.get());
    }

    /** Returns the literal name if only that is one of some sites, and otherwise the publisher's. */
    public String nameAmong(Set<String> sites) {
        String name = name();
        if (sites.contains(name)) {
            return name;
        }
        String literalName = literalName();
        return sites.contains(literalName) ? literalName : name;
    }

    /** Takes each missing name from the URL that a page declares, unless that URL is relative. */
    public ArticleSite orPage(String url) {
        if (!SiteNames.isAbsolute(url)) {
            return this;
        }
        return new ArticleSite(
                () -> name().isEmpty() ? url : publisher.get(),
                () -> literalName().isEmpty() ? url : literal.get());
    }
}
