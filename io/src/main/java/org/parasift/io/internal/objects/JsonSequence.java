package org.parasift.io.internal.objects;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.Notices;

/*
 * Jackson finds the values; this class loops over the lines between them. ObjectReader.readValues cannot do both. With
 * Jackson 2.23.1, after the line {"text":"Cut off or {"text": its iterator only throws, and returns none of the intact
 * lines that follow. It also keeps no bytes, which restore needs.
 *
 * After a syntax error, Jackson cannot say whether the next line is a record or a part of the damaged value. Skipping it
 * would lose a record, and reading it would invent one. Each rule that decides this names the input that needs it.
 */

/**
 * Steps through the JSON objects of a stream, whether one per line, pretty-printed or in arrays, and keeps the text between them.
 * Each piece starts at the beginning of the window. A broken line fails alone, but damage to a value that spans lines ends the file.
 */
public final class JsonSequence {
    private final ByteWindow window;
    private final long largest;
    private final JsonCursor cursor;
    private final OpenWrappers wrappers = new OpenWrappers();

    /** The parser of the array that is being read, and the line of its opening bracket. */
    private @Nullable JsonTokens array;

    private long arrayLine;
    private boolean arrayFollowsLines;

    private boolean onePerLine;
    private boolean ended;

    // The current piece. Its size includes the line terminator.
    private long pieceLine;
    private int objectSize;
    private int size;
    private long lineFeeds;
    private boolean isInArray;
    private @Nullable Problem problem;
    private String head = "";

    /** Creates the sequence of a file, given the text that precedes it. */
    public JsonSequence(ByteWindow window, RecordOptions options, Notices notices, String before) {
        this.window = window;
        this.largest = options.largest();
        this.cursor = new JsonCursor(window, options, notices, before);
    }

    /** Moves to the next piece, or returns false at the end. */
    public boolean advance() throws IOException {
        return advance(() -> false, end -> false);
    }

    /**
     * Moves to the next piece, or returns false at the end.
     *
     * @param stalled whether to give up on an unclosed line, because its writer is waiting
     * @param isObject parses the window up to an index. If a line is one object, it need not be searched for its end, which
     *     saves half of the time spent reading JSON Lines.
     */
    boolean advance(BooleanSupplier stalled, IntPredicate isObject) throws IOException {
        cursor.skip(size, lineFeeds);
        size = 0;
        objectSize = 0;
        lineFeeds = 0;
        problem = null;
        head = "";
        isInArray = true;
        if (nextInWrapper()) {
            readObject(stalled);
            return true;
        }
        if (array != null && readElement(array, false, stalled)) {
            return true;
        }
        while (!ended && cursor.passBetween()) {
            pieceLine = cursor.line();
            isInArray = window.bytes()[window.start()] == '[';
            if (!isInArray) {
                if (!onePerLine || !readLine(isObject)) {
                    readObject(stalled);
                }
                return true;
            }
            array = new JsonTokens(window, largest, () -> false, this::drop);
            arrayLine = cursor.line();
            arrayFollowsLines = onePerLine;
            if (readElement(array, true, stalled)) {
                return true;
            }
        }
        return false;
    }

    /** Moves to the next object of an open wrapper, all of which is in the window. Returns false if there is none. */
    private boolean nextInWrapper() {
        while (!wrappers.isEmpty()) {
            OpenWrappers.Stop stop = wrappers.next();
            cursor.pass((int) (stop.offset() - window.offset(window.start())));
            if (stop.isObject()) {
                pieceLine = cursor.line();
                return true;
            }
        }
        return false;
    }

    /** Takes the first line of the window if it has arrived and is one object. */
    private boolean readLine(IntPredicate isObject) throws IOException {
        byte[] bytes = window.bytes();
        int limit = window.end();
        int end = window.start();
        while (end < limit && bytes[end] != '\n') {
            end++;
        }
        if (end == limit || end - window.start() > largest) {
            return false;
        }
        while (JsonTokens.isBlank(bytes[end - 1])) {
            end--;
        }
        if (!isObject.test(end)) {
            return false;
        }
        take(end - window.start(), false);
        return true;
    }

