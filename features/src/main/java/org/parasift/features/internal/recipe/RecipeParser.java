package org.parasift.features.internal.recipe;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.family.FeatureFamily.CharGrams;
import org.parasift.features.internal.family.FeatureFamily.Cohesion;
import org.parasift.features.internal.family.FeatureFamily.Cues;
import org.parasift.features.internal.family.FeatureFamily.Meaning;
import org.parasift.features.internal.family.FeatureFamily.Neighbours;
import org.parasift.features.internal.family.FeatureFamily.Passages;
import org.parasift.features.internal.family.FeatureFamily.Position;
import org.parasift.features.internal.family.FeatureFamily.Repetition;
import org.parasift.features.internal.family.FeatureFamily.Runs;
import org.parasift.features.internal.family.FeatureFamily.Shape;
import org.parasift.features.internal.family.FeatureFamily.SiteMemory;
import org.parasift.features.internal.family.FeatureFamily.Terms;
import org.parasift.features.internal.family.FeatureFamily.TextScores;
import org.parasift.features.internal.family.FeatureFamily.Vectors;
import org.parasift.features.internal.family.FeatureFamily.WordGrams;
import org.parasift.features.internal.sparse.Orders;
import org.parasift.features.internal.sparse.Weighting;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.token.Tailoring;

/** Parses a recipe line by line. Errors name the line and what was expected. */
final class RecipeParser {
    static final String HEAD = "recipe 1";

    /** The families that are matched by their exact line. Register new families here. */
    private static final List<FeatureFamily> WITHOUT_PARAMETERS = List.of(
            new Shape(),
            new Position(),
            new Position(false),
            new Neighbours(),
            new Runs(),
            new Repetition(),
            new Cohesion(),
            new Cues(),
            new Meaning(),
            new Passages(),
            new SiteMemory());

    private static final String WORDS = "words orders=";
    private static final String EDGES = " edges=yes";
    private static final String CHARS = "chars orders=";
    private static final Pattern TEXT_SCORES =
            Pattern.compile("text-scores names=([^ ]+)(?: article=([^ ]+))?(?: around=([^ ]+))?");

    private static final Pattern VECTORS =
            Pattern.compile("vectors(?: table=([^ ]+))?(?: scale=([0-9]+(?:\\.[0-9]+)?(?:E-?[0-9]+)?))?( signed=no)?");

    private final List<VectorTable> tables;
    private final List<String> lines;
    /** The current line number, starting at 1. */
    private int line;

    RecipeParser(String text, List<VectorTable> tables) {
        this.tables = tables;
        lines = text.strip().lines().toList();
    }

    record Parts(Set<Tailoring> tailorings, List<FeatureFamily> families, Weighting weighting) {}

    Parts parse() {
        if (!next("'" + HEAD + "'").equals(HEAD)) {
            throw wrong("'" + HEAD + "'");
        }
        Set<Tailoring> tailorings = tailorings(next("'tokens …'"));
        List<FeatureFamily> families = new ArrayList<>();
        String text = next("a feature family");
        while (!text.startsWith("weighting ")) {
            FeatureFamily family = family(text);
            if (families.stream().anyMatch(family.getClass()::isInstance)) {
                throw wrong("each family once");
            }
            families.add(family);
            text = next("a feature family or 'weighting …'");
        }
        if (families.isEmpty()) {
            throw wrong("a feature family before the weighting");
        }
        Weighting weighting = weighting(text);
        if (line < lines.size()) {
            line++;
            throw wrong("nothing after the weighting");
        }
        return new Parts(tailorings, families, weighting);
    }

    private String next(String expected) {
        line++;
        if (line > lines.size()) {
            throw new IllegalArgumentException("recipe line " + line + ": missing (expected " + expected + ")");
        }
        return lines.get(line - 1);
    }

    private IllegalArgumentException wrong(String expected) {
        return new IllegalArgumentException(
                "recipe line " + line + ": '" + lines.get(line - 1) + "' (expected " + expected + ")");
    }

