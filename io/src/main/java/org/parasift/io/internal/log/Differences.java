package org.parasift.io.internal.log;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.StringJoiner;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.stream.MalformedDataException;

/**
 * The edits that turn a record's output back into its input, whatever the two formats are. Each is a JSON array with the start
 * and end of a range of the output, and what the input had there.
 *
 * <pre>
 * 7,"Talks resumed.␊Share this"   written as   7,"Talks resumed.␊"   has the edits   [[18, 18, "Share this"]]
 * </pre>
 *
 * After a difference, the search looks for the nearest piece of the output that the input has too. Its result is always right,
 * though not always the shortest, and takes about linear time.
 */
final class Differences {
    /** The length of such a piece. */
    private static final int ANCHOR = 16;

    private final String output;
    private final String input;
    private int inOutput;
    private int inInput;

    private Differences(String output, String input) {
        this.output = output;
        this.input = input;
    }

    /** Returns the edits as a JSON array. */
    static String between(String output, String input) {
        Differences texts = new Differences(output, input);
        StringJoiner edits = new StringJoiner(", ", "[", "]");
        while (texts.skipEqual()) {
            int start = texts.inOutput;
            int from = texts.inInput;
            texts.skipDifferent();
            edits.add("[" + start + ", " + texts.inOutput + ", "
                    + JsonObject.quote(input.substring(from, texts.inInput)) + "]");
        }
        return edits.toString();
    }

    /** Applies edits to an output. Throws {@link MalformedDataException} if they do not fit. */
    static String undo(String output, JsonNode edits) {
        StringBuilder input = new StringBuilder();
        int copied = 0;
        for (JsonNode edit : edits) {
            int start = edit.path(0).asInt();
            int end = edit.path(1).asInt();
            if (start < copied || end < start || end > output.length()) {
                throw new MalformedDataException(0, "edits that do not fit the text");
            }
            input.append(output, copied, start).append(edit.path(2).asText());
            copied = end;
        }
        return input.append(output, copied, output.length()).toString();
    }

    /** Moves to the next difference, and returns false if there is none. */
    private boolean skipEqual() {
        while (inOutput < output.length()
                && inInput < input.length()
                && output.charAt(inOutput) == input.charAt(inInput)) {
            inOutput++;
            inInput++;
        }
        return inOutput < output.length() || inInput < input.length();
    }

    /** Moves to where the texts agree again, searching a range that grows fourfold. */
    private void skipDifferent() {
        long rest = Math.max(output.length() - inOutput, input.length() - inInput);
        for (long range = 4 * ANCHOR; range / 4 <= rest; range *= 4) {
            int limit = (int) Math.min(input.length(), inInput + range + ANCHOR);
            for (long skip = 0; skip <= range && inOutput + skip + ANCHOR <= output.length(); skip += skip / 2 + 1) {
                int anchor = (int) (inOutput + skip);
                int found = input.indexOf(output.substring(anchor, anchor + ANCHOR), inInput, limit);
                if (found >= 0) {
                    moveBefore(anchor, found);
                    return;
                }
            }
        }
        moveBefore(output.length(), input.length());
    }

    /** Moves to the start of the common text that ends at two offsets. */
    private void moveBefore(int outputEnd, int inputEnd) {
        int common = 0;
        while (outputEnd - common > inOutput
                && inputEnd - common > inInput
                && output.charAt(outputEnd - common - 1) == input.charAt(inputEnd - common - 1)) {
            common++;
        }
        inOutput = outputEnd - common;
        inInput = inputEnd - common;
    }
}
