package org.parasift.features.internal.recipe;

import java.util.ArrayList;
import java.util.List;
import java.util.StringTokenizer;
import org.jspecify.annotations.Nullable;

/**
 * Splits the text of a recipe into clauses. A clause ends at a line break, a semicolon or the next keyword, so these are equal:
 *
 * <pre>
 * words orders=1,2; shape; weighting tf=count
 * words orders=1,2, shape, tf=count
 * words tf=count orders=1,2 shape
 * </pre>
 */
final class ClauseSplitter {
    static final String RECIPE = "recipe";
    static final String TOKENS = "tokens";
    static final String WEIGHTING = "weighting";

    private final List<Clause> clauses = new ArrayList<>();
    private @Nullable Clause current;
    private @Nullable Clause weighting;
    private int line;

    private ClauseSplitter() {}

    static List<Clause> split(String text) {
        ClauseSplitter splitter = new ClauseSplitter();
        // inspect --json shows each line break as a backslash and an n.
        for (String line : text.replace("\\n", "\n").lines().toList()) {
            splitter.readLine(line);
        }
        return splitter.clauses;
    }

    private void readLine(String text) {
        line++;
        for (String statement : text.split(";", -1)) {
            current = null;
            words(statement).forEach(this::read);
        }
    }

    /** Splits at whitespace, and drops the comma after a word unless a number continues its list, as in {@code orders=1, 2}. */
    private static List<String> words(String statement) {
        List<String> words = new ArrayList<>();
        boolean afterComma = false;
        for (StringTokenizer tokens = new StringTokenizer(statement); tokens.hasMoreTokens(); ) {
            String word = tokens.nextToken();
            if (afterComma && Character.isDigit(word.charAt(0))) {
                word = words.removeLast() + "," + word;
            }
            afterComma = word.length() > 1 && word.endsWith(",");
            words.add(afterComma ? word.substring(0, word.length() - 1) : word);
        }
        return words;
    }

    private void read(String word) {
        if (word.startsWith("tf=") || word.startsWith("idf=") || word.startsWith("norm=")) {
            weighting().add(word);
        } else if (word.equals(WEIGHTING)) {
            current = weighting();
        } else if (current != null && continues(current, word)) {
            current.add(word);
        } else {
            current = new Clause(line, word);
            clauses.add(current);
        }
    }

    /** Tests whether a word is an argument of the clause before it. Only the version and the tailorings have no {@code =}. */
    private static boolean continues(Clause clause, String word) {
        if (word.contains("=")) {
            return true;
        }
        if (clause.is(RECIPE)) {
            return Character.isDigit(word.charAt(0));
        }
        return clause.is(TOKENS) && FamilySyntax.of(word) == null;
    }

    private Clause weighting() {
        if (weighting == null) {
            weighting = new Clause(line, WEIGHTING);
            clauses.add(weighting);
        }
        return weighting;
    }
}
