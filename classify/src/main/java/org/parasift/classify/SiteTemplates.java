package org.parasift.classify;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.parasift.classify.internal.parts.template.TemplateIndex;

/**
 * The lines that recur on some sites, such as sign-offs and subscription prompts. Learn them with {@link TemplateLearner},
 * and apply them with {@link ArticleCleaner#withTemplates} or {@link Model#withTemplates}. Immutable and thread-safe.
 *
 * <p>If several templates match a line, one for its own site takes precedence over one for every site, then a stricter
 * {@link Template.Match} over a looser one, and then keeping over dropping.
 */
public final class SiteTemplates {
    /** No templates. */
    public static final SiteTemplates NONE = of(List.of());

    private final List<Template> templates;

    private SiteTemplates(List<Template> templates) {
        this.templates = templates;
    }

    /**
     * Creates a set of templates.
     *
     * @param templates the templates
     * @return the set
     * @throws IllegalArgumentException if a template that drops or keeps cannot match any line, for example because its line
     *     has no words and is not a list separator
     */
    public static SiteTemplates of(Collection<Template> templates) {
        List<Template> copy = List.copyOf(templates);
        TemplateIndex.requireMatchable(copy);
        return new SiteTemplates(copy);
    }

    /** {@return the templates, in their original order} */
    public List<Template> list() {
        return templates;
    }

    /** {@return whether there are no templates} */
    public boolean isEmpty() {
        return templates.isEmpty();
    }

    /**
     * Combines two sets.
     *
     * @param more the templates to append
     * @return a set with the templates of both
     */
    public SiteTemplates plus(SiteTemplates more) {
        if (isEmpty() || more.isEmpty()) {
            return isEmpty() ? more : this;
        }
        List<Template> both = new ArrayList<>(templates);
        both.addAll(more.templates);
        return new SiteTemplates(List.copyOf(both));
    }

    /** {@return the number of templates} */
    @Override
    public String toString() {
        return "SiteTemplates[" + templates.size() + "]";
    }
}
