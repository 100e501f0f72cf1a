package org.parasift.classify.internal.classifier;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.parasift.classify.Basis;
import org.parasift.classify.Decision;
import org.parasift.classify.Verdict;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.parts.markup.PageTree;
import org.parasift.classify.internal.parts.markup.ParsedPage;

/**
 * The lines of an exported article that may belong to its headline. The model cannot tell "Truce Holds" from a section or
 * an author, so it may mark them for review, but not drop them.
 *
 * @param lines their indices in the article
 */
record Subheadings(Set<Integer> lines) {
    static final Subheadings NONE = new Subheadings(Set.of());

    Subheadings {
        lines = Set.copyOf(lines);
    }

    static Subheadings of(WebPage page) {
        PageTree tree = ParsedPage.of(page).tree();
        return new Subheadings(IntStream.range(0, tree.blocks().size())
                .filter(line -> isSubheading(tree, line))
                .boxed()
                .collect(Collectors.toSet()));
    }

    private static boolean isSubheading(PageTree tree, int line) {
        PageTree.Element element = tree.elements().get(tree.blocks().get(line).element());
        return element.tag().equals("h2");
    }

    /** Returns whether an article is dropped as a whole, in which case its subheadings go with it. */
    static boolean goWithArticle(List<Verdict> verdicts) {
        return verdicts.stream()
                .filter(verdict -> verdict.decision() == Decision.DROP)
                .anyMatch(verdict -> verdict.basis() == Basis.SUBJECT || verdict.basis() == Basis.ERROR_PAGE);
    }

    /** Returns a prediction that does not drop a subheading, unless a template does. */
    Verdict protect(Verdict old) {
        boolean droppedByModel = old.decision() == Decision.DROP && old.basis() != Basis.TEMPLATE;
        if (!droppedByModel || !lines.contains(old.paragraph().index())) {
            return old;
        }
        return new Verdict(
                old.paragraph(), old.label(), old.probability(), Decision.REVIEW, old.probabilities(), old.basis());
    }
}
