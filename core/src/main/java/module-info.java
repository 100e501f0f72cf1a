/** Splits text into paragraphs and tokens. Depends only on {@code java.base}. */
module org.parasift.core {
    requires static org.jspecify;

    exports org.parasift.text;
    exports org.parasift.token;

    // These packages serve Parasift's other jars and may change in any release. The exports are unqualified because
    // those jars may be on the class path, which a qualified export cannot name.
    exports org.parasift.text.internal;
    exports org.parasift.token.internal;
}
