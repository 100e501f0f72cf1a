package org.parasift.io.internal.problem;

import java.util.Optional;

/** Names the settings as options of the command line, which the Spark job and the benchmarks share. */
public final class CommandLineWording implements Wording {
    /** The command line has every setting. */
    public static final CommandLineWording OPTIONS = new CommandLineWording();

    private CommandLineWording() {}

    @Override
    public Optional<String> name(Setting setting, Optional<Value> value) {
        String separator = setting == Setting.JVM_OPTION ? "=" : " ";
        return Optional.of(option(setting)
                + value.map(given -> separator + argument(given)).orElse(""));
    }

    @Override
    public String both(String first, String second) {
        return first + " " + second;
    }

    /** Returns the name of the option or environment variable, or the command. */
    public static String option(Setting setting) {
        return switch (setting) {
            case TEXT_COLUMN -> "--text-column";
            case TEXT_FIELD -> "--text-field";
            case ID_COLUMN -> "--id-column";
            case ARTICLE_COLUMN -> "--article-column";
            case PARAGRAPH_COLUMN -> "--paragraph-column";
            case LABEL_COLUMN -> "--label-column";
            case KIND_COLUMN -> "--kind-column";
            case SURE_COLUMN -> "--sure-column";
            case SITE_COLUMN -> "--site-column";
            case FEATURE_COLUMN -> "--feature-column";
            case INPUT_FORMAT -> "--from";
            case OUTPUT_FORMAT -> "--to";
            case ENCODING -> "--encoding";
            case LENIENT -> "--lenient";
            case STRICT -> "--strict";
            case LARGEST_RECORD -> "--largest-record";
            case LARGEST_RATIO -> "--largest-ratio";
            case JVM_OPTION -> "PARASIFT_JAVA_OPTS";
            case NA_IS_LABEL -> "--na-is-label";
            case MULTI_LABEL -> "--multi-label";
            case LABEL_SEPARATOR -> "--label-separator";
            case DROP_LABEL -> "--drop-label";
            case FROM_SCRATCH -> "--from-scratch";
            case STARTING_MODEL -> "-m";
            case HELD_OUT -> "--held-out";
            case TOPIC_THRESHOLD -> "--topic-threshold";
            case RECALL -> "--recall";
            case ANYWAY -> "--anyway";
            case ANY_TOPIC -> "--any-topic";
            case DROP_THRESHOLD -> "--drop-threshold";
            case KEEP_PHRASE -> "--keep";
            case DROP_PHRASE -> "--drop";
            case KEEP_AT_LEAST -> "--keep-at-least";
            case KEEP_IDS -> "--keep-ids";
            case DROP_IDS -> "--drop-ids";
            case OUTPUT_FILE -> "-o";
            case OUTPUT_FOLDER -> "--out-dir";
            case REMOVAL_LOG -> "--removed";
            case REJECTS -> "--rejects";
            case RESUME -> "--resume";
            case TOPIC_TRAINING -> "parasift train-topic";
            case FOLDER_LABELLING -> "'parasift label FOLDER -o labelled.csv'";
            case BLIND_LABELLING -> "'parasift label --blind'";
        };
    }

    private static String argument(Value value) {
        if (!value.isName()) {
            return value.text();
        }
        return value.text().isEmpty() ? "\"\"" : Quoting.quote(value.text());
    }
}
