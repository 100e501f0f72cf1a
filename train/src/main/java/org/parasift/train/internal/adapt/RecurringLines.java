package org.parasift.train.internal.adapt;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.SiteTemplates;
import org.parasift.classify.Template;
import org.parasift.classify.TemplateLearner;
import org.parasift.classify.internal.classifier.ArticleClassifier;
import org.parasift.classify.internal.parts.template.TemplateIndex;
import org.parasift.classify.internal.parts.template.TemplateKeys;
import org.parasift.text.Article;
import org.parasift.train.corpus.Example;

/** The lines that recur in unlabelled articles, as templates. Immutable. */
final class RecurringLines {
    private final ArticleClassifier classifier;
    private final List<Template> templates;

    /**
     * Learns templates that apply to any article. If the articles come from several sites, each also gets its own.
     *
     * @param sites the site of each article, or an empty string
     */
    RecurringLines(Model model, List<Article> articles, List<String> sites) {
        this.classifier = ArticleClassifier.of(model);
        boolean severalSites = sites.stream().distinct().count() > 1;
        TemplateLearner.Source source = sink -> {
            for (int i = 0; i < articles.size(); i++) {
                sink.add("", articles.get(i));
                if (severalSites && !sites.get(i).isBlank()) {
                    sink.add(sites.get(i), articles.get(i));
                }
            }
        };
        try {
            this.templates = TemplateLearner.of(ParagraphClassifier.of(model)).learn(source).templates().list().stream()
                    .filter(template -> template.action() == Template.Action.DROP)
                    .flatMap(template -> masked(template).stream())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The example line of a template is from one article, so a model must not store its names and numbers. The result is empty in the
     * rare case that the masked line would match other lines.
     */
    private static Optional<Template> masked(Template learned) {
        TemplateKeys keys = new TemplateKeys();
        long key = TemplateIndex.key(learned, keys);
        String line = keys.masked(learned.match());
        keys.open(line);
        return keys.key(learned.match()) != key
                ? Optional.empty()
                : Optional.of(new Template(
                        learned.site(),
                        line,
                        learned.match(),
                        learned.action(),
                        learned.articles(),
                        learned.siteArticles(),
                        learned.probability(),
                        learned.minScore()));
    }

    /** Adds the templates to a model, except those that match a line which is labelled as story text. */
    Model addTo(Model model, List<Example> labelled) {
        TemplateKeys keys = new TemplateKeys();
        Set<Long> story = new HashSet<>();
        for (Example row : labelled) {
            if (!row.label().equals(model.policy().dropLabel())) {
                story.addAll(keysOf(row.text(), keys));
            }
        }
        Set<Template> all = new LinkedHashSet<>(model.templates().list());
        templates.stream()
                .filter(template -> !story.contains(TemplateIndex.key(template, keys)))
                .forEach(all::add);
        return model.withTemplates(SiteTemplates.of(all));
    }

    /** Counts the paragraphs that match a template, including those of flattened articles. */
    int countIn(List<Article> articles) {
        TemplateKeys keys = new TemplateKeys();
        Set<Long> known = new HashSet<>();
        templates.forEach(template -> known.add(TemplateIndex.key(template, keys)));
        return (int) articles.stream()
                .map(classifier::restoreLineBreaks)
                .flatMap(article -> article.paragraphs().stream().map(article::text))
                .filter(line -> !Collections.disjoint(known, keysOf(line, keys)))
                .count();
    }

    private static List<Long> keysOf(String line, TemplateKeys keys) {
        keys.open(line, 0, line.length());
        return Stream.of(Template.Match.values()).map(keys::key).toList();
    }
}
