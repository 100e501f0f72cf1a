package org.parasift.classify;

import java.io.IOException;
import java.io.InputStream;
import org.parasift.classify.internal.classifier.MarkupSetting;
import org.parasift.classify.internal.parts.markup.MarkupModel;

/**
 * Selects how a classifier reads a {@link WebPage}: by its text alone, or with a model of its markup and layout. Immutable
 * and thread-safe.
 *
 * <pre>{@code
 * ParagraphClassifier classifier = ParagraphClassifier.load(path).withMarkup(Markup.BUILT_IN.bodyOnly());
 * }</pre>
 */
public final class Markup {
    /** Classifies pages by their text. */
    public static final Markup IGNORED = new Markup(MarkupSetting.IGNORED);

    /** Classifies pages with the built-in markup model, which is read for the first page. */
    public static final Markup BUILT_IN = new Markup(MarkupSetting.BUILT_IN);

    private final MarkupSetting setting;

    private Markup(MarkupSetting setting) {
        this.setting = setting;
    }

    /**
     * Reads a markup model that {@code parasift train-markup} has written.
     *
     * @param in the source, which is read to its end and stays open
     * @return the choice of that model
     * @throws IOException if reading fails
     * @throws ModelFormatException if the data is not a markup model that this version can use
     */
    public static Markup read(InputStream in) throws IOException {
        return new Markup(MarkupSetting.of(MarkupModel.read(in)));
    }

    /** {@return a copy whose markup model also drops the headline, standfirst and captions} */
    public Markup bodyOnly() {
        return new Markup(setting.withBodyOnly());
    }

    MarkupSetting setting() {
        return setting;
    }
}
