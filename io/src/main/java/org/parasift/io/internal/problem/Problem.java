package org.parasift.io.internal.problem;

import java.io.Serializable;
import java.util.stream.Stream;

/**
 * An error or a warning, which becomes text only when a front end {@linkplain #in words} it. Immutable.
 *
 * <pre>
 * a.csv:7: paragraph 'x' (expected its number; see --paragraph-column); its id is '17'
 * place    cause          expected             remedy                   sequel
 * </pre>
 *
 * @param place the file and any line, or an empty string
 * @param cause what is wrong. If it ends a sentence, the remedy must be one too.
 * @param expected what would have been right, if the cause does not say
 * @param remedy what to do; a front end omits the parts whose settings it does not have
 * @param sequel further facts, each after a semicolon
 * @param kind tells apart the problems that callers react to
 */
public record Problem(String place, Phrase cause, Phrase expected, Phrase remedy, String sequel, Kind kind)
        implements Serializable {
    /** A class of problems. */
    public enum Kind {
        /** Bytes could not be decoded, in whichever charset. */
        UNDECODABLE,
        /** Damage has ended a file or a line, so an unknown number of records were not read. */
        REST_UNREAD,
        /** Several columns or questions fit a field equally well. */
        AMBIGUOUS_FIELD,
        OTHER
    }

    /** Creates a problem without a place or remedy. */
    public static Problem of(String cause) {
        return of(Phrase.of(cause));
    }

    /** Creates a problem whose cause mentions a setting that the user has given. */
    public static Problem of(Phrase cause) {
        return new Problem("", cause, Phrase.none(), Phrase.none(), "", Kind.OTHER);
    }

    /** Creates a problem with an unexpected value. */
    public static Problem of(String found, String expected) {
        return of(found).expecting(Phrase.of(expected));
    }

    /** Returns a copy that says what was expected. */
    public Problem expecting(Phrase value) {
        return new Problem(place, cause, value, remedy, sequel, kind);
    }

    /** Returns a copy with another remedy. */
    public Problem withRemedy(Phrase advice) {
        return new Problem(place, cause, expected, advice, sequel, kind);
    }

    /** Returns a copy with a remedy that is the same in every front end. */
    public Problem withRemedy(String advice) {
        return withRemedy(Phrase.of(advice));
    }

    /** Returns a copy whose remedy refers to settings. */
    public Problem see(Setting... settings) {
        return withRemedy(Phrase.see(settings));
    }

    /** Returns a copy that is located in a file or record, which precedes any place that it has. */
    public Problem at(String where) {
        return new Problem(place.isEmpty() ? where : where + ": " + place, cause, expected, remedy, sequel, kind);
    }

    /** Returns a copy that is located in a line, counted from 1, or in the whole file if the line is 0. */
    public Problem at(String file, long line) {
        return at(line > 0 ? file + ":" + line : file);
    }

    /** Returns a copy whose cause starts with a text. */
    public Problem after(String start) {
        return new Problem(place, Phrase.of(start).plus(cause), expected, remedy, sequel, kind);
    }

    /** Returns a copy that ends with a further fact. */
    public Problem and(String fact) {
        return new Problem(place, cause, expected, remedy, sequel + "; " + fact, kind);
    }

    /** Returns a copy of another kind. */
    public Problem as(Kind other) {
        return new Problem(place, cause, expected, remedy, sequel, other);
    }

    /** Returns a copy that says that the damage has ended the file. */
    public Problem endingFile() {
        return and("the rest of the file was not read").as(Kind.REST_UNREAD);
    }

    /** Returns a copy that says that the damage has ended an array on one line, which is often the whole file. */
    public Problem endingLine() {
        return and("the rest of the line was not read").as(Kind.REST_UNREAD);
    }

    /** Returns whether an unknown number of records after this problem were not read. */
    public boolean leavesRestUnread() {
        return kind == Kind.REST_UNREAD;
    }

    /** Returns whether bytes could not be decoded. */
    public boolean isUndecodable() {
        return kind == Kind.UNDECODABLE;
    }

    /** Returns whether the message differs between front ends. */
    public boolean mentionsSetting() {
        return !toString().equals(in(Wording.NO_SETTINGS))
                || Stream.of(cause, expected)
                        .anyMatch(part -> part.in(Wording.NO_SETTINGS).isEmpty());
    }

    /** Returns the message for a front end. */
    public String in(Wording wording) {
        return (place.isEmpty() ? "" : place + ": ") + withoutPlace(wording);
    }

    /** Returns the message for a front end that shows the place itself. */
    public String withoutPlace(Wording wording) {
        String found = required(cause, wording);
        String wanted = required(expected, wording);
        String advice = remedy.text(wording);
        if (!wanted.isEmpty()) {
            return found + " (expected " + wanted + (advice.isEmpty() ? "" : "; " + advice) + ")" + sequel;
        }
        if (advice.isEmpty()) {
            return found + sequel;
        }
        return found + (found.endsWith(".") ? " " + advice : " (" + advice + ")") + sequel;
    }

    /** Returns a copy that has the message of one front end in all of them, for code that takes no wording. */
    public Problem fixedTo(Wording wording) {
        return new Problem(place, Phrase.of(withoutPlace(wording)), Phrase.none(), Phrase.none(), "", kind);
    }

    /** Returns the message of the command line. */
    @Override
    public String toString() {
        return in(CommandLineWording.OPTIONS);
    }

    /** Unlike a remedy, this part cannot be left out if a front end has no name for a setting. */
    private static String required(Phrase phrase, Wording wording) {
        return phrase.in(wording).orElseGet(() -> phrase.text(CommandLineWording.OPTIONS));
    }
}
