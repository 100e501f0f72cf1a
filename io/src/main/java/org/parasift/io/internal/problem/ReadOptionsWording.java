package org.parasift.io.internal.problem;

import java.util.Locale;
import java.util.Optional;

/** Names the settings for a Java program that reads articles, as in {@code ReadOptions.withArticle("url")}. */
public final class ReadOptionsWording implements Wording {
    /** The only instance. */
    public static final Wording JAVA = new ReadOptionsWording();

    private ReadOptionsWording() {}

    @Override
    public Optional<String> name(Setting setting, Optional<Value> value) {
        Optional<String> text = value.map(Value::text);
        Optional<String> string = text.map(Quoting::literal);
        Optional<String> constant = text.map(keyword -> keyword.toUpperCase(Locale.ROOT));
        return switch (setting) {
            case TEXT_COLUMN, TEXT_FIELD -> method("withText", string);
            case ID_COLUMN -> method("withId", string);
            case ARTICLE_COLUMN -> method("withArticle", string);
            case PARAGRAPH_COLUMN -> method("withParagraph", string);
            case INPUT_FORMAT -> method("withFormat", constant.map("Format."::concat));
            case OUTPUT_FORMAT -> constant.map("OutputFormat."::concat);
            case ENCODING -> method("withEncoding", string.map(name -> "Charset.forName(" + name + ")"));
            case LENIENT -> method("withLenient", text);
            case LARGEST_RECORD -> method("withLargestRecord", text);
            case LARGEST_RATIO -> method("withLargestRatio", text);
            case JVM_OPTION -> text.map("java "::concat);
            default -> Optional.empty();
        };
    }

    private static Optional<String> method(String name, Optional<String> argument) {
        return Optional.of(
                "ReadOptions." + name + argument.map(given -> "(" + given + ")").orElse(""));
    }
}
