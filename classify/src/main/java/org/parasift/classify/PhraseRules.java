package org.parasift.classify;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/**
 * Overrides the model for paragraphs that contain a phrase. A phrase matches consecutive whole words, ignoring case, Unicode
 * normalization, invisible characters and punctuation. Keep phrases take precedence over drop phrases. Thread-safe.
 */
final class PhraseRules {
    static final PhraseRules NONE = new PhraseRules(List.of(), List.of());

    /**
     * Matches a full stop or colon between letters, which the tokenizer treats as part of one word. Scrapers produce these by joining
     * paragraphs without a space: {@code ended.Featured image}.
     */
    private static final Pattern MISSING_SPACE = Pattern.compile("""
            [.:．：] (?<= [\\p{L}\\p{M}\\p{Cf}] . ) (?= [\\p{L}\\p{Cf}] )
            (?! (?<= \\. ) [a-z]{2,3} (?! \\p{L} ) )                     # but not example.com
            (?! (?<= (?<! \\p{L} ) \\p{L} \\. ) \\p{L} (?! \\p{L} ) )    # and not U.S.A.
            """, Pattern.COMMENTS);

    /** The phrases by the hash of their first word. */
    private final Map<Long, List<Phrase>> phrases = new HashMap<>();

    final List<String> keep;
    final List<String> drop;

    /** A phrase and the hashes of its words. If several match a paragraph, the lowest rank wins. */
    private record Phrase(boolean keep, String text, int rank, List<Long> words) {}

    /** The final predictions, and for each the phrase that decided it or an empty string. */
    record Result(List<Verdict> verdicts, List<String> reasons) {}

    /** Creates rules from phrases that each contain a word. The first match in list order is reported as the reason. */
    PhraseRules(List<String> keep, List<String> drop) {
        this.keep = List.copyOf(keep);
        this.drop = List.copyOf(drop);
        int rank = 0;
        for (String text : keep) {
            add(true, text, rank++);
        }
        for (String text : drop) {
            add(false, text, rank++);
        }
    }

    private void add(boolean keep, String text, int rank) {
        for (Tokens tokens : tokenizations(text)) {
            if (tokens.size() == 0) {
                throw new IllegalArgumentException("'" + text + "' has no word");
            }
            List<Long> words =
                    IntStream.range(0, tokens.size()).mapToObj(tokens::hash).toList();
            phrases.computeIfAbsent(words.get(0), first -> new ArrayList<>())
                    .add(new Phrase(keep, text.strip(), rank, words));
        }
    }

    /** Returns the words of a text as written and, if it may lack spaces, also with the spaces inserted. */
    private static List<Tokens> tokenizations(String text) {
        String spaced = MISSING_SPACE.matcher(text).replaceAll("$0 ");
        return spaced.equals(text) ? List.of(tokenize(text)) : List.of(tokenize(text), tokenize(spaced));
    }

    private static Tokens tokenize(String text) {
        Tokens tokens = new Tokens();
        Tokenizer.standard().tokenize(text, 0, text.length(), tokens);
        return tokens;
    }

    /** Classifies an article and applies the phrases. A match has probability 1 and any label that fits its decision. */
    Result classify(ParagraphClassifier classifier, Article article) {
        List<Verdict> verdicts = new ArrayList<>(classifier.classify(article));
        List<String> reasons = new ArrayList<>(Collections.nCopies(verdicts.size(), ""));
        deciding(article).forEach((p, phrase) -> {
            Verdict old = verdicts.get(p);
            String label = label(old, classifier.model().policy().dropLabel(), phrase.keep);
            Decision decision = phrase.keep ? Decision.KEEP : Decision.DROP;
            verdicts.set(p, new Verdict(old.paragraph(), label, 1, decision, old.probabilities()));
            reasons.set(p, "phrase: " + phrase.text);
        });
        return new Result(verdicts, reasons);
    }

    /** Returns whether any paragraph contains a phrase. */
    boolean matches(Article article) {
        return !deciding(article).isEmpty();
    }

    /** Returns the winning phrase of each paragraph that has one, by paragraph index. */
    private Map<Integer, Phrase> deciding(Article article) {
        if (phrases.isEmpty()) {
            return Map.of();
        }
        Map<Integer, Phrase> found = new HashMap<>();
        for (int p = 0; p < article.paragraphs().size(); p++) {
            Paragraph paragraph = article.paragraphs().get(p);
            for (Tokens tokens : tokenizations(article.text().substring(paragraph.start(), paragraph.end()))) {
                for (Phrase phrase : phrasesIn(tokens)) {
                    found.merge(p, phrase, (best, next) -> next.rank < best.rank ? next : best);
                }
            }
        }
        return found;
    }

    private List<Phrase> phrasesIn(Tokens tokens) {
        List<Phrase> found = new ArrayList<>();
        for (int i = 0; i < tokens.size(); i++) {
            for (Phrase phrase : phrases.getOrDefault(tokens.hash(i), List.of())) {
                if (occursAt(phrase.words, tokens, i)) {
                    found.add(phrase);
                }
            }
        }
        return found;
    }

    private static boolean occursAt(List<Long> words, Tokens tokens, int from) {
        if (words.size() > tokens.size() - from) {
            return false;
        }
        for (int i = 0; i < words.size(); i++) {
            if (tokens.hash(from + i) != words.get(i)) {
                return false;
            }
        }
        return true;
    }

    private static String label(Verdict old, String dropLabel, boolean keep) {
        List<String> labels = old.probabilities().labels();
        if (!labels.contains(dropLabel) || old.label().equals(dropLabel) != keep) {
            return old.label();
        }
        return keep
                ? labels.stream()
                        .filter(label -> !label.equals(dropLabel))
                        .max((one, other) -> Double.compare(old.probability(one), old.probability(other)))
                        .orElse(dropLabel)
                : dropLabel;
    }
}
