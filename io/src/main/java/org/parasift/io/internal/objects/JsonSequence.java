package org.parasift.io.internal.objects;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.field.RecordOptions;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.MalformedDataException;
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
    /** The bytes of the UTF-8 mark, which concatenated files may contain, as ISO 8859-1. */
    private static final String BYTE_ORDER_MARK = "\u00EF\u00BB\u00BF";

    /** Each level of wrappers parses its contents again, so their depth is limited. */
    private static final int MAX_DEPTH = 32;

    private final ByteWindow window;
    private final long largest;
    private final Notices notices;
    private final String name;
    private final StringBuilder between = new StringBuilder();
    private final Deque<Wrapper> wrappers = new ArrayDeque<>();

    /** The parser of the array that is being read, and the line of its opening bracket. */
    private @Nullable JsonTokens array;

    private long arrayLine;
    private boolean arrayFollowsLines;

    /** The line at the start of the window. */
    private long line;

    private boolean onePerLine;
    private boolean ended;

    // The current piece. Its size includes the line terminator.
    private long pieceLine;
    private int objectSize;
    private int size;
    private long lineFeeds;
    private boolean isInArray;
    private String problem = "";
    private String head = "";

    private record Wrapper(long base, Iterator<Integer> starts, long end, boolean isKeyed) {}

    /** Creates the sequence of a file, given the text that precedes it. */
    public JsonSequence(ByteWindow window, RecordOptions options, Notices notices, String before) {
        this.window = window;
        this.largest = options.largest();
        this.name = options.name();
        this.notices = notices;
        this.line = options.firstLine();
        this.between.append(before);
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
        window.pass(next());
        line += lineFeeds;
        size = 0;
        objectSize = 0;
        lineFeeds = 0;
        problem = "";
        head = "";
        isInArray = true;
        if (nextInWrapper()) {
            readObject(stalled);
            return true;
        }
        if (array != null && readElement(array, false, stalled)) {
            return true;
        }
        while (!ended && passBetween()) {
            pieceLine = line;
            isInArray = window.bytes()[window.start()] == '[';
            if (!isInArray) {
                if (!onePerLine || !readLine(isObject)) {
                    readObject(stalled);
                }
                return true;
            }
            array = new JsonTokens(window, largest, () -> false, this::drop);
            arrayLine = line;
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
            Wrapper wrapper = wrappers.element();
            boolean more = wrapper.starts.hasNext();
            pass((int) ((more ? wrapper.base + wrapper.starts.next() : wrapper.end) - window.offset(window.start())));
            if (more) {
                pieceLine = line;
                return true;
            }
            wrappers.pop();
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
        if (window.size() == 0 || window.bytes()[window.end() - 1] != '\n' || lineFeeds(0, window.size()) > 1) {
            return false;
        }
        String text = window.raw(window.start(), window.end()).strip();
        boolean continues = text.isEmpty() || "{[,:".indexOf(text.charAt(text.length() - 1)) >= 0;
        return (onePerLine || !continues) && stalled.getAsBoolean();
    }

    /** Takes the next element of an array. Returns false at its end. */
    private boolean readElement(JsonTokens elements, boolean isFirst, BooleanSupplier stalled) throws IOException {
        boolean hasObjects = !isFirst;
        pieceLine = line;
        try {
            JsonToken token = elements.nextValue();
            if (token == null && head.isEmpty()) {
                passInArray(elements.skipValue());
                closeArray(elements);
                return false;
            }
            hasObjects |= token == JsonToken.START_OBJECT || token == JsonToken.VALUE_NULL;
            if (token != null && hasObjects) {
                passInArray(elements.tokenStart());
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

    /** Passes the brackets, commas and comments before an element. */
    private void passInArray(int count) {
        String text = window.raw(window.start(), window.start() + count);
        text.lines()
                .filter(part -> part.contains("#") || part.contains("/"))
                .forEach(comment -> notices.add("skipped comment lines", name));
        pass(count);
        pieceLine = line;
    }

    /** Takes what is left of a damaged array. */
    private void takeDamaged(JsonTokens elements, String error, BooleanSupplier stalled) throws IOException {
        closeArray(elements);
        if (head.isEmpty()) {
            // In [{…},{…} the input ends between elements.
            if (!passBetween()) {
                pieceLine = line;
                problem = "the file ends inside an array, so it may be cut off" + IoMessages.REST_UNREAD;
                return;
            }
            pieceLine = line;
            // In {…}␊[{…},␊{…}␊{…} Jackson fails in the last line, which is an intact record.
            if (arrayFollowsLines && between.toString().endsWith("\n") && startsWith("{")) {
                pieceLine = arrayLine;
                problem = "an unclosed array among JSON Lines, so the line may be cut off" + IoMessages.LINE_UNREAD;
                return;
            }
        }
        // Even among JSON Lines, the later lines of a pretty-printed array may hold nested objects, which are not
        // records.
        if (elements.spansLines() || line > arrayLine) {
            takeRest(error, stalled);
        } else {
            takeLine();
            problem = error + IoMessages.LINE_UNREAD;
        }
    }

    private void closeArray(JsonTokens elements) throws IOException {
        array = null;
        elements.close();
    }

    /** Passes whitespace, commas, comment lines and Markdown code fences. Returns false at the end of the input. */
    private boolean passBetween() throws IOException {
        while (has(1)) {
            byte first = window.bytes()[window.start()];
            if (JsonTokens.isBlank(first) || first == ',') {
                passBlanks();
            } else if (startsWith(BYTE_ORDER_MARK)) {
                pass(BYTE_ORDER_MARK.length());
            } else if (startsWith("#") || startsWith("//") || startsWith("```")) {
                notices.add("skipped comment lines", name);
                int length = 1;
                while (has(length + 1) && !window.isLineEnd(length)) {
                    length++;
                }
                pass(length);
            } else {
                return true;
            }
        }
        return false;
    }

    /** Passes the whitespace and commas that have arrived. Beyond the record limit, they are no longer kept. */
    private void passBlanks() {
        int count = 1;
        for (byte[] bytes = window.bytes(); count < window.size(); count++) {
            byte next = bytes[window.start() + count];
            if (!JsonTokens.isBlank(next) && next != ',') {
                break;
            }
        }
        int kept = between.length();
        pass(count);
        if (kept > largest) {
            between.setLength(kept);
        }
    }

    private boolean startsWith(String prefix) throws IOException {
        for (int i = 0; i < prefix.length(); i++) {
            if (!has(i + 1) || window.bytes()[window.start() + i] != (byte) prefix.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Reads until the window has this many bytes. Returns false if the input ends before. */
    private boolean has(int count) throws IOException {
        while (window.size() < count && window.fill()) {}
        return window.size() >= count;
    }

    /** Takes everything up to the next line terminator. */
    private void takeLine() throws IOException {
        int length = 0;
        for (; has(length + 1) && window.bytes()[window.start() + length] != '\n'; length++) {
            if (length > largest) {
                drop(length);
                length = 0;
            }
        }
        boolean hasReturn = length > 0 && has(length + 1) && window.bytes()[window.start() + length - 1] == '\r';
        take(hasReturn ? length - 1 : length, false);
    }

    /** Ends the file with a failed piece, which keeps the unread bytes for {@code restore} if they are within the limit. */
    private void takeRest(String error, BooleanSupplier stalled) throws IOException {
        while (window.size() <= largest && !window.ended() && !stalled.getAsBoolean() && window.fill()) {}
        if (head.isEmpty() && window.ended() && window.size() <= largest) {
            size = window.size();
            objectSize = size;
        }
        problem = error + IoMessages.REST_UNREAD;
        ended = true;
    }

    /** Makes this many bytes the current piece, together with the end of their line outside arrays. */
    private void take(int count, boolean mayHaveLineFeeds) throws IOException {
        objectSize = count;
        size = isInArray ? count : afterLineEnd(count);
        lineFeeds = lineFeeds(mayHaveLineFeeds ? 0 : count, size);
        onePerLine = lineFeeds == 1 && !isInArray;
        if (count > largest || !head.isEmpty()) {
            drop(size);
            size = 0;
            objectSize = 0;
            lineFeeds = 0;
            problem = RecordOptions.tooLarge(largest);
        }
    }

    /** Returns the distance after the line terminator if only whitespace precedes it, or else {@code from}. */
    private int afterLineEnd(int from) throws IOException {
        int at = from;
        while (has(at + 1)) {
            byte b = window.bytes()[window.start() + at++];
            if (b == '\n' || !JsonTokens.isBlank(b)) {
                return b == '\n' ? at : from;
            }
        }
        return at;
    }

    /** Records this many bytes as text between objects. */
    private void pass(int count) {
        between.append(new String(window.bytes(), window.start(), count, StandardCharsets.UTF_8));
        line += lineFeeds(0, count);
        window.pass(window.start() + count);
    }

    /** Discards this many bytes of an oversized piece, except for its {@link #head}. */
    private void drop(int count) {
        if (head.isEmpty()) {
            int length = Math.min(window.size(), OversizedObject.HEAD);
            head = new String(window.bytes(), window.start(), length, StandardCharsets.UTF_8);
        }
        line += lineFeeds(0, count);
        window.pass(window.start() + count);
    }

    /** Counts the line feeds between two distances from the start of the window. */
    private long lineFeeds(int from, int to) {
        byte[] bytes = window.bytes();
        long count = 0;
        for (int i = window.start() + from; i < window.start() + to; i++) {
            count += bytes[i] == '\n' ? 1 : 0;
        }
        return count;
    }

    /** Replaces the current object with the objects inside it that begin at these byte offsets, and whose keys may be their ids. */
    void open(List<Integer> starts, boolean isKeyed) {
        if (wrappers.size() == MAX_DEPTH) {
            throw new MalformedDataException(0, "deeply nested articles", "at most " + MAX_DEPTH + " levels");
        }
        long base = window.offset(window.start());
        wrappers.push(new Wrapper(base, starts.iterator(), base + size, isKeyed));
        size = 0;
        lineFeeds = 0;
    }

    /** Returns why the piece cannot be parsed, or an empty string. */
    public String problem() {
        return problem;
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
        return !wrappers.isEmpty() && wrappers.element().isKeyed;
    }

    /** Returns whether an open wrapper has another object, which has then arrived. */
    boolean hasMoreInWrapper() {
        return wrappers.stream().anyMatch(wrapper -> wrapper.starts.hasNext());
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
                && has(at + 1)
                && JsonTokens.isBlank(window.bytes()[window.start() + at])) {
            at++;
        }
        return ended || !has(at + 1);
    }

    /** Keeps text that turned out to be no record, before the text that has been passed since. */
    void putBack(String text) {
        between.insert(0, text);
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
        String taken = between.toString();
        between.setLength(0);
        return taken;
    }
}
