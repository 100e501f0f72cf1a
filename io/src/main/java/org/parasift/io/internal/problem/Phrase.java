package org.parasift.io.internal.problem;

import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Part of a message that may mention {@link Setting}s. Immutable.
 *
 * <pre>{@code
 * Phrase.of("replace them with ").plus(Setting.LENIENT)
 * }</pre>
 */
public sealed interface Phrase extends Serializable
        permits Setting, Phrase.Words, Phrase.Assignment, Phrase.Sequence, Phrase.Clauses, Phrase.Together {
    /** Returns the text for a front end, or empty if it lacks a setting that the phrase depends on. */
    Optional<String> in(Wording wording);

    /** Returns the text for a front end, which is empty if it lacks a setting that the phrase depends on. */
    default String text(Wording wording) {
        return in(wording).orElse("");
    }

    /** Returns a phrase that is the same in every front end. */
    static Phrase of(String text) {
        return new Words(text);
    }

    /** Returns the phrase without words. */
    static Phrase none() {
        return new Words("");
    }

    /** Refers to settings, as in {@code see --text-column and --label-column}. */
    static Phrase see(Phrase... settings) {
        return of("see ").plus(clauses(" and ", settings));
    }

    /** Joins the clauses that have words in a front end, and leaves out the others. */
    static Phrase clauses(String separator, Phrase... clauses) {
        return new Clauses(separator, List.of(clauses));
    }

    /** Mentions settings that must all be given. */
    static Phrase together(List<Phrase> settings) {
        return new Together(List.copyOf(settings));
    }

    /** Appends a phrase. A front end has the result only if it has both parts. */
    default Phrase plus(Phrase next) {
        return new Sequence(this, next);
    }

    /** Appends a text. */
    default Phrase plus(String text) {
        return plus(of(text));
    }

    /** The value of a setting, and whether it is a name from the user's data. */
    record Value(String text, boolean isName) implements Serializable {}

    /** Plain text. */
    record Words(String text) implements Phrase {
        @Override
        public Optional<String> in(Wording wording) {
            return Optional.of(text);
        }
    }

    /** A setting with a value. */
    record Assignment(Setting setting, Value value) implements Phrase {
        @Override
        public Optional<String> in(Wording wording) {
            return wording.name(setting, Optional.of(value));
        }
    }

    /** Two phrases that make sense only as a whole. */
    record Sequence(Phrase first, Phrase second) implements Phrase {
        @Override
        public Optional<String> in(Wording wording) {
            return first.in(wording).flatMap(start -> second.in(wording).map(start::concat));
        }
    }

    /** Phrases that each make sense without the others. */
    record Clauses(String separator, List<Phrase> clauses) implements Phrase {
        @Override
        public Optional<String> in(Wording wording) {
            return texts(clauses, wording).reduce((left, right) -> left + separator + right);
        }
    }

    /** Settings that are given at once. */
    record Together(List<Phrase> settings) implements Phrase {
        @Override
        public Optional<String> in(Wording wording) {
            return texts(settings, wording).reduce(wording::both);
        }
    }

    private static Stream<String> texts(List<Phrase> phrases, Wording wording) {
        return phrases.stream().flatMap(phrase -> phrase.in(wording).stream()).filter(text -> !text.isEmpty());
    }
}
