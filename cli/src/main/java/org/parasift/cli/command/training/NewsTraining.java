package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.command.ExitCode;
import org.parasift.cli.command.ModelOption;
import org.parasift.cli.command.OptionValues;
import org.parasift.cli.command.options.UnlabelledArticles;
import org.parasift.cli.output.Console;
import org.parasift.cli.output.Figures;
import org.parasift.cli.output.ScoreTable;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.internal.xgboost.XGBoostLibrary;
import org.parasift.train.news.BuiltInTraining;
import org.parasift.train.news.LabelFiles;
import org.parasift.train.news.NewsPreset;
import org.parasift.train.news.RawArticle;

/** Trains news models: the built-in model from its data, or a first-stage model from a user's articles. */
record NewsTraining(Console console, long seed, Path output) {
    /** Trains the built-in model and reports whether the result equals the one in this build. */
    int shipped(Path folder) throws IOException {
        XGBoostLibrary.require();
        console.say("reading " + folder);
        Model model = BuiltInTraining.run(folder, labelFiles(), seed, console::say);
        ModelOption.write(console, model, output);
        console.describe(wrote(model) + "built in  " + comparison(model) + "\n", OptionValues.isDash(output));
        return ExitCode.DONE;
    }

    /** The project's own label files. */
    private LabelFiles labelFiles() throws IOException {
        Path legacy = console.root().resolve("labels");
        Path folder = Files.isDirectory(legacy) ? legacy : console.root().resolve("train/labels");
        if (!Files.isDirectory(folder)) {
            throw new IOException("no folder " + folder + " (expected the project's label files)");
        }
        return LabelFiles.in(folder);
    }

    private static String comparison(Model model) throws IOException {
        try {
            boolean same = Arrays.equals(
                    ModelOption.bytes(ParagraphClassifier.builtIn().model()), ModelOption.bytes(model));
            return same ? "identical to the new model" : "differs from the new model";
        } catch (ModelFormatException e) {
            return "not available for comparison";
        }
    }

    /** Trains the news preset on labelled and unlabelled articles. */
    int preset(Corpus corpus, List<String> unlabelled) throws IOException {
        XGBoostLibrary.require();
        List<RawArticle> raw = UnlabelledArticles.read(console, unlabelled);
        NewsPreset.Result result = NewsPreset.run(corpus, raw, seed, console::say);
        ModelOption.write(console, result.model(), output);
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
        console.describe(text.append(wrote(result.model())), OptionValues.isDash(output));
        return ExitCode.DONE;
    }

    private String wrote(Model model) throws IOException {
        String to = OptionValues.isDash(output) ? "standard output" : output.toString();
        return "wrote     " + to + " (" + Figures.grouped(ModelOption.bytes(model).length) + " bytes)\n";
    }
}
