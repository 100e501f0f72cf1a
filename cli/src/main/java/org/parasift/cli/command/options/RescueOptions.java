package org.parasift.cli.command.options;

import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.parasift.classify.ArticleCleaner;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.Figures;
import org.parasift.token.Tokenizer;
import org.parasift.train.corpus.InputException;
import org.parasift.train.io.IoMessages;
import org.parasift.train.io.TextDecoder;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Options that exempt single articles from the topic filter. */
public final class RescueOptions {
    @Option(
            names = "--keep-ids",
            paramLabel = "FILE",
            description =
                    "Exempt the articles with these ids, one per line, from the topic filter. Their boilerplate is still"
                            + " removed. Can be repeated.")
    private List<Path> idFiles = new ArrayList<>();

    @Option(
            names = "--keep-articles-with",
            paramLabel = "PHRASE",
            converter = Phrase.class,
            description =
                    "Exempt the articles whose text or title contains this phrase, as --keep-ids does. Can be repeated.")
    private List<String> phrases = new ArrayList<>();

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
        Set<String> ids = new LinkedHashSet<>();
        for (Path file : idFiles) {
            lines(file).stream().map(Rescue::key).filter(id -> !id.isEmpty()).forEach(ids::add);
        }
        return new Rescue(ids, List.copyOf(phrases));
    }

    /** Reads a list file in any charset that can be detected, with or without a byte order mark. */
    public static List<String> lines(Path file) throws IOException {
        try {
            return new TextDecoder(true, false)
                    .decodeFile(Files.readAllBytes(file), Optional.empty())
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new IOException(IoMessages.of(file.toString(), e), e);
        }
    }

    /** The exemptions. Immutable, and can be sent to Spark executors. */
    @SuppressWarnings("serial") // the collections are serializable
    public static final class Rescue implements Serializable {
        /** No exemptions. */
        public static final Rescue NONE = new Rescue(new LinkedHashSet<>(), List.of());

        private static final long serialVersionUID = 1;
        private static final Pattern LINE_BREAK = Pattern.compile("\\r\\n?|\\n");
        private static final int MAX_SHOWN = 5;

        private final Set<String> ids;
        private final String[] phrases;

        private Rescue(Set<String> ids, List<String> phrases) {
            this.ids = ids;
            this.phrases = phrases.toArray(String[]::new);
        }

        /** Returns an id as it appears on one line of a list. */
        private static String key(String id) {
            return LINE_BREAK.matcher(id).replaceAll(" ").strip();
        }

        public ArticleCleaner applyTo(ArticleCleaner cleaner) {
            return isEmpty()
                    ? cleaner
                    : cleaner.keepArticlesIf(article -> lists(article.id())).keepArticlesWith(phrases);
        }

        public boolean isEmpty() {
            return ids.isEmpty() && phrases.length == 0;
        }

        public boolean hasIds() {
            return !ids.isEmpty();
        }

        /** Returns whether an id file lists a record's id. */
        public boolean lists(String id) {
            return hasIds() && ids.contains(key(id));
        }

        /** Warns about the listed ids that are not among those found in the input. */
        public void tellUnmatched(Console console, Collection<String> found) {
            Set<String> missing = new LinkedHashSet<>(ids);
            found.forEach(id -> missing.remove(key(id)));
            if (!missing.isEmpty()) {
                console.complain("--keep-ids: " + Figures.count(missing.size(), "id") + " matched no record: "
                        + missing.stream()
                                .limit(MAX_SHOWN)
                                .map(InputException::quote)
                                .collect(Collectors.joining(", "))
                        + (missing.size() > MAX_SHOWN ? ", …" : ""));
            }
        }

        /** Identifies the exemptions in the checkpoint of an interrupted run. */
        public String text() {
            return isEmpty()
                    ? ""
                    : " rescue " + ids.hashCode() + " " + List.of(phrases).hashCode();
        }
    }
}
