package org.parasift.features.internal.recipe;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.parasift.features.internal.column.FeatureColumn;
import org.parasift.features.internal.family.CharGrams;
import org.parasift.features.internal.family.CohesionColumns;
import org.parasift.features.internal.family.CueColumns;
import org.parasift.features.internal.family.FeatureColumns;
import org.parasift.features.internal.family.FeatureFamily;
import org.parasift.features.internal.family.MeaningColumns;
import org.parasift.features.internal.family.MemoryColumns;
import org.parasift.features.internal.family.NeighbourColumns;
import org.parasift.features.internal.family.PassageColumns;
import org.parasift.features.internal.family.PositionColumns;
import org.parasift.features.internal.family.RepetitionColumns;
import org.parasift.features.internal.family.RunColumns;
import org.parasift.features.internal.family.ShapeColumns;
import org.parasift.features.internal.family.StopWords;
import org.parasift.features.internal.family.TermColumns;
import org.parasift.features.internal.family.TextScoreColumns;
import org.parasift.features.internal.family.VectorColumns;
import org.parasift.features.internal.family.WordGrams;
import org.parasift.features.internal.sparse.Orders;
import org.parasift.features.internal.text.WordLists;
import org.parasift.features.internal.vectors.VectorTable;

/** Lists every feature family with its syntax. Register a new family here. */
enum FamilySyntax {
    WORDS("words [orders=1,2] [edges=yes]"),
    CHARS("chars orders=3,4"),
    SHAPE("shape"),
    CUES("cues"),
    VECTORS("vectors [table=multilingual-2] [scale=2] [signed=no]"),
    POSITION("position [blocks=no]"),
    NEIGHBOURS("neighbours"),
    RUNS("runs"),
    REPETITION("repetition"),
    COHESION("cohesion"),
    STOP("stop [words=the,of] [list=english]"),
    /** Training writes this from the feature columns, each as its kind, its URL-encoded name and any knots. */
    COLUMNS("columns categories=desk text=title numbers=price:10,20,90"),

    // Only tree models have the rest, so the guide to features omits them. The first four need the model's learned
    // data.
    /** Word-vector similarity to the rest of the article. */
    MEANING("meaning"),
    /** The same for groups of paragraphs. */
    PASSAGES("passages"),
    /** Lines seen in other articles. */
    SITE_MEMORY("site-memory"),
    /** The scores of linear models, optionally also for the article and the adjacent paragraphs. */
    TEXT_SCORES("text-scores names=a,b [article=a] [around=b]"),
    /** Selected n-grams, each as a hexadecimal key and a URL-encoded name. */
    TERMS("terms 1f=word:read+more");

    private final String usage;
    private final String keyword;

    FamilySyntax(String usage) {
        this.usage = usage;
        this.keyword = usage.split(" ", -1)[0];
    }

    /** Returns the family that a word names, or null. */
    static @Nullable FamilySyntax of(String word) {
        for (FamilySyntax syntax : values()) {
            if (syntax.keyword.equals(word)) {
                return syntax;
            }
        }
        return null;
    }

    String keyword() {
        return keyword;
    }

    /** Returns an example of the family's line, with optional parameters in brackets. */
    String usage() {
        return usage;
    }

    /** Creates the family from the arguments of its clause, which may name one of the custom tables. */
    FeatureFamily read(Clause clause, List<VectorTable> tables) {
        return switch (this) {
            case WORDS -> new WordGrams(Orders.parse(clause.value("orders", "1")), clause.flag("edges", false));
            case CHARS -> new CharGrams(Orders.parse(clause.required("orders")));
            case SHAPE -> new ShapeColumns();
            case CUES -> new CueColumns();
            case VECTORS ->
                new VectorColumns(
                        table(clause.value("table", VectorTable.BUILT_IN), tables),
                        clause.number("scale", 1),
                        clause.flag("signed", true));
            case POSITION -> new PositionColumns(clause.flag("blocks", true));
            case NEIGHBOURS -> new NeighbourColumns();
            case RUNS -> new RunColumns();
            case REPETITION -> new RepetitionColumns();
            case COHESION -> new CohesionColumns();
            case STOP -> stopWords(clause);
            case COLUMNS ->
                new FeatureColumns(
                        clause.rest().stream().map(FamilySyntax::column).toList());
            case MEANING -> new MeaningColumns();
            case PASSAGES -> new PassageColumns();
            case SITE_MEMORY -> new MemoryColumns();
            case TEXT_SCORES ->
                new TextScoreColumns(
                        List.of(clause.required("names").split(",", -1)),
                        clause.list("article"),
                        clause.list("around"));
            case TERMS -> terms(clause.rest());
        };
    }

    private static VectorTable table(String name, List<VectorTable> tables) {
        return VectorTable.builtIn(name)
                .or(() -> tables.stream()
                        .filter(known -> known.name().equals(name))
                        .findFirst())
                .orElseThrow(() -> new IllegalArgumentException("vector table '" + name + "' (expected "
                        + VectorTable.BUILT_IN + ", or a table that is supplied with the recipe)"));
    }

    /** A named list is stored as its words, so that a model does not depend on it. */
    private static StopWords stopWords(Clause clause) {
        List<String> words = new ArrayList<>(clause.list("words"));
        if (clause.choice("list", List.of("none", "english"), 0) == 1) {
            words.addAll(WordLists.stopWords());
        }
        clause.requireAllRead();
        return new StopWords(words);
    }

    private static FeatureColumn column(String argument) {
        String[] parts = argument.split("[=:]", 3);
        FeatureColumn.Kind kind = Stream.of(FeatureColumn.Kind.values())
                .filter(known -> FeatureColumns.keyword(known).equals(parts[0]))
                .findFirst()
                .orElseThrow(Clause.Malformed::new);
        List<Double> knots = parts.length < 3
                ? List.of()
                : Stream.of(parts[2].split(",", -1)).map(Double::valueOf).toList();
        return new FeatureColumn(URLDecoder.decode(parts[1], StandardCharsets.UTF_8), kind, knots);
    }

    private static TermColumns terms(List<String> terms) {
        List<Long> keys = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (String term : terms) {
            int equals = term.indexOf('=');
            String key = term.substring(0, equals);
            if (!key.matches("\\p{XDigit}{1,16}")) {
                throw new Clause.Malformed();
            }
            keys.add(Long.parseUnsignedLong(key, 16));
            names.add(URLDecoder.decode(term.substring(equals + 1), StandardCharsets.UTF_8));
        }
        return new TermColumns(keys, names);
    }
}
