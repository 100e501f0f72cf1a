package org.parasift.io.internal.job;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.record.DataRecord;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.record.SourceRecord;

/** Sums up what a record's result depends on, so that {@code --resume} notices a changed input. */
public final class RecordChecksum {
    private final CRC32C sum = new CRC32C();

    private RecordChecksum() {}

    /** Returns the checksum of a record. */
    public static long of(InputDocument document) {
        RecordChecksum checksum = new RecordChecksum();
        checksum.add(document.ownId()); // a resumed run may add a report, which qualifies the ids
        if (document instanceof InputDocument.Text text) {
            checksum.add(text);
        }
        return checksum.sum.getValue();
    }

    private void add(InputDocument.Text text) {
        Origin origin = text.origin();
        if (origin.json().isEmpty()) {
            add(text.article().text());
        }
        for (SourceRecord record : origin.records()) {
            if (record instanceof JsonObject json) {
                add(json.excerpt().before() + json.excerpt().tail());
                add(json.line());
            } else {
                DataRecord.asRow(record).cells().forEach(this::add);
            }
        }
        if (origin.markup().isPresent()) {
            add(origin.markup().get().metadata().toString());
            if (origin.format() == Format.HTML || origin.format() == Format.MHTML) {
                addMarkup(Path.of(origin.file()));
            }
        }
    }

    /** A record does not keep the markup of its page. */
    private void addMarkup(Path page) {
        try {
            sum.update(Files.isRegularFile(page) ? Files.readAllBytes(page) : new byte[0]);
        } catch (IOException e) {
            add("unreadable"); // the page has been read, so only a resumed run is affected
        }
    }

    private void add(String value) {
        sum.update(value.getBytes(StandardCharsets.UTF_8));
        sum.update(0);
    }
}