    private Set<Tailoring> tailorings(String text) {
        List<String> words = List.of(text.split(" ", -1));
        if (!words.get(0).equals("tokens")) {
            throw wrong("'tokens' and the names of tailorings");
        }
        Map<String, Tailoring> known = new LinkedHashMap<>();
        for (Tailoring tailoring : Tailoring.values()) {
            known.put(Weighting.named(tailoring), tailoring);
        }
        Set<Tailoring> found = EnumSet.noneOf(Tailoring.class);
        for (String word : words.subList(1, words.size())) {
            Tailoring tailoring = known.get(word);
            if (tailoring == null || !found.add(tailoring)) {
                throw wrong(
                        "tailorings among " + String.join(", ", known.keySet()) + ", each once, not '" + word + "'");
            }
        }
        return found;
    }

    private FeatureFamily family(String text) {
        List<String> known = new ArrayList<>();
        for (FeatureFamily family : WITHOUT_PARAMETERS) {
            if (family.line().equals(text)) {
                return family;
            }
            known.add(family.line());
        }
        try {
            if (text.startsWith(WORDS)) {
                boolean edges = text.endsWith(EDGES);
                int end = text.length() - (edges ? EDGES.length() : 0);
                return new WordGrams(Orders.parse(text.substring(WORDS.length(), end)), edges);
            }
            if (text.startsWith(CHARS)) {
                return new CharGrams(Orders.parse(text.substring(CHARS.length())));
            }
            if (text.startsWith("text-scores ")) {
                return textScores(text);
            }
            if (text.startsWith("vectors")) {
                return vectors(text);
            }
            if (text.startsWith("terms ")) {
                return terms(text);
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("recipe line " + line + ": " + e.getMessage(), e);
        }
        throw wrong("words orders=…, chars orders=…, text-scores names=…, vectors, " + String.join(", ", known)
                + " or weighting …");
    }

    private Vectors vectors(String text) {
        Matcher matcher = VECTORS.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' (expected vectors table=NAME scale=NUMBER signed=no; each parameter is optional)");
        }
        String name = matcher.group(1) == null ? VectorTable.BUILT_IN : matcher.group(1);
        VectorTable table = VectorTable.builtIn(name)
                .or(() -> tables.stream()
                        .filter(known -> known.name().equals(name))
                        .findFirst())
                .orElseThrow(() -> new IllegalArgumentException("vector table '" + name + "' (expected "
                        + VectorTable.BUILT_IN + ", or a table that is supplied with the recipe)"));
        String scale = matcher.group(2);
        return new Vectors(table, scale == null ? 1 : Double.parseDouble(scale), matcher.group(3) == null);
    }

    private static Terms terms(String text) {
        List<Long> keys = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (String term : text.substring("terms ".length()).split(" ", -1)) {
            int equals = term.indexOf('=');
            if (equals < 0) {
                throw new IllegalArgumentException("term '" + term + "' (expected KEY=NAME)");
            }
            keys.add(Long.parseUnsignedLong(term.substring(0, equals), 16));
            names.add(URLDecoder.decode(term.substring(equals + 1), StandardCharsets.UTF_8));
        }
        return new Terms(keys, names);
    }

    private static TextScores textScores(String text) {
        Matcher matcher = TEXT_SCORES.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("'" + text
                    + "' (expected text-scores names=A,B article=A around=B; article and around are optional)");
        }
        return new TextScores(names(matcher.group(1)), names(matcher.group(2)), names(matcher.group(3)));
    }

    private static List<String> names(@Nullable String names) {
        return names == null ? List.of() : List.of(names.split(",", -1));
    }

    private Weighting weighting(String text) {
        for (Weighting.Tf tf : Weighting.Tf.values()) {
            for (boolean idf : new boolean[] {false, true}) {
                for (boolean l2 : new boolean[] {false, true}) {
                    Weighting weighting = new Weighting(tf, idf, l2);
                    if (weighting.line().equals(text)) {
                        return weighting;
                    }
                }
            }
        }
        throw wrong("weighting tf=binary|count|sublinear idf=yes|no norm=l2|none");
    }
}
