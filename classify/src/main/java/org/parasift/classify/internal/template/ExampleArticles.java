package org.parasift.classify.internal.template;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.parasift.classify.Basis;
import org.parasift.classify.Template.Match;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.text.SiteNames;
import org.parasift.features.LineMemory;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.token.TokenKind;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/**
 * The articles to classify so that every recurring line is observed at least once. Immutable and thread-safe, and
 * serializable so that Spark can broadcast it.
 */
public final class ExampleArticles implements Serializable {
    private static final long serialVersionUID = 1;

    /** Words are compared by this many characters, which ignores both short function words and endings. */
    private static final int STEM_CHARS = 5;

    private static final int HANGUL_STEM_CHARS = 2;
    private static final int NAME_CHARS = 4;
    private static final int MIN_PROSE_CHARS = 50;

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
        Set<Long> story = storyStems(siteKey, article, line);
        List<Observation> observations = new ArrayList<>();
        for (Verdict verdict : verdicts) {
            Paragraph paragraph = verdict.paragraph();
            line.open(article.text(), paragraph.start(), paragraph.end());
            boolean otherLanguage =
                    verdict.basis() == Basis.LANGUAGE_NEUTRAL || verdict.basis().isUnreadable();
            for (long key : recurringKeys(siteKey, line)) {
                observations.add(new Observation(
                        key,
                        fingerprint,
                        article.text(paragraph),
                        verdict.probability(dropLabel),
                        otherLanguage,
                        overlap(stems(article.text(), line.tokens()), story),
                        overlap(names(article.text(), line.tokens()), story),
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

    /** Returns the stems and names of the lines that do not recur. */
    private Set<Long> storyStems(long site, Article article, TemplateKeys line) {
        Set<Long> story = new HashSet<>();
        for (Paragraph paragraph : article.paragraphs()) {
            line.open(article.text(), paragraph.start(), paragraph.end());
            if (recurringKeys(site, line).isEmpty()) {
                story.addAll(stems(article.text(), line.tokens()));
                story.addAll(names(article.text(), line.tokens()));
            }
        }
        return story;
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

    /** Hashes the starts of the longer words, and pairs of adjacent ideographs. */
    private static Set<Long> stems(String text, Tokens tokens) {
        Set<Long> stems = new HashSet<>();
        char[] stem = new char[STEM_CHARS];
        for (int i = 0; i < tokens.size(); i++) {
            TokenKind kind = tokens.kind(i);
            int start = tokens.start(i);
            int length = kind == TokenKind.HANGUL ? HANGUL_STEM_CHARS : STEM_CHARS;
            if (kind == TokenKind.IDEOGRAPH && i > 0 && tokens.kind(i - 1) == kind && tokens.end(i - 1) == start) {
                stems.add(TemplateKeys.mix(tokens.hash(i - 1), tokens.hash(i)));
            } else if (kind != TokenKind.NUMBER && tokens.end(i) - start >= length) {
                text.getChars(start, start + length, stem, 0);
                stems.add(Tokenizer.hash(stem, 0, length));
            }
        }
        return stems;
    }

    /** Hashes the starts of the capitalized words. */
    private static Set<Long> names(String text, Tokens tokens) {
        Set<Long> names = new HashSet<>();
        for (int i = 0; i < tokens.size(); i++) {
            int start = tokens.start(i);
            if (tokens.end(i) - start >= NAME_CHARS && Character.isUpperCase(text.charAt(start))) {
                names.add(Tokenizer.hash(text.substring(start, start + NAME_CHARS)));
            }
        }
        return names;
    }

    /** If every line of an article recurs, as in generated reports, these lines are its story. */
    private static double overlap(Set<Long> line, Set<Long> story) {
        if (story.isEmpty()) {
            return 1;
        }
        return line.isEmpty()
                ? 0
                : (double) line.stream().filter(story::contains).count() / line.size();
    }

    private static long siteKey(String site) {
        return LineMemory.siteKey(SiteNames.normalize(site));
    }
}
