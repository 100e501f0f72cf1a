package org.parasift.io.internal.objects;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.internal.record.JsonExcerpt;
import org.parasift.io.internal.record.JsonExcerpt.Layout;
import org.parasift.io.internal.record.JsonExcerpt.Place;
import org.parasift.io.internal.stream.ByteWindow;
import org.parasift.io.internal.stream.Decompression;

/** Cuts the current piece of a {@link JsonSequence} out of its file, and finds the file's layout. Not thread-safe. */
final class JsonExcerpts {
    private final JsonSequence objects;
    private final ByteWindow window;
    private final String fileName;
    private @Nullable Layout layout;
    private boolean mayWait;

    JsonExcerpts(JsonSequence objects, ByteWindow window, String fileName) {
        this.objects = objects;
        this.window = window;
        this.fileName = fileName;
    }

    /** Sets whether to wait for the end of the input after a first value that may be a whole {@link Layout#DOCUMENT}. */
    void waitForEnd(boolean waits) {
        mayWait = waits;
    }

    /** Returns the excerpt of the current piece, which may be a table of several records. */
    JsonExcerpt take(String body, boolean holdsSeveral) throws IOException {
        Layout own = layout(holdsSeveral);
        return new JsonExcerpt(
                objects.takeBetween(), body, window.raw(objects.end(), objects.next()), "", own, Place.OTHER);
    }

    /** Notes that the current piece is a wrapper. It decides the layout if only descriptions of an export precede it. */
    void noteWrapper(boolean followsDescriptions) throws IOException {
        layout = followsDescriptions ? null : layout;
        layout(true);
    }

    /** Returns whether the file is known to have one record per line. */
    boolean isRecordLines() {
        return layout == Layout.RECORD_LINES;
    }

    /** Returns the file's layout, which the first piece decides. */
    private Layout layout(boolean holdsSeveral) throws IOException {
        if (layout == null) {
            String name = Decompression.withoutSuffix(fileName).toLowerCase(Locale.ROOT);
            boolean namedJson = name.endsWith(".json");
            boolean namedLines = !namedJson && Format.of(name).equals(Optional.of(Format.JSONL));
            boolean isLine = !objects.isInArray() && !window.contains("\n", objects.end() - window.start());
            if (isLine && namedLines) {
                layout = holdsSeveral ? Layout.WRAPPER_LINES : Layout.RECORD_LINES;
            } else if (isLine && !holdsSeveral) {
                layout = namedJson && isOnlyValue() ? Layout.DOCUMENT : Layout.RECORD_LINES;
            } else {
                boolean isOnly = !namedLines && (objects.isInArray() || isOnlyValue());
                layout = isOnly ? Layout.DOCUMENT : Layout.SEQUENCE;
            }
        }
        return layout;
    }

    private boolean isOnlyValue() throws IOException {
        return mayWait && objects.isLast();
    }
}