    /** Takes the object at the start of the window, or else its line, whose fault the caller finds by parsing it. */
    private void readObject(BooleanSupplier stalled) throws IOException {
        if (window.bytes()[window.start()] != '{') {
            takeLine();
            return;
        }
        try (JsonTokens object = new JsonTokens(window, largest, () -> isAbandoned(stalled), this::drop)) {
            try {
                object.nextValue();
                take(object.skipValue(), object.isPastFirstLine());
            } catch (JsonProcessingException e) {
                // Among JSON Lines, {"text":"a␊"b" c"} is a record with a stray line break, and intact lines follow it.
                // The lines of an oversized value have left the window, so they cannot be read again.
                if ((onePerLine && head.isEmpty()) ? object.isPrettyPrinted() : object.spansLines()) {
                    takeRest(object.describe(e, pieceLine), stalled);
                } else {
                    takeLine();
                }
            }
        }
    }

    /** Returns whether the window holds one unclosed line whose writer is waiting for an answer. */
    private boolean isAbandoned(BooleanSupplier stalled) {
        if (window.size() == 0 || window.bytes()[window.end() - 1] != '\n' || cursor.lineFeeds(0, window.size()) > 1) {
            return false;
        }
        String text = window.raw(window.start(), window.end()).strip();
        boolean continues = text.isEmpty() || "{[,:".indexOf(text.charAt(text.length() - 1)) >= 0;
        return (onePerLine || !continues) && stalled.getAsBoolean();
    }

    /** Takes the next element of an array. Returns false at its end. */
    private boolean readElement(JsonTokens elements, boolean isFirst, BooleanSupplier stalled) throws IOException {
        boolean hasObjects = !isFirst;
        pieceLine = cursor.line();
        try {
            JsonToken token = elements.nextValue();
            if (token == null && head.isEmpty()) {
                cursor.passInArray(elements.skipValue());
                pieceLine = cursor.line();
                closeArray(elements);
                return false;
            }
            hasObjects |= token == JsonToken.START_OBJECT || token == JsonToken.VALUE_NULL;
            if (token != null && hasObjects) {
                cursor.passInArray(elements.tokenStart());
                pieceLine = cursor.line();
                take(elements.skipValue(), true);
                return true;
            }
        } catch (JsonProcessingException e) {
            if (hasObjects) {
                takeDamaged(elements, elements.describe(e, arrayLine), stalled);
                return true;
            }
        }
        closeArray(elements);
        isInArray = false;
        takeLine(); // such as [1, 2] or [INFO] Done
        return true;
    }

    /** Takes what is left of a damaged array. */
    private void takeDamaged(JsonTokens elements, Problem error, BooleanSupplier stalled) throws IOException {
        closeArray(elements);
        if (head.isEmpty()) {
            // In [{…},{…} the input ends between elements.
            if (!cursor.passBetween()) {
                pieceLine = cursor.line();
                problem = Problem.of("the file ends inside an array, so it may be cut off")
                        .endingFile();
                return;
            }
            pieceLine = cursor.line();
            // In {…}␊[{…},␊{…}␊{…} Jackson fails in the last line, which is an intact record.
            if (arrayFollowsLines && cursor.followsLineFeed() && cursor.startsWith("{")) {
                pieceLine = arrayLine;
                problem = Problem.of("an unclosed array among JSON Lines, so the line may be cut off")
                        .endingLine();
                return;
            }
        }
        // Even among JSON Lines, the later lines of a pretty-printed array may hold nested objects, which are not
        // records.
        if (elements.spansLines() || cursor.line() > arrayLine) {
            takeRest(error, stalled);
        } else {
            takeLine();
            problem = error.endingLine();
        }
    }

    private void closeArray(JsonTokens elements) throws IOException {
        array = null;
        elements.close();
    }

