package org.parasift.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.parasift.builder.bench.QualityCommands;
import org.parasift.classify.Model;
import org.parasift.classify.internal.model.Engine;
import org.parasift.classify.internal.model.NewsEngine;
import org.parasift.features.internal.recipe.Recipe;
import org.parasift.io.ArticleIO;
import org.parasift.text.Article;
import org.parasift.train.Training;

/**
 * No class depends on itself through other classes, in any module, so the code can be read one class at a time from the bottom up. A
 * nested class counts as part of its outermost one. The test is in this module because only it depends on all the others.
 */
@Tag("slow")
@Tag("ci")
class ClassCyclesTest {
    /** Cycles that public signatures of release 0.1.0 make. */
    private static final Set<Set<String>> RELEASED = Set.of(
            // FeatureRecipe.compile() gives an extractor, FeatureExtractor.recipe() its recipe.
            Set.of("org.parasift.features.FeatureExtractor", "org.parasift.features.FeatureRecipe"));

    private static final Pattern USE =
            Pattern.compile("\\s+(org\\.parasift\\.[\\w.]+)\\S*\\s+->\\s+(org\\.parasift\\.[\\w.]+).*");

    /** Every top-level class, with those of ours that it uses. */
    private static final Map<String, Set<String>> USES = new TreeMap<>();

    private static final Set<Set<String>> CYCLES = new LinkedHashSet<>();

    @BeforeAll
    static void findCycles() {
        StringWriter found = new StringWriter();
        List<String> arguments = new ArrayList<>(List.of("-v"));
        Stream.of(
                        Article.class,
                        Recipe.class,
                        Model.class,
                        ArticleIO.class,
                        Training.class,
                        org.parasift.cli.Main.class,
                        org.parasift.bench.Main.class,
                        QualityCommands.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .map(place -> Path.of(URI.create(place.toString())).toString())
                .distinct()
                .forEach(arguments::add);
        int code = ToolProvider.findFirst("jdeps")
                .orElseThrow()
                .run(new PrintWriter(found), new PrintWriter(found), arguments.toArray(String[]::new));
        assertThat(code).as(found.toString()).isZero();
        found.toString()
                .lines()
                .filter(line -> !line.contains(".jmh_generated."))
                .map(USE::matcher)
                .filter(Matcher::matches)
                .forEach(use -> USES.computeIfAbsent(use.group(1), any -> new TreeSet<>())
                        .add(use.group(2)));
        // A sealed class must list its subclasses. ClassifyLayersTest checks that these two do not use them.
        for (Class<?> sealed : List.of(Engine.class, NewsEngine.class)) {
            Set<String> uses = USES.getOrDefault(sealed.getName(), new TreeSet<>());
            Stream.of(sealed.getPermittedSubclasses()).map(Class::getName).forEach(uses::remove);
        }
        Map<String, Set<String>> reached = new TreeMap<>();
        USES.keySet().forEach(name -> reached.put(name, reachedFrom(name)));
        for (String name : USES.keySet()) {
            Set<String> cycle = new TreeSet<>(reached.get(name));
            cycle.removeIf(other -> !reached.getOrDefault(other, Set.of()).contains(name));
            if (cycle.size() > 1) {
                CYCLES.add(cycle);
            }
        }
    }

    @Test
    void noClassDependsOnItselfIndirectly() {
        assertThat(USES).containsKeys("org.parasift.text.Article", "org.parasift.cli.Main", "org.parasift.bench.Main");
        assertThat(CYCLES).as("cycles in the released API").containsAll(RELEASED);
        assertThat(CYCLES.stream().filter(cycle -> !RELEASED.contains(cycle)).map(ClassCyclesTest::described))
                .as("cycles of classes")
                .isEmpty();
    }

    private static String described(Set<String> cycle) {
        return cycle.stream()
                .map(name -> name + " uses "
                        + USES.getOrDefault(name, Set.of()).stream()
                                .filter(other -> cycle.contains(other) && !other.equals(name))
                                .collect(Collectors.joining(", ")))
                .collect(Collectors.joining("\n  ", "\n  ", ""));
    }

    private static Set<String> reachedFrom(String start) {
        Set<String> reached = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            for (String next : USES.getOrDefault(open.pop(), Set.of())) {
                if (reached.add(next)) {
                    open.push(next);
                }
            }
        }
        return reached;
    }
}
