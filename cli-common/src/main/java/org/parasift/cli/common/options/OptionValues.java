package org.parasift.cli.common.options;

import java.io.File;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.internal.file.Destination;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.stream.Charsets;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts and validates option values. */
public final class OptionValues {
    private OptionValues() {}

    /** A non-negative count. */
    public static final class Count implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String value) {
            long count = value.matches("\\+?[0-9]{1,18}") ? Long.parseLong(value) : -1;
            if (count >= 0 && count <= Integer.MAX_VALUE) {
                return (int) count;
            }
            throw new TypeConversionException("'" + value + "' is not a count (expected 0 or more)");
        }
    }

    /** A number of bytes: {@code 64k}, {@code 256m}, {@code 1g}. */
    public static final class Size implements ITypeConverter<Long> {
        private static final Pattern FORM = Pattern.compile("([0-9]{1,10})([kmg]?)");

        @Override
        public Long convert(String value) {
            Matcher form = FORM.matcher(value.toLowerCase(Locale.ROOT));
            long number = form.matches() ? Long.parseLong(form.group(1)) : 0;
            if (number > 0 && number < 1L << 33) {
                int unit = form.group(2).isEmpty() ? 0 : 1 + "kmg".indexOf(form.group(2));
                return number << (10 * unit);
            }
            throw new TypeConversionException("'" + value + "' is not a size (expected 65536, 64k, 256m or 1g)");
        }
    }

    /** A fraction strictly between 0 and 1. */
    public static final class Share implements ITypeConverter<Double> {
        @Override
        public Double convert(String value) {
            double share = number(value);
            if (!(share > 0 && share < 1)) {
                throw new TypeConversionException(
                        "'" + value + "' (expected a fraction between 0 and 1, such as 0.995)");
            }
            return share;
        }
    }

    /** A probability. */
    public static final class Probability implements ITypeConverter<Double> {
        @Override
        public Double convert(String value) {
            double probability = number(value);
            if (!(probability >= 0 && probability <= 1)) {
                throw new TypeConversionException("'" + value + "' (expected a probability from 0 to 1)");
            }
            return probability;
        }
    }

    /** The text between the labels of one cell. */
    public static final class Separator implements ITypeConverter<String> {
        @Override
        public String convert(String value) {
            if (value.isEmpty()) {
                throw new TypeConversionException("an empty separator (expected text such as ';' or '|')");
            }
            return value;
        }
    }

    /** A charset name that browsers know, converted to Java's name. */
    public static final class CharacterSet implements ITypeConverter<String> {
        @Override
        public String convert(String value) {
            return Charsets.ofLabel(value)
                    .map(Charset::name)
                    .orElseThrow(() -> new TypeConversionException(Charsets.whyUnavailable(value)
                            .orElseGet(() -> Problem.of(
                                    "'" + value + "' is not a charset",
                                    "a name such as utf-8, windows-1252 or shift_jis"))
                            .toString()));
        }
    }

    /**
     * An output file. A path that ends with a slash is a folder, in which the file gets a default name. If {@code /dev/stdout} is
     * redirected to a file, it is treated as {@code -}, so that the command's summary stays out of that file.
     */
    abstract static class OutputPath implements ITypeConverter<Path> {
        private final String usual;

        OutputPath(String usual) {
            this.usual = usual;
        }

        @Override
        public final Path convert(String value) {
            Path path = isFolder(value) ? Path.of(value).resolve(usual) : Path.of(value);
            return Destination.isStandardOutput(path) && Files.isRegularFile(path) ? Path.of("-") : path;
        }
    }

    public static final class ModelPath extends OutputPath {
        ModelPath() {
            super("parasift.psm");
        }
    }

    public static final class LabelsPath extends OutputPath {
        LabelsPath() {
            super("labels.csv");
        }
    }

    public static final class ReportPath extends OutputPath {
        ReportPath() {
            super("report.html");
        }
    }

    public static final class FiguresPath extends OutputPath {
        FiguresPath() {
            super("scores.json");
        }
    }

    /** Returns whether an output name ends with a slash, which denotes a folder. */
    public static boolean isFolder(String output) {
        return output.endsWith("/") || output.endsWith(File.separator);
    }

    /** Parses a number, or returns NaN. */
    public static double number(String value) {
        try {
            return Double.parseDouble(value);
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }

    /** Returns whether a path denotes standard input or output. */
    public static boolean isDash(@Nullable Path path) {
        return path != null && path.toString().equals("-");
    }
}
