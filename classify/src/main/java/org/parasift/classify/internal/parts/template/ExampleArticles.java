package org.parasift.classify.internal.parts.template;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.parasift.classify.Template.Match;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.text.site.SiteNames;
import org.parasift.features.internal.learned.LineMemory;
import org.parasift.text.Article;

/**
 * The articles to classify so that every recurring line is observed at least once. Immutable and thread-safe, and
 * serializable so that Spark can broadcast it.
 */
public final class ExampleArticles implements Serializable {
    private static final long serialVersionUID = 1;

    private final long[] fingerprints;
    private final long[] keys;

    /** Takes over two sorted arrays. */
    ExampleArticles(long[] fingerprints, long[] keys) {
        this.fingerprints = fingerprints;
        this.keys = keys;
    }

    /** Returns whether no line recurs. */
    public boolean isEmpty() {
        return keys.length == 0;
    }

    /** Returns whether an article is to be classified and observed. */
    public boolean contains(String site, Article article) {
        return Arrays.binarySearch(fingerprints, ArticleLines.fingerprint(siteKey(site), article)) >= 0;
    }

    /** Describes every recurring line of an article, given its predictions without templates and topic filter. */
    public List<Observation> observe(String site, Article article, List<Verdict> verdicts, String dropLabel) {
        long siteKey = siteKey(site);
        long fingerprint = ArticleLines.fingerprint(siteKey, article);
        VisibleWords visible = new VisibleWords(article);
        TemplateKeys open = new TemplateKeys();
        List<ExampleStory.Line> lines = new ArrayList<>();
        List<List<Long>> keysOfLines = new ArrayList<>();
        for (Verdict verdict : verdicts) {
            String text = visible.of(verdict.paragraph());
            open.open(text);
            List<Long> recurring = recurringKeys(siteKey, open);
            keysOfLines.add(recurring);
            lines.add(new ExampleStory.Line(
                    text,
                    WordStems.of(text, open.tokens()),
                    verdict.probability(dropLabel),
                    recurring.contains(ArticleLines.key(siteKey, open, Match.WORDS))));
        }
        ExampleStory story = new ExampleStory(lines);
        boolean isCopy = story.isCopy();
        List<Observation> observations = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            ExampleStory.Line line = lines.get(i);
            for (long key : keysOfLines.get(i)) {
                observations.add(new Observation(
                        key, fingerprint, line.text(), line.score(), story.overlap(i), story.place(i), isCopy));
            }
        }
        return observations;
    }

    private List<Long> recurringKeys(long site, TemplateKeys line) {
        List<Long> found = new ArrayList<>();
        for (Match match : Match.values()) {
            long key = ArticleLines.key(site, line, match);
            if (key != TemplateKeys.NONE && Arrays.binarySearch(keys, key) >= 0) {
                found.add(key);
            }
        }
        return found;
    }

    private static long siteKey(String site) {
        return LineMemory.siteKey(SiteNames.normalize(site));
    }
}
