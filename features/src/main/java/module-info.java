/** Extracts features from tokenized text. Depends only on the core module. */
module org.parasift.features {
    requires transitive org.parasift.core;
    requires static org.jspecify;

    // Subpackages are internal.
    exports org.parasift.features;
}
