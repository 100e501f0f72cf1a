package org.parasift.cli.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import org.parasift.cli.output.OutputFolder;
import org.parasift.cli.output.RecordOutput;
import org.parasift.io.internal.write.OriginalText;
import org.parasift.train.corpus.InputException;
import org.parasift.train.io.IoMessages;
import org.parasift.train.io.MalformedDataException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores original texts from cleaned ones and what {@code clean --removed} has kept. */
@Command(
        name = "restore",
        description = "Puts what was cleaned and what was removed together again, byte for byte: text, JSONL, or the"
                + " files of a folder.",
        footer = """

                Examples:
                  parasift clean article.txt --removed removed.jsonl > clean.txt
                  parasift restore clean.txt --removed removed.jsonl | cmp - article.txt
                  parasift clean in.jsonl --to jsonl --removed removed.jsonl -o clean.jsonl
                  parasift restore clean.jsonl --removed removed.jsonl | cmp - in.jsonl
                  parasift clean articles/ --removed removed.jsonl --out-dir clean/
                  parasift restore clean/ --removed removed.jsonl --out-dir again/""")
final class RestoreCommand extends Verb {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Parameters(
            paramLabel = "CLEANED",
            description = "What clean wrote: a file, the folder of --out-dir, or - for standard input.")
    private String cleaned = "-";

    @Option(
            names = "--removed",
            required = true,
            paramLabel = "FILE",
            description = "What clean --removed wrote; - for standard input.")
    private Path removed = Path.of("");

    @Mixin
    private final SingleOutputOption output = new SingleOutputOption();

    @Option(
            names = "--out-dir",
            paramLabel = "FOLDER",
            description =
                    "Write the files of a cleaned folder there, under their names (default: one after the other).")
    private @Nullable Path folder;

    private long number;
    private int code = ExitCode.DONE;

    @Override
    int run() throws IOException {
        boolean fromFolder = !cleaned.equals("-") && Files.isDirectory(Path.of(cleaned));
        check(folder == null || fromFolder, "--out-dir needs the folder that clean --out-dir wrote");
        check(folder == null || !output.toFile(), "--out-dir and -o exclude each other");
        check(!(cleaned.equals("-") && OutputOptions.isDash(removed)), "one of the two must be a file");
        if (folder != null) {
            try (OutputFolder into = OutputFolder.open(folder, "")) {
                fromFolder((name, text) -> into.write(name, text));
            }
        } else {
            output.write(console, out -> {
                if (fromFolder) {
                    fromFolder((name, text) -> out.write(text));
                } else {
                    fromFile(out);
                }
            });
        }
        return code;
    }

    /** Where the originals go. */
    private interface Sink {
        void write(String name, byte[] original) throws IOException;
    }

    private void fromFolder(Sink sink) throws IOException {
        try (BufferedReader lines = open(removed.toString())) {
            for (JsonNode record = next(lines); record != null; record = next(lines)) {
                if (isLost(record)) {
                    continue;
                }
                String name = record.path("file").asText();
                Path file = Path.of(cleaned).resolve(name).normalize();
                if (name.isEmpty() || !file.startsWith(Path.of(cleaned).normalize())) {
                    throw mismatch("a line without the name of a file");
                }
                try {
                    String kept = Files.readString(file);
                    sink.write(
                            name,
                            encoded(
                                    record,
                                    isJson(record)
                                            ? OriginalText.ofLine(record, kept.replaceFirst("\n\\z", ""))
                                            : OriginalText.of(record, kept)));
                } catch (MalformedDataException e) {
                    throw mismatch(String.valueOf(e.getMessage()));
                } catch (CharacterCodingException e) {
                    throw mismatch(name + " is not UTF-8");
                } catch (IOException e) {
                    throw new IOException(IoMessages.of(file.toString(), e), e);
                }
            }
        }
    }

    private void fromFile(RecordOutput out) throws IOException {
        try (BufferedReader kept = open(cleaned);
                BufferedReader lines = open(removed.toString())) {
            for (JsonNode record = next(lines); record != null; record = next(lines)) {
                if (isJson(record)) {
                    String line = line(kept);
                    if (line == null) {
                        throw mismatch("fewer lines than clean has left");
                    }
                    if (record.has("source")) {
                        out.write(
                                Base64.getDecoder().decode(record.path("source").asText()));
                    } else if (!isLost(record)) {
                        out.write(encoded(record, OriginalText.ofLine(record, line)));
                    }
                } else if (!record.has("id")) {
                    out.write(record.path("before").asText());
                } else if (!isLost(record)) {
                    out.write(encoded(
                            record,
                            OriginalText.of(
                                    record, chars(kept, record.path("kept").asInt()))));
                }
            }
            if (kept.read() >= 0) {
                throw mismatch("text that no line accounts for");
            }
        } catch (MalformedDataException e) {
            throw mismatch(String.valueOf(e.getMessage()));
        }
    }

    /** The bytes that the original had. */
    private byte[] encoded(JsonNode record, String original) {
        String encoding = record.path("encoding").asText("UTF-8");
        try {
            return original.getBytes(Charset.forName(encoding));
        } catch (IllegalArgumentException e) {
            throw mismatch("the encoding " + InputException.quote(encoding));
        }
    }

    private static boolean isJson(JsonNode record) {
        return record.path("to").asText().equals("jsonl");
    }

    /** A record that could not be read then cannot be restored now. */
    private boolean isLost(JsonNode record) {
        boolean lost = record.path("status").asText().equals("error");
        if (lost) {
            console.counts().fail(record.path("reason").asText());
            console.complain("not restored, for clean could not read it: "
                    + record.path("reason").asText());
            code = ExitCode.BAD_INPUT;
        }
        return lost;
    }

    private @Nullable JsonNode next(BufferedReader lines) throws IOException {
        String line = line(lines);
        if (line == null) {
            return null;
        }
        number++;
        console.counts().add(1);
        try {
            JsonNode record = JSON.readTree(line);
            boolean whole = record.has("kept")
                    && record.has("original")
                    && record.path("spans").isArray();
            if (whole || record.has("reason") || record.has("before")) {
                return record;
            }
        } catch (JsonProcessingException e) {
            // Refused below, like JSON that clean did not write.
        }
        throw mismatch("a line that clean did not write");
    }

    /** The chars up to the next line feed; a carriage return may stand inside of JSON. */
    private static @Nullable String line(BufferedReader from) throws IOException {
        int c = from.read();
        if (c < 0) {
            return null;
        }
        StringBuilder line = new StringBuilder();
        for (; c >= 0 && c != '\n'; c = from.read()) {
            line.append((char) c);
        }
        return line.toString();
    }

    private static String chars(BufferedReader kept, int count) throws IOException {
        char[] chars = new char[Math.max(0, count)];
        for (int read = 0; read < chars.length; ) {
            int more = kept.read(chars, read, chars.length - read);
            if (more < 0) {
                throw new MalformedDataException(0, "less text than clean has left");
            }
            read += more;
        }
        return new String(chars);
    }

    private InputException mismatch(String found) {
        return new InputException(removed.toString(), number, found, "the file that belongs to " + cleaned);
    }

    private BufferedReader open(String name) throws IOException {
        try {
            InputStream in = name.equals("-") ? console.in() : Files.newInputStream(Path.of(name));
            return new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new IOException(IoMessages.of(name, e), e);
        }
    }
}
