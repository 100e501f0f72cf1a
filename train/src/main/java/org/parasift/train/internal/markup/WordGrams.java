package org.parasift.train.internal.markup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Compares extracted text with ground truth by word 4-grams. Case is ignored, and a Han or kana character is a word. */
public final class WordGrams {
    private static final int N = 4;
    private static final String CJK = "\\u3040-\\u30ff\\u3400-\\u9fff";
    private static final Pattern WORD =
            Pattern.compile("[" + CJK + "]|[\\u0900-\\u0963]+|[\\p{L}\\p{N}_&&[^" + CJK + "]]+");

    /** The fraction of a block's words that the ground truth must cover. */
    private static final double COVERED = 0.6;

    private WordGrams() {}

    /** The precision, recall and F1 of one page. */
    public record Score(double precision, double recall, double f1) {}

    /** Scores an extracted text. Forgiven passages are neither right nor wrong unless the ground truth has them. */
    public static Score score(String actual, String extracted, List<String> forgiven) {
        String truth = spaced(actual);
        String text = spaced(extracted);
        for (String passage : forgiven) {
            String free = spaced(passage);
            int at = truth.contains(free) ? -1 : text.indexOf(free);
            text = at < 0 ? text : text.substring(0, at) + " " + text.substring(at + free.length());
        }
        Map<List<String>, Integer> wanted = grams(words(truth));
        Map<List<String>, Integer> found = grams(words(text));
        double hits = 0;
        for (Map.Entry<List<String>, Integer> gram : found.entrySet()) {
            hits += Math.min(gram.getValue(), wanted.getOrDefault(gram.getKey(), 0));
        }
        return hits == 0
                ? new Score(0, 0, 0)
                : new Score(hits / total(found), hits / total(wanted), 2 * hits / (total(found) + total(wanted)));
    }

    /**
     * Returns whether each block is part of the ground truth. Of identical blocks, only as many count as the ground truth
     * has, starting with those that best fit their neighbours.
     */
    static boolean[] label(List<String> blocks, String actual) {
        List<String> stream = new ArrayList<>();
        int[] starts = new int[blocks.size() + 1];
        for (int i = 0; i < blocks.size(); i++) {
            stream.addAll(words(blocks.get(i)));
            starts[i + 1] = stream.size();
        }
        List<String> truth = words(actual);
        Map<List<String>, Integer> wanted = grams(truth);
        int[] cover = new int[stream.size()];
        for (int w = 0; w + N <= stream.size(); w++) {
            if (wanted.containsKey(stream.subList(w, w + N))) {
                for (int k = w; k < w + N; k++) {
                    cover[k]++;
                }
            }
        }
        int[] fit = new int[blocks.size()];
        Map<List<String>, List<Integer>> copies = new LinkedHashMap<>();
        for (int i = 0; i < blocks.size(); i++) {
            int covered = 0;
            for (int w = starts[i]; w < starts[i + 1]; w++) {
                covered += cover[w] > 0 ? 1 : 0;
                fit[i] += cover[w];
            }
            if (covered > COVERED * (starts[i + 1] - starts[i])) {
                copies.computeIfAbsent(stream.subList(starts[i], starts[i + 1]), key -> new ArrayList<>())
                        .add(i);
            }
        }
        boolean[] story = new boolean[blocks.size()];
        String joined = spaced(truth);
        copies.forEach((words, places) -> places.stream()
                .sorted(Comparator.comparingInt(i -> -fit[i]))
                .limit(places.size() == 1 ? 1 : Math.max(1, occurrences(spaced(words), joined)))
                .forEach(i -> story[i] = true));
        return story;
    }

    private static int occurrences(String part, String text) {
        int count = 0;
        for (int at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1)) {
            count++;
        }
        return count;
    }

    /** Returns the words of a text, each between two spaces. */
    static String spaced(String text) {
        return spaced(words(text));
    }

    private static String spaced(List<String> words) {
        return " " + String.join(" ", words) + " ";
    }

    private static List<String> words(String text) {
        String plain = text.toLowerCase(Locale.ROOT).replace("\u00AD", "");
        return WORD.matcher(plain).results().map(MatchResult::group).toList();
    }

    private static Map<List<String>, Integer> grams(List<String> words) {
        Map<List<String>, Integer> grams = new HashMap<>();
        for (int w = 0; w + N <= words.size(); w++) {
            grams.merge(words.subList(w, w + N), 1, Integer::sum);
        }
        return grams;
    }

    private static int total(Map<List<String>, Integer> grams) {
        return grams.values().stream().mapToInt(Integer::intValue).sum();
    }
}
