package org.parasift.io.internal.files;

import java.util.regex.Pattern;

/** Keeps the record limit out of the comparison that decides whether a run may be resumed. */
public final class RecordLimit {
    private static final Pattern IN_OPTIONS = Pattern.compile(", largestRecord=\\d+");

    private RecordLimit() {}

    /** Removes the limit from a run's settings. It depends on the heap size, which a user raises before resuming. */
    public static String removeFrom(String settings) {
        return IN_OPTIONS.matcher(settings).replaceAll("");
    }
}
