package org.parasift.classify.internal.parts.settings;

import java.io.IOException;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.format.ModelWriter;

/**
 * A hand-set rule that overrides learned scores. A model can switch a rule off,
 * to measure it or to store a model that does not need it.
 */
public enum FixedRule {
    /** Raises the score for unrelated text within a run of such paragraphs. */
    RUN_SMOOTHING,
    /** Keeps a paragraph in another language than its English article for review. */
    FOREIGN_PARAGRAPH,
    /** Keeps a paragraph in which boilerplate is attached to a story sentence. */
    STORY_SENTENCE,
    /** Scores a paragraph that is most of its article sentence by sentence. */
    LONG_PARAGRAPH,
    /** Drops a text of one line only from a probability of 0.9. */
    SINGLE_LINE,
    /** Lets the text model decide the plain paragraphs of a page that has almost no class names. */
    UNMARKED_BLOCK,
    /** Keeps the likeliest prose of a page that would lose all of it. */
    ONLY_PROSE,
    /** Keeps the headline of a page. */
    HEADLINE,
    /** Keeps the standfirst of a page. */
    STANDFIRST,
    /** Keeps the captions of a page's story. */
    CAPTION,
    /** Keeps data tables within a page's story. */
    TABLE,
    /** Drops exact copies of a page's paragraphs. */
    REPEAT,
    /** Drops blocks in comment containers after a page's story. */
    COMMENT,
    /** Drops exact copies of earlier paragraphs in plain text. Requires a trained language identifier. */
    REPEATED_PARAGRAPH,
    /** Lets the text model read the English paragraphs of an article in another language. Requires a trained language identifier. */
    ENGLISH_PARAGRAPH;

    /** {@return whether the rule belongs to a markup model rather than a text model} */
    public boolean isForMarkup() {
        return compareTo(UNMARKED_BLOCK) >= 0 && compareTo(COMMENT) <= 0;
    }

    /** Returns an immutable set of some rules and this one. */
    public Set<FixedRule> addedTo(Set<FixedRule> rules) {
        Set<FixedRule> more = EnumSet.of(this);
        more.addAll(rules);
        return Collections.unmodifiableSet(more);
    }

    /** Writes the section {@code OMIT}, if any rule is omitted. */
    public static void writeOmitted(Set<FixedRule> rules, ModelWriter out) throws IOException {
        if (!rules.isEmpty()) {
            List<String> names = rules.stream().map(FixedRule::name).sorted().toList();
            out.section("OMIT", to -> to.writeTexts(names));
        }
    }

    /** Reads the section {@code OMIT}; throws {@link IllegalArgumentException} for an unknown rule. */
    public static Set<FixedRule> readOmitted(ModelContainer file) {
        Set<FixedRule> rules = EnumSet.noneOf(FixedRule.class);
        for (String name :
                file.optional("OMIT", from -> from.readTexts("omitted rules")).orElse(List.of())) {
            rules.add(FixedRule.valueOf(name));
        }
        return Collections.unmodifiableSet(rules);
    }
}
