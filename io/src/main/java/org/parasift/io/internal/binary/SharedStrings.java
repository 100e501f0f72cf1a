package org.parasift.io.internal.binary;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import javax.xml.stream.XMLStreamException;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;

/** The string table of a workbook. It holds the text of all cells, so only its offsets are kept in memory. */
final class SharedStrings implements Closeable {
    private final FileChannel file;
    private long[] offsets = new long[1 << 10];
    private int count;

    SharedStrings() throws IOException {
        file = TemporaryFile.open();
    }

    void load(OfficePart part, RowSource.Limits limits) throws IOException, XMLStreamException {
        OutputStream out = new BufferedOutputStream(Channels.newOutputStream(file), 1 << 16);
        while (part.find("si", "")) {
            byte[] bytes = part.richText().getBytes(StandardCharsets.UTF_8);
            out.write(bytes);
            if (++count == offsets.length) {
                limits.check(3L * Long.BYTES * count, 0);
                offsets = Arrays.copyOf(offsets, 2 * count);
            }
            offsets[count] = offsets[count - 1] + bytes.length;
            part.release();
        }
        out.flush();
        part.finish();
    }

    String get(int index) throws IOException {
        if (index < 0 || index >= count) {
            throw new ProblemException(Problem.of("a damaged workbook").because("no shared string " + index));
        }
        int length = (int) (offsets[index + 1] - offsets[index]);
        return new String(TemporaryFile.read(file, offsets[index], length), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
