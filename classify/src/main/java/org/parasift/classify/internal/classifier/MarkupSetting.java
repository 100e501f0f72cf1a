package org.parasift.classify.internal.classifier;

import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.parts.markup.BlockScores;
import org.parasift.classify.internal.parts.markup.MarkupModel;
import org.parasift.classify.internal.parts.markup.MarkupScorer;
import org.parasift.classify.internal.parts.markup.ParsedPage;
import org.parasift.classify.internal.pipeline.ScoredPage;
import org.parasift.text.Article;

/** Selects the markup model for web pages, if any. Plain text never loads it. Immutable. */
public final class MarkupSetting {
    public static final MarkupSetting IGNORED = new MarkupSetting(null, false);

    /** A stored text model may ask for an earlier built-in markup model. */
    public static final MarkupSetting BUILT_IN = new MarkupSetting(
            text -> text.metadata().options().usesMarkup()
                    ? MarkupModel.builtInFor(text.metadata().options().markupRelease())
                    : MarkupModel.builtIn(),
            false);

    /** Returns the markup model that goes with a text model. */
    private final @Nullable Function<ModelImpl, MarkupModel> models;

    private final boolean bodyOnly;

    private MarkupSetting(@Nullable Function<ModelImpl, MarkupModel> models, boolean bodyOnly) {
        this.models = models;
        this.bodyOnly = bodyOnly;
    }

    public static MarkupSetting of(MarkupModel model) {
        return new MarkupSetting(text -> model, false);
    }

    /** Returns a copy that also drops the headline, standfirst and captions. */
    public MarkupSetting withBodyOnly() {
        return new MarkupSetting(models, true);
    }

    boolean isIgnored() {
        return models == null;
    }

    /** Scores the blocks of a page, given the text model. Markup must not be ignored. */
    ScoredPage score(Article article, WebPage page, ModelImpl text) {
        MarkupModel model = Objects.requireNonNull(models).apply(text);
        BlockScores blocks = new BlockScores(model.blocks(), ParsedPage.of(page).tree());
        return new ScoredPage(article, page.metadata().language(), new MarkupScorer(blocks, bodyOnly));
    }
}
