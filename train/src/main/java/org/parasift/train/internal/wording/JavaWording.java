package org.parasift.train.internal.wording;

import java.util.Optional;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.io.internal.problem.Setting;
import org.parasift.io.internal.problem.Wording;

/** Names the settings for a Java program that trains or evaluates, as in {@code CsvColumns.withLabel("topic")}. */
public enum JavaWording implements Wording {
    /** For data from files. */
    FILES,
    /** For lists of texts and labels, which have no columns or cells. */
    LISTS;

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
            default -> this == FILES ? ofReading(setting, string) : Optional.empty();
        };
    }

    private static Optional<String> ofReading(Setting setting, Optional<String> string) {
        return switch (setting) {
            case TEXT_COLUMN, TEXT_FIELD -> method("CsvColumns.withText", string);
            case LABEL_COLUMN -> method("CsvColumns.withLabel", string);
            case ARTICLE_COLUMN -> method("CsvColumns.withArticle", string);
            case PARAGRAPH_COLUMN -> method("CsvColumns.withParagraph", string);
            case KIND_COLUMN -> method("CsvColumns.withKind", string);
            case SURE_COLUMN -> method("CsvColumns.withSure", string);
            case SITE_COLUMN -> method("CsvColumns.withSite", string);
            case FEATURE_COLUMN -> method("CsvColumns.withFeatures", string);
            case ENCODING -> method("CorpusOptions.withEncoding", string.map(name -> "Charset.forName(" + name + ")"));
            case LENIENT -> Optional.of("CorpusOptions.withLenient");
            case NA_IS_LABEL -> Optional.of("CorpusOptions.withNaAsLabel");
            case LARGEST_RECORD -> Optional.of("CorpusOptions.withLargestRecord");
            case LABEL_SEPARATOR -> Optional.of("the separator of MultiLabelCorpus.read");
            default -> Optional.empty();
        };
    }

    private static Optional<String> method(String name, Optional<String> argument) {
        return Optional.of(name + argument.map(given -> "(" + given + ")").orElse(""));
    }
}
