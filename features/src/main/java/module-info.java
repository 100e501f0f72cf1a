/** Extracts features from tokenized text. Depends only on the core module. */
@SuppressWarnings("module") // the classify module is compiled later
module org.parasift.features {
    requires transitive org.parasift.core;
    requires static org.jspecify;

    // Subpackages are internal.
    exports org.parasift.features;
    // The training jar, which needs these, may be on the class path. A qualified export cannot name that.
    exports org.parasift.features.internal.encoder;
    exports org.parasift.features.internal.network;
    exports org.parasift.features.hash to
            org.parasift.classify;
    exports org.parasift.features.text to
            org.parasift.classify;

    uses org.parasift.features.internal.encoder.EncoderRuntime;
}
