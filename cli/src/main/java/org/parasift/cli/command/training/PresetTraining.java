package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.UnlabelledArticles;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.ScoreTable;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.news.NewsPreset;
import org.parasift.train.news.RawArticle;

/** Implements {@code train --preset news}: trains the first stage of the built-in model on a user's articles. */
record PresetTraining(Console console, long seed) {
    void run(Corpus corpus, List<String> unlabelled, Path output) throws IOException {
        List<RawArticle> raw = UnlabelledArticles.read(console, unlabelled);
        NewsPreset.Result result = NewsPreset.run(corpus, raw, seed, console::say);
        StringBuilder text = new StringBuilder("data      " + corpus.name() + ": "
                + Figures.count(corpus.articles().size(), "article") + ", "
                + Figures.count(corpus.counted().size(), "paragraph")
                + "; " + Figures.count(raw.size(), "unlabelled article") + "\n");
        for (NewsPreset.Part part : result.parts()) {
            text.append("held out  by " + part.name() + ", including labelled and unlabelled near-duplicates\n\n"
                    + ScoreTable.of(part.evaluation()) + "\n");
        }
        if (result.parts().size() == 1) {
            text.append("warning   too few sites to cross-validate by site; expect lower scores on unseen sites\n");
        }
        console.describe(text.append(ModelOutput.write(console, result.model(), output)), OptionValues.isDash(output));
    }
}
