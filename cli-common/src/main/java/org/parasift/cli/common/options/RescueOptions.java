package org.parasift.cli.common.options;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.TextDecoder;
import org.parasift.io.internal.write.Rescue;
import org.parasift.token.Tokenizer;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Options that keep or drop single articles in place of the topic filter. */
public final class RescueOptions {

    @Option(
            names = "--keep-ids",
            paramLabel = "FILE",
            description =
                    "Exempt the articles with these ids, one per line and with or without quotes, from the topic filter. Their boilerplate is still"
                            + " removed. Can be repeated.")
    private List<Path> idFiles = new ArrayList<>();

    @Option(
            names = "--keep-articles-with",
            paramLabel = "PHRASE",
            converter = Phrase.class,
            description =
                    "Exempt the articles whose text, title or exported fields contain this phrase, as --keep-ids does. Can be repeated.")
    private List<String> phrases = new ArrayList<>();

    @Option(
            names = "--drop-ids",
            paramLabel = "FILE",
            description =
                    "Drop the articles with these ids as off-topic, one id per line and with or without quotes. Only --keep-ids"
                            + " overrides this. Can be repeated.")
    private List<Path> droppedIdFiles = new ArrayList<>();

    /** Accepts a phrase that contains a word. */
    public static final class Phrase implements ITypeConverter<String> {
        @Override
        public String convert(String phrase) {
            if (!hasWord(phrase)) {
                throw new TypeConversionException("'" + phrase + "' has no word (expected a phrase)");
            }
            return phrase;
        }

        public static boolean hasWord(String phrase) {
            return !Tokenizer.standard().tokenize(phrase).isEmpty();
        }
    }

    /** Reads the id files. */
    public Rescue read() throws IOException {
        return new Rescue(ids(idFiles), List.copyOf(phrases), ids(droppedIdFiles));
    }

    private static Set<String> ids(List<Path> files) throws IOException {
        Set<String> ids = new LinkedHashSet<>();
        for (Path file : files) {
            lines(file).stream().map(Rescue::key).filter(id -> !id.isEmpty()).forEach(ids::add);
        }
        return ids;
    }

    /** Reads a list file in UTF-8, or in the charset of its byte order mark. */
    public static List<String> lines(Path file) throws IOException {
        try {
            return new TextDecoder(Optional.empty(), false)
                    .decodeFile(Files.readAllBytes(file), Optional.empty())
                    .lines()
                    .toList();
        } catch (MalformedDataException e) {
            throw InputFiles.invalid(
                    file.toString(),
                    new MalformedDataException(e.line(), e.problem().withRemedy("save the file as UTF-8")));
        } catch (IOException e) {
            throw new IOException(IoMessages.of(file.toString(), e), e);
        }
    }
}
