package org.parasift.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.parasift.bench.jmh.TribuoPipeline;
import org.parasift.bench.text.LabelledText;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.tribuo.Trainer;
import org.tribuo.classification.Label;
import org.tribuo.classification.liblinear.LibLinearClassificationTrainer;
import org.tribuo.classification.liblinear.LinearClassificationType;
import org.tribuo.classification.liblinear.LinearClassificationType.LinearType;
import org.tribuo.classification.sgd.linear.LogisticRegressionTrainer;
import org.tribuo.transform.TransformTrainer;
import org.tribuo.transform.TransformationMap;
import org.tribuo.transform.transformations.IDFTransformation;
import org.tribuo.util.tokens.universal.UniversalTokenizer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Wraps Tribuo's text pipeline as commands, so that {@code endtoend} can time it like the other programs. */
final class TribuoCommands {
    private TribuoCommands() {}

    /** The options that training and prediction must share. */
    abstract static class Pipeline implements Callable<Integer> {
        @Option(names = "--words-alone", description = "Use unigrams only.")
        private boolean wordsAlone;

        TribuoPipeline pipeline() {
            return new TribuoPipeline(new UniversalTokenizer(), wordsAlone ? 1 : 2);
        }
    }

    /** Trains on labelled rows and writes a model file. */
    @Command(name = "tribuo-train", hidden = true, description = "Trains Tribuo's text pipeline, for endtoend.")
    static final class Train extends Pipeline {
        @Option(names = "--trainer", description = "logistic or liblinear, with Tribuo's defaults.")
        private String trainer = "logistic";

        @Option(names = "--cost", description = "LibLinear cost parameter.")
        private double cost = 1;

        @Option(names = "--idf", description = "Weight features by inverse document frequency.")
        private boolean idf;

        @Parameters(paramLabel = "TRAIN.csv")
        private Path rows = Path.of("");

        @Parameters(paramLabel = "MODEL")
        private Path model = Path.of("");

        @Override
        public Integer call() throws IOException {
            List<LabelledText> texts = CorpusReader.readCsv(rows, CsvColumns.USUAL).counted().stream()
                    .map(example -> new LabelledText(example.label(), example.text()))
                    .toList();
            Trainer<Label> fit = trainer.equals("logistic")
                    ? new LogisticRegressionTrainer()
                    : new LibLinearClassificationTrainer(
                            new LinearClassificationType(LinearType.L2R_L2LOSS_SVC_DUAL), cost, 0.1);
            if (idf) {
                fit = new TransformTrainer<>(fit, new TransformationMap(List.of(new IDFTransformation())), false, true);
            }
            pipeline().train(texts, fit).serializeToFile(model);
            return 0;
        }
    }

    /** Prints a label for each line of a file. */
    @Command(
            name = "tribuo-predict",
            hidden = true,
            description = "Classifies texts with a Tribuo model, for endtoend.")
    static final class Predict extends Pipeline {
        @Spec
        private CommandSpec spec = CommandSpec.create();

        @Parameters(paramLabel = "MODEL")
        private Path model = Path.of("");

        @Parameters(paramLabel = "TEXTS")
        private Path texts = Path.of("");

        @Override
        public Integer call() throws IOException {
            TribuoPipeline pipeline = pipeline();
            var out = spec.commandLine().getOut();
            var trained = TribuoPipeline.load(model);
            try (Stream<String> lines = Files.lines(texts)) {
                lines.forEach(line -> out.println(
                        trained.predict(pipeline.extract(line)).getOutput().getLabel()));
            }
            out.flush();
            return 0;
        }
    }
}
