/** Classifies paragraphs and removes boilerplate. Has no third-party dependencies. */
module org.parasift.classify {
    requires transitive org.parasift.features;
    requires static org.jspecify;

    exports org.parasift.classify;

    // These packages serve Parasift's other jars and may change in any release. The exports are unqualified because
    // those jars may be on the class path, which a qualified export cannot name.
    exports org.parasift.classify.internal.classifier;
    exports org.parasift.classify.internal.cleaning;
    exports org.parasift.classify.internal.file;
    exports org.parasift.classify.internal.format;
    exports org.parasift.classify.internal.math.tree;
    exports org.parasift.classify.internal.math.weights;
    exports org.parasift.classify.internal.model;
    exports org.parasift.classify.internal.parts.language;
    exports org.parasift.classify.internal.parts.layout;
    exports org.parasift.classify.internal.parts.markup;
    exports org.parasift.classify.internal.parts.multilabel;
    exports org.parasift.classify.internal.parts.network;
    exports org.parasift.classify.internal.parts.segmenter;
    exports org.parasift.classify.internal.parts.settings;
    exports org.parasift.classify.internal.parts.singletext;
    exports org.parasift.classify.internal.parts.template;
    exports org.parasift.classify.internal.parts.topic;
    exports org.parasift.classify.internal.parts.unrelated;
    exports org.parasift.classify.internal.parts.words;
    exports org.parasift.classify.internal.score;
    exports org.parasift.classify.internal.text;
    exports org.parasift.classify.internal.text.duplicate;
    exports org.parasift.classify.internal.text.export;
    exports org.parasift.classify.internal.text.html;
    exports org.parasift.classify.internal.text.lines;
    exports org.parasift.classify.internal.text.site;
    exports org.parasift.classify.internal.text.units;

    uses org.parasift.classify.internal.text.html.HtmlParser;
}
