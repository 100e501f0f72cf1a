package org.parasift.io.internal.problem;

import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Part of a message that may mention {@link Setting}s and lines of the input. Immutable.
 *
 * <pre>{@code
 * Phrase.of("replace them with ").plus(Setting.LENIENT)
 * }</pre>
 */
public sealed interface Phrase extends Serializable {
    /** The remedy for a lack of memory. */
    Phrase LARGER_HEAP = of("increase the heap size with ").plus(of(Setting.JVM_OPTION, "-Xmx8g"));

    /** The remedy for an interrupted run that cannot be continued. */
    Phrase START_AGAIN = of("start again without ").plus(Setting.RESUME);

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

    /** Mentions a setting. */
    static Phrase of(Setting setting) {
        return new Mention(setting, null);
    }

    /** Mentions a setting with a number or a keyword, such as {@code csv}. */
    static Phrase of(Setting setting, String value) {
        return new Mention(setting, new Wording.Value(value, false));
    }

    /** Mentions a setting with a name from the user's data, which may be empty. */
    static Phrase naming(Setting setting, String name) {
        return new Mention(setting, new Wording.Value(name, true));
    }

    /** Locates a line of a file, counted from 1, or the whole file if the line is 0. */
    static Phrase line(String file, long line) {
        return line > 0 ? new Line(file, line) : of(file);
    }

    /** Lists those of the settings that a front end has, as in {@code --text-column and --label-column}. */
    static Phrase list(Setting... settings) {
        return new Clauses(" and ", Stream.of(settings).map(Phrase::of).toList());
    }

    /** Returns the phrase without words. */
    static Phrase none() {
        return new Words("");
    }

    /** Refers to settings, as in {@code see --text-column}. */
    static Phrase see(Setting... settings) {
        return of("see ").plus(list(settings));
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

    /** Appends the name of a setting. */
    default Phrase plus(Setting setting) {
        return plus(of(setting));
    }

    /** Appends a text. */
    default Phrase plus(String text) {
        return plus(of(text));
    }

    /** Plain text. */
    record Words(String text) implements Phrase {
        @Override
        public Optional<String> in(Wording wording) {
            return Optional.of(text);
        }
    }

    /** A setting, with or without a value. */
    record Mention(Setting setting, Wording.@Nullable Value value) implements Phrase {
        @Override
        public Optional<String> in(Wording wording) {
            return wording.name(setting, Optional.ofNullable(value));
        }
    }

    /** A line of a file. */
    record Line(String file, long line) implements Phrase {
        @Override
        public Optional<String> in(Wording wording) {
            return Optional.of(wording.line(file, line));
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
