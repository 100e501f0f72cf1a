package org.parasift.spark;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSInputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.apache.hadoop.fs.RemoteIterator;
import org.apache.hadoop.util.functional.RemoteIterators;

/** A simulated file system in which the folder {@code many:///N} contains N one-line articles. */
public final class ManyFiles extends RawLocalFileSystem {
    private static final byte[] TEXT = "The talks go on.\n".getBytes(StandardCharsets.UTF_8);

    @Override
    public URI getUri() {
        return URI.create("many:///");
    }

    @Override
    public boolean exists(Path path) {
        return true;
    }

    @Override
    public FileStatus getFileStatus(Path path) {
        return new FileStatus(TEXT.length, !path.getName().endsWith(".txt"), 1, 0, 0, path);
    }

    @Override
    public RemoteIterator<FileStatus> listStatusIterator(Path folder) {
        return RemoteIterators.remoteIteratorFromIterator(IntStream.range(0, Integer.parseInt(folder.getName()))
                .mapToObj(i ->
                        getFileStatus(new Path(folder, "www.example.org-world-news-2026-03-04-talks-" + i + ".txt")))
                .iterator());
    }

    @Override
    public FSDataInputStream open(Path file, int buffer) throws IOException {
        return new FSDataInputStream(new FSInputStream() {
            private int at;

            @Override
            public int read() {
                return at < TEXT.length ? TEXT[at++] : -1;
            }

            @Override
            public int read(byte[] into, int from, int length) {
                int count = Math.min(length, TEXT.length - at);
                System.arraycopy(TEXT, at, into, from, count);
                at += count;
                return count == 0 && length > 0 ? -1 : count;
            }

            @Override
            public void seek(long to) {
                at = (int) to;
            }

            @Override
            public long getPos() {
                return at;
            }

            @Override
            public boolean seekToNewSource(long to) {
                return false;
            }
        });
    }
}
