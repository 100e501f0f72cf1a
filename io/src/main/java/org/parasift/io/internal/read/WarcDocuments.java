package org.parasift.io.internal.read;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.io.document.Format;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.Charsets;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;

/**
 * Reads the pages of a WARC or ARC file and the texts of a WET file, named by their URLs. Requests, metadata and responses
 * that are not pages are skipped. A page that cannot be read becomes a failed record.
 */
final class WarcDocuments extends DocumentReader {
    private static final Pattern CHARSET = Pattern.compile("(?i)(?U:\\b)charset\\s*=\\s*[\"']?\\s*([^\\s\"';,]+)");

    private final WarcRecords records;
    private final String idPrefix;

    /** The number of documents returned so far. */
    private long count;

    /** The origin of the document that is being read, once its address has been {@linkplain #originOf identified}. */
    private @Nullable Origin current;

    /** Segmented pages whose last record has not been read, by the id of their first record. */
    private final Map<String, Segments> open = new LinkedHashMap<>();

    /** The total size of the open pages, in bytes. */
    private long held;

    private record Segments(WarcRecords.Entry first, ByteArrayOutputStream block) {
        long size() {
            return first.size() + (long) block.size();
        }
    }

    WarcDocuments(InputStream in, FolderFiles.Entry file, ReadSettings options) throws IOException {
        super(in, file.name(), options, new Notices());
        this.idPrefix = file.id().numberedOr(InputFiles.id(name));
        this.records = new WarcRecords(in, options.largestRecord());
    }

    @Override
    public @Nullable InputDocument next() throws IOException {
        current = null;
        InputDocument next = read();
        if (next instanceof InputDocument.Failed failure) {
            Origin origin = originOf(failure.id());
            next = new InputDocument.Failed(
                    origin.qualifiedIdOr(failure.id()),
                    failure.problem(),
                    origin.qualifiedId().map(Origin.NONE::withQualifiedId).orElse(Origin.NONE));
        }
        count++;
        return next;
    }

    /** A crawl may have several captures of one address. */
    private Origin originOf(String address) {
        if (current == null) {
            current = identified(origin(Format.WARC), address, idPrefix + (count + 1));
        }
        return current;
    }

    private @Nullable InputDocument read() throws IOException {
        while (held <= options.largestRecord()) {
            WarcRecords.Entry record = records.next();
            if (record == null) {
                return open.isEmpty() ? null : unfinished();
            }
            if (records.isDamaged()) {
                return failed(address(record), record.problem().orElseThrow());
            }
            if (address(record).startsWith("metadata:") || isOversizedMedia(record)) {
                continue;
            }
            Optional<InputDocument> document = record.problem().isEmpty()
                    ? document(record)
                    : Optional.of(failed(address(record), record.problem().get()));
            if (document.isPresent()) {
                if (document.get() instanceof InputDocument.Text && record.isTruncated()) {
                    notices.add("a page cut off by the crawler; the remaining part was read", address(record));
                }
                return document.get();
            }
        }
        return unfinished();
    }

    private static boolean isOversizedMedia(WarcRecords.Entry record) {
        if (record.problem().isEmpty()) {
            return false;
        }
        try {
            return !mayBeText(
                    HttpResponse.isAnswer(record.block())
                            ? HttpResponse.parse(record.block()).field("Content-Type")
                            : record.field("Content-Type").replace("application/http", ""));
        } catch (IOException e) {
            return false; // reported as oversized
        }
    }

    /** Reports the oldest open page as incomplete. */
    private InputDocument unfinished() {
        Iterator<Segments> eldest = open.values().iterator();
        Segments page = eldest.next();
        eldest.remove();
        held -= page.size();
        return failed(address(page.first), Problem.of("a segmented page without its last segment"));
    }

    private String address(WarcRecords.Entry record) {
        String address = record.field("WARC-Target-URI").replaceAll("^<|>$", "");
        return address.isEmpty() ? InputFiles.id(name) : address;
    }

    private InputDocument failed(String id, Problem problem) {
        return new InputDocument.Failed(id, problem.at(id).at(InputFiles.shown(name)));
    }

