package org.parasift.classify.internal.template;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.parasift.classify.Basis;
import org.parasift.classify.Template.Match;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.text.SiteNames;
import org.parasift.features.LineMemory;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;

/**
 * The articles to classify so that every recurring line is observed at least once. Immutable and thread-safe, and
 * serializable so that Spark can broadcast it.
 */
public final class ExampleArticles implements Serializable {
    private static final long serialVersionUID = 1;

    private static final int MIN_PROSE_CHARS = 50;

    /** A line of this length may belong to the story although it starts with a recurring dateline. */
    private static final int MIN_LEAD_CHARS = 120;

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
        TemplateKeys line = new TemplateKeys();
        StoryWords story = new StoryWords();
        for (Verdict verdict : verdicts) {
            line.open(
                    article.text(),
                    verdict.paragraph().start(),
                    verdict.paragraph().end());
            if (isStory(siteKey, line, verdict, dropLabel)) {
                story.add(article.text(), line.tokens());
            }
        }
        List<Observation> observations = new ArrayList<>();
        for (Verdict verdict : verdicts) {
            Paragraph paragraph = verdict.paragraph();
            line.open(article.text(), paragraph.start(), paragraph.end());
            boolean otherLanguage =
                    verdict.basis() == Basis.LANGUAGE_NEUTRAL || verdict.basis().isUnreadable();
            for (long key : recurringKeys(siteKey, line)) {
                boolean inStory = isStory(siteKey, line, verdict, dropLabel);
                observations.add(new Observation(
                        key,
                        fingerprint,
                        article.text(paragraph),
                        verdict.probability(dropLabel),
                        otherLanguage,
                        story.overlap(StoryWords.stems(article.text(), line.tokens()), inStory),
                        story.overlap(StoryWords.names(article.text(), line.tokens()), inStory),
                        isProse(verdicts, paragraph.index() + 1, dropLabel),
                        TableRows.isInTable(article, paragraph.index())));
            }
        }
        return observations;
    }

    private static boolean isProse(List<Verdict> verdicts, int index, String dropLabel) {
        return index < verdicts.size()
                && verdicts.get(index).paragraph().length() >= MIN_PROSE_CHARS
                && verdicts.get(index).probability(dropLabel) <= 0.5;
    }

    /** Returns whether the open line does not recur, or is a paragraph of which only the prefix does. */
    private boolean isStory(long site, TemplateKeys line, Verdict verdict, String dropLabel) {
        List<Long> recurring = recurringKeys(site, line);
        if (recurring.isEmpty()) {
            return true;
        }
        return verdict.paragraph().length() >= MIN_LEAD_CHARS
                && verdict.probability(dropLabel) <= 0.5
                && recurring.equals(List.of(ArticleLines.key(site, line, Match.PREFIX)));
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
