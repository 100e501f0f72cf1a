package org.parasift.io.internal.files;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.parasift.io.internal.stream.BulkFilter;

/** Tracks how much of the input has been read. Not thread-safe. */
public final class ReadProgress {
    private final List<String> names;
    private long count;
    private boolean watched;
    private InputStream now = InputStream.nullInputStream();
    private long all;
    private Runnable idle = () -> {};

    /** Creates a tracker for files and {@value InputFiles#STANDARD_INPUT}, without accessing them. */
    public ReadProgress(List<String> names) {
        this.names = List.copyOf(names);
    }

    /** Returns a file's raw bytes as a stream that counts them. */
    public InputStream counted(InputStream raw, String name) {
        boolean mayBlock = mayBlock(name);
        now = new BulkFilter(raw) {
            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                if (mayBlock && in.available() == 0) {
                    idle.run();
                }
                int read = in.read(into, from, length);
                count += Math.max(0, read);
                return read;
            }
        };
        return now;
    }

    /** Returns whether an input is a pipe or device and an idle action is set. */
    public boolean mayBlock(String name) {
        return watched && !isFile(name);
    }

    /** Sets the action to run before a read that may block. */
    public void onIdle(Runnable action) {
        idle = action;
        watched = true;
    }

    /** Returns whether the current input has bytes that can be read without blocking. */
    public boolean isReady() {
        try {
            return now.available() > 0;
        } catch (IOException e) {
            return false; // the next read reports it
        }
    }

    /** Returns the fraction read, or a negative number if a file's size is unknown. */
    public double share() {
        if (all == 0) {
            all = size();
        }
        return all < 0 ? -1 : Math.min(1, (double) count / Math.max(1, all));
    }

    /** The total size in bytes, or -1 if any input's size is unknown. */
    private long size() {
        boolean known = names.stream().allMatch(ReadProgress::isFile);
        return known ? names.stream().map(File::new).mapToLong(File::length).sum() : -1;
    }

    public static boolean isFile(String name) {
        return !name.equals(InputFiles.STANDARD_INPUT) && new File(name).isFile();
    }
}