    /** Takes everything up to the next line terminator. */
    private void takeLine() throws IOException {
        int length = 0;
        for (; cursor.has(length + 1) && window.bytes()[window.start() + length] != '\n'; length++) {
            if (length > largest) {
                drop(length);
                length = 0;
            }
        }
        boolean hasReturn = length > 0 && cursor.has(length + 1) && window.bytes()[window.start() + length - 1] == '\r';
        take(hasReturn ? length - 1 : length, false);
    }

    /** Ends the file with a failed piece, which keeps the unread bytes for {@code restore} if they are within the limit. */
    private void takeRest(Problem error, BooleanSupplier stalled) throws IOException {
        while (window.size() <= largest && !window.ended() && !stalled.getAsBoolean() && window.fill()) {}
        if (head.isEmpty() && window.ended() && window.size() <= largest) {
            size = window.size();
            objectSize = size;
        }
        problem = error.endingFile();
        ended = true;
    }

    /** Makes this many bytes the current piece, together with the end of their line outside arrays. */
    private void take(int count, boolean mayHaveLineFeeds) throws IOException {
        objectSize = count;
        size = isInArray ? count : cursor.afterLineEnd(count);
        lineFeeds = cursor.lineFeeds(mayHaveLineFeeds ? 0 : count, size);
        onePerLine = lineFeeds == 1 && !isInArray;
        if (count > largest || !head.isEmpty()) {
            drop(size);
            size = 0;
            objectSize = 0;
            lineFeeds = 0;
            problem = RecordOptions.tooLarge(largest);
        }
    }

    /** Discards this many bytes of an oversized piece, except for its {@link #head}. */
    private void drop(int count) {
        if (head.isEmpty()) {
            int length = Math.min(window.size(), OversizedObject.HEAD);
            head = new String(window.bytes(), window.start(), length, StandardCharsets.UTF_8);
        }
        cursor.skip(count, cursor.lineFeeds(0, count));
    }

    /** Replaces the current object with the objects inside it that begin at these byte offsets, and whose keys may be their ids. */
    void open(List<Integer> starts, boolean isKeyed) {
        wrappers.open(window.offset(window.start()), size, starts, isKeyed);
        size = 0;
        lineFeeds = 0;
    }

    /** Returns why the piece cannot be parsed. */
    public Optional<Problem> problem() {
        return Optional.ofNullable(problem);
    }

    /** Returns the beginning of an oversized piece, or an empty string. */
    String head() {
        return head;
    }

    /** Returns whether the piece is part of an array or a wrapper. */
    boolean isInArray() {
        return isInArray;
    }

    /** Returns whether the window has all bytes of the piece. */
    boolean isComplete() {
        return head.isEmpty() && (!ended || size > 0);
    }

    /** Returns whether the piece is in a wrapper whose keys are ids. */
    boolean isKeyed() {
        return wrappers.isKeyed();
    }

    /** Returns whether an open wrapper has another object, which has then arrived. */
    boolean hasMoreInWrapper() {
        return wrappers.hasObject();
    }

    /** Returns whether the piece is part of a wrapper. */
    boolean isInWrapper() {
        return !wrappers.isEmpty();
    }

    /** Returns whether only whitespace follows the piece. It waits for the input that shows this. */
    boolean isLast() throws IOException {
        int at = size;
        while (!ended
                && at - size <= largest
                && cursor.has(at + 1)
                && JsonTokens.isBlank(window.bytes()[window.start() + at])) {
            at++;
        }
        return ended || !cursor.has(at + 1);
    }

    /** Returns the end of the object. */
    public int end() {
        return window.start() + objectSize;
    }

    /** Returns the end of the object's line, or of the object if more follows on that line. */
    int next() {
        return window.start() + size;
    }

    /** Returns the line where the piece begins, counted from 1. */
    public long line() {
        return pieceLine;
    }

    /** Returns and clears the text before the piece, or at the end of the file. */
    public String takeBetween() {
        return cursor.takeBetween();
    }

    /** Keeps text that turned out to be no record, before the text that has been passed since. */
    void putBack(String text) {
        cursor.putBack(text);
    }
}
