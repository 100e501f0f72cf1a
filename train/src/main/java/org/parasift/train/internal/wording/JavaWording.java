package org.parasift.train.internal.wording;

import java.util.Optional;
import org.parasift.io.internal.problem.CommandLineWording;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.problem.Wording;

/** Names the settings for a Java program that trains or evaluates, as in {@code CsvColumns.withLabel}. */
public enum JavaWording implements Wording {
    /** For data from files. */
    FILES,
    /** For lists of texts and labels, which have no columns or cells. */
    LISTS;

    private static final String COLUMNS = "CsvColumns.USUAL";

    @Override
    public Optional<String> name(Setting setting, Optional<Value> value) {
        Optional<String> string = value.map(given -> Quoting.literal(given.text()));
        return switch (setting) {
            case DROP_LABEL -> method("Training.dropLabels", string);
            case FROM_SCRATCH -> Optional.of("Training.fromScratch()");
            case STARTING_MODEL -> Optional.of("Training.startFrom");
            case ANYWAY -> Optional.of("Training.anyway()");
            case MULTI_LABEL -> Optional.of("Training.ofMultiLabel");
            case JVM_OPTION -> value.map(given -> "java " + given.text());
            // Only the command line can label articles.
            case FOLDER_LABELLING -> CommandLineWording.OPTIONS.name(setting, value);
            default -> this == FILES ? ofReading(setting, string) : Optional.empty();
        };
    }

    private static Optional<String> ofReading(Setting setting, Optional<String> string) {
        return switch (setting) {
            case TEXT_COLUMN, TEXT_FIELD -> column("withText", string);
            case LABEL_COLUMN -> column("withLabel", string);
            case ARTICLE_COLUMN -> column("withArticle", string);
            case PARAGRAPH_COLUMN -> column("withParagraph", string);
            case KIND_COLUMN -> column("withKind", string);
            case SURE_COLUMN -> column("withSure", string);
            case SITE_COLUMN -> column("withSite", string);
            case FEATURE_COLUMN -> column("withFeatures", string);
            case ENCODING -> method("CorpusOptions.withEncoding", string.map(name -> "Charset.forName(" + name + ")"));
            case LENIENT -> Optional.of("CorpusOptions.withLenient");
            case NA_IS_LABEL -> Optional.of("CorpusOptions.withNaAsLabel");
            case LARGEST_RECORD -> Optional.of("CorpusOptions.withLargestRecord");
            case LABEL_SEPARATOR -> Optional.of("the separator of MultiLabelCorpus.read");
            default -> Optional.empty();
        };
    }

    @Override
    public String both(String first, String second) {
        return first.startsWith(COLUMNS) && second.startsWith(COLUMNS)
                ? first + second.substring(COLUMNS.length())
                : Wording.super.both(first, second);
    }

    /** With an argument, the advice is an expression that can be copied. */
    private static Optional<String> column(String name, Optional<String> argument) {
        return method((argument.isPresent() ? COLUMNS : "CsvColumns") + "." + name, argument);
    }

    private static Optional<String> method(String name, Optional<String> argument) {
        return Optional.of(name + argument.map(given -> "(" + given + ")").orElse(""));
    }
}
