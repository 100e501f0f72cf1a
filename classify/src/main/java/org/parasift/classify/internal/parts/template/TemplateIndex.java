package org.parasift.classify.internal.parts.template;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Template;
import org.parasift.classify.Template.Action;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.features.internal.learned.LineMemory;

/** Finds the template that decides a line. Immutable and thread-safe. */
public final class TemplateIndex {
    private static final long EVERY_SITE = LineMemory.siteKey("");
    private static final long EVERY_SITE_BY_NAME = LineMemory.siteKey(ArticleSite.EVERY_SITE);
    private static final Match[] STRICTEST_FIRST = Match.values();

    private final Map<Long, Template> templates = new HashMap<>();
    private final Set<Long> sites = new HashSet<>();

    /** Indexes the templates that drop or keep, and throws {@link IllegalArgumentException} if one can match nothing. */
    public TemplateIndex(List<Template> all) {
        if (all.isEmpty()) {
            return; // the keys need a tokenizer of their own, whose tables would delay every start
        }
        TemplateKeys keys = new TemplateKeys();
        for (Template template : all) {
            if (template.action() != Action.AUTO) {
                long site = LineMemory.siteKey(template.site());
                sites.add(site);
                templates.merge(TemplateKeys.mix(key(template, keys), site), template, TemplateIndex::preferred);
            }
        }
    }

    /** Throws {@link IllegalArgumentException} if a template that drops or keeps can match nothing. */
    public static void requireMatchable(List<Template> all) {
        if (!all.isEmpty()) {
            TemplateKeys keys = new TemplateKeys();
            all.stream().filter(template -> template.action() != Action.AUTO).forEach(template -> key(template, keys));
        }
    }

    /** Returns the key of a template's line, and throws {@link IllegalArgumentException} if it can match nothing. */
    public static long key(Template template, TemplateKeys keys) {
        keys.open(template.line(), 0, template.line().length());
        long key = keys.key(template.match());
        if (key == TemplateKeys.NONE) {
            throw new IllegalArgumentException(
                    "the line '" + template.line() + "' " + whyUnmatchable(template.match()));
        }
        return key;
    }

    /** Says what is wrong with a line that has no key for a kind of match. */
    public static String whyUnmatchable(Match match) {
        return switch (match) {
            case WORDS -> "has no words";
            case NAMES -> "is too long, or does not contain both a name and another word";
            case PREFIX -> "is too long, or does not start with a few words and a colon, followed by more words";
        };
    }

    private static Template preferred(Template first, Template second) {
        if (first.action() != second.action()) {
            return first.action() == Action.KEEP ? first : second;
        }
        return second.minScore() < first.minScore() ? second : first;
    }

    /** Returns whether no template drops or keeps anything. */
    public boolean isEmpty() {
        return templates.isEmpty();
    }

    /** Returns whether any template applies to an article with these sites. */
    public boolean covers(long site, long literalSite) {
        return sites.contains(site) || sites.contains(literalSite) || sites.contains(EVERY_SITE);
    }

    /**
     * Returns the first template that keeps or drops a line, or null. The two sites have equal rank, so keeping wins.
     *
     * @param forms have the line open: its source, and its visible and decoded text if these differ
     * @param mayDrop tests whether a matching template may drop the line
     */
    public @Nullable Template find(long site, long literalSite, List<TemplateKeys> forms, Predicate<Template> mayDrop) {
        Template own = site == EVERY_SITE ? null : findOn(site, forms, mayDrop);
        if (literalSite == EVERY_SITE_BY_NAME) {
            Template general = findOn(EVERY_SITE, forms, mayDrop);
            return general == null ? own : preferred(general, own == null ? general : own);
        }
        Template literal =
                literalSite == site || literalSite == EVERY_SITE ? null : findOn(literalSite, forms, mayDrop);
        if (literal != null) {
            return own == null ? literal : preferred(own, literal);
        }
        return own != null ? own : findOn(EVERY_SITE, forms, mayDrop);
    }

    private @Nullable Template findOn(long site, List<TemplateKeys> forms, Predicate<Template> mayDrop) {
        if (!sites.contains(site)) {
            return null;
        }
        for (Match match : STRICTEST_FIRST) {
            Template found = null;
            for (TemplateKeys form : forms) {
                long key = form.key(match);
                Template template = key == TemplateKeys.NONE ? null : templates.get(TemplateKeys.mix(key, site));
                if (template != null && (template.action() == Action.KEEP || mayDrop.test(template))) {
                    found = found == null ? template : preferred(found, template);
                }
            }
            if (found != null) {
                return found;
            }
        }
        return null;
    }
}
