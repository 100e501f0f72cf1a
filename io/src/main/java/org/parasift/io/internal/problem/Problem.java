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
 * @param place the file and any line, or {@link Phrase#none()}
 * @param cause what is wrong. If it ends a sentence, the remedy must be one too.
 * @param detail what follows the cause and differs between records with the same cause, such as an offset
 * @param expected what would have been right, if the cause does not say
 * @param remedy what to do; a front end omits the parts whose settings it does not have
 * @param sequel further facts, each after a semicolon
 * @param kind tells apart the problems that callers react to
 */
public record Problem(
        Phrase place, Phrase cause, String detail, Phrase expected, Phrase remedy, String sequel, Kind kind)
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
        return new Problem(Phrase.none(), cause, "", Phrase.none(), Phrase.none(), "", Kind.OTHER);
    }

    /** Creates the problem that the output of a setting would destroy something. */
    public static Problem overwriting(Setting output, String victim) {
        return of(Phrase.of(output).plus(" would overwrite")).withDetail(" " + victim);
    }

    /** Creates a problem with an unexpected value. */
    public static Problem of(String found, String expected) {
        return of(found).expecting(Phrase.of(expected));
    }

    /** Returns a copy that says what was expected. */
    public Problem expecting(Phrase value) {
        return new Problem(place, cause, detail, value, remedy, sequel, kind);
    }

    /** Returns a copy with a detail, which starts with its separator, as in {@code " at byte 12"}. */
    public Problem withDetail(String text) {
        return new Problem(place, cause, text, expected, remedy, sequel, kind);
    }

    /** Returns a copy with a detail in parentheses. */
    public Problem because(String reason) {
        return withDetail(" (" + reason + ")");
    }

    /** Returns a copy with another remedy. */
    public Problem withRemedy(Phrase advice) {
        return new Problem(place, cause, detail, expected, advice, sequel, kind);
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
    public Problem at(Phrase where) {
        return new Problem(Phrase.clauses(": ", where, place), cause, detail, expected, remedy, sequel, kind);
    }

    /** Does the same for a place that every front end names alike. */
    public Problem at(String where) {
        return at(Phrase.of(where));
    }

    /** Returns a copy that is located in a line, counted from 1, or in the whole file if the line is 0. */
    public Problem at(String file, long line) {
        return at(Phrase.line(file, line));
    }

    /** Returns a copy whose cause starts with a text. */
    public Problem after(String start) {
        return new Problem(place, Phrase.of(start).plus(cause), detail, expected, remedy, sequel, kind);
    }

    /** Returns a copy that ends with a further fact. */
    public Problem and(String fact) {
        return new Problem(place, cause, detail, expected, remedy, sequel + "; " + fact, kind);
    }

    /** Returns a copy of another kind. */
    public Problem as(Kind other) {
        return new Problem(place, cause, detail, expected, remedy, sequel, other);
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

    /** Returns whether the problem has a place. */
    public boolean isLocated() {
        return !place.equals(Phrase.none());
    }

    /** Returns what the problem has in common with similar ones, so that they can be counted together. */
    public String summary() {
        return cause.text(CommandLineWording.OPTIONS);
    }

    /** Returns whether the message differs between front ends. */
    public boolean mentionsSetting() {
        return !toString().equals(in(Wording.NO_SETTINGS))
                || Stream.of(cause, expected)
                        .anyMatch(part -> part.in(Wording.NO_SETTINGS).isEmpty());
    }

    /** Returns the message for a front end. */
    public String in(Wording wording) {
        String where = place.text(wording);
        return (where.isEmpty() ? "" : where + ": ") + withoutPlace(wording);
    }

    /** Returns the message for a front end that shows the place itself. */
    public String withoutPlace(Wording wording) {
        String found = required(cause, wording) + detail;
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
        return new Problem(
                Phrase.of(place.text(wording)),
                Phrase.of(required(cause, wording)),
                detail,
                Phrase.of(required(expected, wording)),
                Phrase.of(remedy.text(wording)),
                sequel,
                kind);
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