    private Optional<InputDocument> document(WarcRecords.Entry record) {
        if (record.field("WARC-Segment-Number").isEmpty()) {
            return document(record, record.block());
        }
        String origin = record.field("WARC-Segment-Origin-ID");
        String page = origin.isEmpty() ? record.field("WARC-Record-ID") : origin;
        held += open.containsKey(page) ? 0 : record.size();
        Segments segments = open.computeIfAbsent(page, key -> new Segments(record, new ByteArrayOutputStream()));
        if (segments.block.size() + (long) record.block().length <= options.largestRecord()) {
            segments.block.writeBytes(record.block());
            held += record.block().length;
        }
        if (record.field("WARC-Segment-Total-Length").isEmpty()) {
            return Optional.empty();
        }
        open.remove(page);
        held -= segments.size();
        boolean whole = record.field("WARC-Segment-Total-Length").equals(String.valueOf(segments.block.size()));
        return whole
                ? document(segments.first, segments.block.toByteArray())
                : Optional.of(failed(address(segments.first), Problem.of("a segmented page with a missing segment")));
    }

    private Optional<InputDocument> document(WarcRecords.Entry record, byte[] block) {
        String id = address(record);
        try {
            String type = record.field("Content-Type");
            String kind = record.field("WARC-Type").toLowerCase(Locale.ROOT);
            return switch (kind.isEmpty() && HttpResponse.isAnswer(block) ? "response" : kind) {
                case "conversion" -> document(id, block, type.isEmpty() ? "text/plain" : type);
                case "resource" -> document(id, block, type);
                case "response" ->
                    HttpResponse.isAnswer(block) ? answer(record, HttpResponse.parse(block)) : Optional.empty();
                default -> Optional.empty();
            };
        } catch (InvalidInputException e) {
            return Optional.of(new InputDocument.Failed(id, InputFiles.problemOf(e)));
        } catch (IOException | MalformedDataException e) {
            return Optional.of(failed(id, IoMessages.problemOf(e)));
        }
    }

    private Optional<InputDocument> answer(WarcRecords.Entry record, HttpResponse answer) throws IOException {
        boolean page = answer.status() == 200 || answer.status() == 203;
        String type = answer.field("Content-Type");
        if (!page || !mayBeText(type)) {
            return Optional.empty();
        }
        HttpResponse.Content content = answer.content(options, record.isTruncated());
        Optional<InputDocument> document = document(address(record), content.bytes(), type);
        if (content.brokeOff() && !record.isTruncated() && document.orElse(null) instanceof InputDocument.Text) {
            notices.add("a page whose download broke off; the part that arrived was read", address(record));
        }
        return document;
    }

    /** Returns whether a media type is textual or unspecified. */
    private static boolean mayBeText(String type) {
        String base = base(type);
        return base.startsWith("text/")
                || base.contains("html")
                || base.contains("xml")
                || base.equals("application/octet-stream")
                || base.indexOf('/') < 0;
    }

    /** Returns a media type without its parameters. */
    private static String base(String type) {
        return type.replaceFirst("[;,].*", "").strip().toLowerCase(Locale.ROOT);
    }

    private Optional<InputDocument> document(String address, byte[] content, String type) {
        String base = base(type);
        boolean page = base.equals("text/html")
                || base.equals("application/xhtml+xml")
                || (mayBeText(type) && FormatDetector.byContent(content).equals(Optional.of(Format.HTML)));
        if (!page && !base.equals("text/plain")) {
            return Optional.empty();
        }
        Matcher label = CHARSET.matcher(type);
        String charset = label.find() ? label.group(1) : "";
        Origin origin = originOf(address);
        String id = origin.qualifiedIdOr(address);
        String where = InputFiles.shown(name) + ": " + id;
        if (page) {
            return Optional.of(InputDocument.ofPage(
                    id,
                    response(content, charset),
                    options.whole(),
                    Phrase.of(where),
                    origin,
                    notices,
                    options.markdown()));
        }
        boolean known = Charsets.ofLabel(charset).isPresent()
                || Charsets.whyUnavailable(charset).isPresent();
        String text = known || options.encoding().isPresent() ? response(content, charset) : decode(content, where);
        return Optional.of(InputDocument.of(id, text, options.whole(), Phrase.of(where), origin));
    }
}
