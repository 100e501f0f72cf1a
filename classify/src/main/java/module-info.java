/** Classifies paragraphs and removes boilerplate. Has no third-party dependencies. */
@SuppressWarnings("module") // the io module is compiled later
module org.parasift.classify {
    requires transitive org.parasift.features;
    requires static org.jspecify;

    // Subpackages are internal.
    exports org.parasift.classify;
    exports org.parasift.classify.internal.language to
            org.parasift.io;
    exports org.parasift.classify.internal.template to
            org.parasift.io;
    exports org.parasift.classify.internal.text to
            org.parasift.io;
}
