/** Classifies paragraphs and removes boilerplate. Has no third-party dependencies. */
module org.parasift.classify {
    requires transitive org.parasift.features;
    requires static org.jspecify;

    exports org.parasift.classify;
}
