/** Splits text into paragraphs and tokens. Depends only on {@code java.base}. */
module org.parasift.core {
    requires static org.jspecify;

    exports org.parasift.text;
    exports org.parasift.token;
}
