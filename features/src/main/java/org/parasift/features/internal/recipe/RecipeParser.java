package org.parasift.features.internal.recipe;

import static org.parasift.features.internal.recipe.ClauseSplitter.RECIPE;
import static org.parasift.features.internal.recipe.ClauseSplitter.TOKENS;
import static org.parasift.features.internal.recipe.ClauseSplitter.WEIGHTING;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.family.StopWords;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.token.Tailoring;
import org.parasift.token.Tokenizer;

/** Interprets the clauses of a recipe. Errors name the line, the clause and what was expected. */
final class RecipeParser {
    static final String HEAD = "recipe 1";

    private static final String WEIGHTING_USAGE = "weighting tf=binary|count|sublinear idf=yes|no norm=l2|none";

    private final List<Clause> clauses;
    private final List<VectorTable> tables;

    private final Set<Tailoring> tailorings = EnumSet.noneOf(Tailoring.class);
    private final List<FeatureFamily> families = new ArrayList<>();
    private Weighting weighting = Weighting.BINARY;

    /** Splits a recipe that may name one of the custom tables. */
    RecipeParser(String text, List<VectorTable> tables) {
        this.clauses = ClauseSplitter.split(text);
        this.tables = tables;
    }

    record Parts(Set<Tailoring> tailorings, List<FeatureFamily> families, Weighting weighting) {}

    /** Parses what a user types. Only a family is required, and the clauses may come in any order. */
    Parts parse() {
        for (Clause clause : clauses) {
            if (clause.is(RECIPE)) {
                readHead(clause);
            } else if (clause.is(TOKENS)) {
                readTailorings(clause);
            } else if (clause.is(WEIGHTING)) {
                readWeighting(clause);
            } else {
                readFamily(clause);
            }
        }
        if (families.stream().allMatch(StopWords.class::isInstance)) {
            throw new IllegalArgumentException(
                    "the recipe has no feature family (expected one such as words orders=1,2)");
        }
        for (FeatureFamily family : families) {
            if (family instanceof StopWords words) {
                words.hashes(Tokenizer.with(tailorings)); // refuses a word that could never match
            }
        }
        return new Parts(tailorings, families, weighting);
    }

    /** Parses a stored recipe, which has every clause in its place. A default must not hide that one is lost. */
    Parts parseComplete() {
        Clause head = clause(0, "'" + HEAD + "'");
        if (!head.toString().equals(HEAD)) {
            throw head.wrong("'" + HEAD + "'");
        }
        Clause tokens = clause(1, "'tokens …'");
        if (!tokens.is(TOKENS)) {
            throw tokens.wrong("'tokens' and the names of tailorings");
        }
        if (clause(2, "a feature family").is(WEIGHTING)) {
            throw clauses.get(2).wrong("a feature family before the weighting");
        }
        int last = 3;
        while (!clause(last, "a feature family or 'weighting …'").is(WEIGHTING)) {
            last++;
        }
        if (last + 1 < clauses.size()) {
            throw clauses.get(last + 1).wrong("nothing after the weighting");
        }
        Parts parts = parse();
        if (!clauses.get(last).toString().equals(weighting.line())) {
            throw clauses.get(last).wrong(WEIGHTING_USAGE);
        }
        return parts;
    }

    private Clause clause(int index, String expected) {
        if (index == clauses.size()) {
            int line = index == 0 ? 1 : clauses.get(index - 1).line() + 1;
            throw new IllegalArgumentException("recipe line " + line + ": missing (expected " + expected + ")");
        }
        return clauses.get(index);
    }

    /** Accepts the head, and the heading {@code recipe} that {@code inspect} prints above it. */
    private static void readHead(Clause clause) {
        if (!List.of(HEAD, RECIPE).contains(clause.toString())) {
            throw clause.wrong("'" + HEAD + "'");
        }
    }

    private void readTailorings(Clause clause) {
        List<String> known = names(Tailoring.values());
        for (String word : clause.rest()) {
            if (!known.contains(word) || !tailorings.add(Tailoring.values()[known.indexOf(word)])) {
                throw clause.wrong("tailorings among " + String.join(", ", known) + ", each once, not '" + word + "'");
            }
        }
    }

    private void readWeighting(Clause clause) {
        try {
            Weighting.Tf tf = Weighting.Tf.values()[clause.choice("tf", names(Weighting.Tf.values()), 0)];
            boolean l2 = clause.choice("norm", List.of("none", "l2"), 0) == 1;
            weighting = new Weighting(tf, clause.flag("idf", false), l2);
            clause.requireAllRead();
        } catch (Clause.Malformed e) {
            throw clause.wrong(WEIGHTING_USAGE);
        }
    }

    private void readFamily(Clause clause) {
        FamilySyntax syntax = FamilySyntax.of(clause.keyword());
        if (syntax == null) {
            List<String> known = Arrays.stream(FamilySyntax.values())
                    .map(FamilySyntax::keyword)
                    .toList();
            throw clause.wrong("tokens, weighting or a feature family: " + String.join(", ", known));
        }
        FeatureFamily family = read(syntax, clause);
        if (families.stream().anyMatch(family.getClass()::isInstance)) {
            throw clause.wrong("each family once");
        }
        families.add(family);
    }

    private FeatureFamily read(FamilySyntax syntax, Clause clause) {
        try {
            FeatureFamily family = syntax.read(clause, tables);
            clause.requireAllRead();
            return family;
        } catch (Clause.Malformed e) {
            throw clause.wrong(syntax.usage());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("recipe line " + clause.line() + ": " + e.getMessage(), e);
        }
    }

    private static List<String> names(Enum<?>[] constants) {
        List<String> names = new ArrayList<>();
        for (Enum<?> constant : constants) {
            names.add(Weighting.named(constant));
        }
        return names;
    }
}
