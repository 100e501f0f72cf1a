/** Extracts features from tokenized text. Depends only on the core module. */
@SuppressWarnings("module") // the modules that it exports to are compiled later
module org.parasift.features {
    requires transitive org.parasift.core;
    requires static org.jspecify;

    exports org.parasift.features;

    // These packages serve Parasift's other jars and may change in any release. The exports are unqualified because
    // those jars may be on the class path, which a qualified export cannot name.
    exports org.parasift.features.internal.column;
    exports org.parasift.features.internal.encoder;
    exports org.parasift.features.internal.family;
    exports org.parasift.features.internal.hash;
    exports org.parasift.features.internal.learned;
    exports org.parasift.features.internal.network;
    exports org.parasift.features.internal.page;
    exports org.parasift.features.internal.pool;
    exports org.parasift.features.internal.recipe;
    exports org.parasift.features.internal.sparse;
    exports org.parasift.features.internal.topic;
    exports org.parasift.features.internal.vectors;
    exports org.parasift.features.internal.text to
            org.parasift.classify;

    uses org.parasift.features.internal.encoder.EncoderRuntime;
}
