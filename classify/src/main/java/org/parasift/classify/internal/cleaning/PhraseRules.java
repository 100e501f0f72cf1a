package org.parasift.classify.internal.cleaning;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.parasift.classify.Decision;
import org.parasift.classify.Verdict;
import org.parasift.classify.internal.text.JoinedWords;
import org.parasift.text.Article;
import org.parasift.token.Tokenizer;
import org.parasift.token.Tokens;

/**
 * Overrides the model for paragraphs and segments that contain a phrase. A phrase matches consecutive whole words, ignoring case, Unicode
 * normalization, invisible characters and punctuation. Keep phrases take precedence over drop phrases. Thread-safe.
 */
public final class PhraseRules {
    static final PhraseRules NONE = new PhraseRules(List.of(), List.of());

    /** The phrases by the hash of their first word. */
    private final Map<Long, List<Phrase>> phrases = new HashMap<>();

    final List<String> keep;
    final List<String> drop;

    /** A phrase and the hashes of its words. If several match a paragraph, the lowest rank wins. */
    record Phrase(boolean keep, String text, int rank, List<Long> words) {
        Phrase orBetter(Phrase other) {
            return other.rank < rank ? other : this;
        }

        /** Returns the reason that is reported for a match. */
        String reason() {
            return "phrase: " + text;
        }

        /** Overrides a prediction. The result has probability 1 and any label that fits its decision. */
        Verdict override(Verdict old, List<String> dropLabels) {
            return decide(old, dropLabels, keep);
        }
    }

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
            phrases.computeIfAbsent(words.getFirst(), first -> new ArrayList<>())
                    .add(new Phrase(keep, text.strip(), rank, words));
        }
    }

    /** Returns the words of a text as written and, if punctuation joins some of them, also separated. */
    private static List<Tokens> tokenizations(String text) {
        String spaced = JoinedWords.separate(text);
        return spaced.equals(text) ? List.of(tokenize(text)) : List.of(tokenize(text), tokenize(spaced));
    }

    private static Tokens tokenize(String text) {
        Tokens tokens = new Tokens();
        Tokenizer.standard().tokenize(text, 0, text.length(), tokens);
        return tokens;
    }

    /** Returns whether there are no phrases. */
    boolean isEmpty() {
        return phrases.isEmpty();
    }

    /** Returns whether any paragraph contains a phrase. */
    boolean matches(Article article) {
        return article.paragraphs().stream()
                .anyMatch(
                        paragraph -> !winners(List.of(article.text(paragraph))).isEmpty());
    }

    /**
     * Finds the phrases in the segments of one paragraph. A phrase that crosses a boundary applies to the segments on both
     * sides.
     *
     * @return the winning phrase of each segment that has one, by index
     */
    Map<Integer, Phrase> winners(List<String> segments) {
        Map<Integer, Phrase> winners = new HashMap<>();
        List<String> spaced = segments.stream().map(JoinedWords::separate).toList();
        addWinners(segments, winners);
        if (!spaced.equals(segments)) {
            addWinners(spaced, winners);
        }
        return winners;
    }

    private void addWinners(List<String> segments, Map<Integer, Phrase> winners) {
        LongStream.Builder allWords = LongStream.builder();
        IntStream.Builder allOwners = IntStream.builder();
        for (int segment = 0; segment < segments.size(); segment++) {
            Tokens tokens = tokenize(segments.get(segment));
            for (int i = 0; i < tokens.size(); i++) {
                allWords.add(tokens.hash(i));
                allOwners.add(segment);
            }
        }
        long[] words = allWords.build().toArray();
        int[] owners = allOwners.build().toArray();
        for (int i = 0; i < words.length; i++) {
            for (Phrase phrase : phrases.getOrDefault(words[i], List.of())) {
                if (occursAt(phrase.words, words, i)) {
                    for (int segment = owners[i]; segment <= owners[i + phrase.words.size() - 1]; segment++) {
                        winners.merge(segment, phrase, Phrase::orBetter);
                    }
                }
            }
        }
    }

    private static boolean occursAt(List<Long> phrase, long[] words, int from) {
        if (phrase.size() > words.length - from) {
            return false;
        }
        for (int i = 0; i < phrase.size(); i++) {
            if (words[from + i] != phrase.get(i)) {
                return false;
            }
        }
        return true;
    }

    /** Replaces a prediction with a rule's decision. */
    static Verdict decide(Verdict old, List<String> dropLabels, boolean keep) {
        Decision decision = keep ? Decision.KEEP : Decision.DROP;
        return new Verdict(old.paragraph(), label(old, dropLabels, keep), 1, decision, old.probabilities());
    }

    private static String label(Verdict old, List<String> dropLabels, boolean keep) {
        List<String> labels = old.probabilities().labels();
        if (Collections.disjoint(labels, dropLabels) || dropLabels.contains(old.label()) != keep) {
            return old.label();
        }
        return labels.stream()
                .filter(label -> dropLabels.contains(label) != keep)
                .max((one, other) -> Double.compare(old.probability(one), old.probability(other)))
                .orElse(old.label());
    }
}
