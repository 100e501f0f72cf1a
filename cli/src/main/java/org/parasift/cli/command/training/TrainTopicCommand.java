package org.parasift.cli.command.training;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.parasift.classify.Model;
import org.parasift.cli.command.options.BaseCommand;
import org.parasift.cli.command.options.DataOptions;
import org.parasift.cli.command.options.LabelledModelOption;
import org.parasift.cli.common.options.OptionValues;
import org.parasift.cli.output.ModelOutput;
import org.parasift.features.internal.vectors.VectorTable;
import org.parasift.io.internal.field.FieldNames;
import org.parasift.io.internal.job.UnlabelledArticles;
import org.parasift.io.internal.problem.Quoting;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.InputException;
import org.parasift.train.internal.data.CorpusChecks;
import org.parasift.train.internal.options.Progress;
import org.parasift.train.internal.result.TrainingOutput;
import org.parasift.train.internal.result.UnnamedModel;
import org.parasift.train.internal.route.Routes;
import org.parasift.train.internal.topic.OwnTopicModel;
import org.parasift.train.internal.topic.TopicExample;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Trains a topic filter on a user's articles. */
@Command(
        name = "train-topic",
        header = "Trains a model that keeps articles on your own topic.",
        description =
                "Replaces geopolitics with the topic of your examples. The result is a complete model for -m, which"
                        + " still removes boilerplate from text and web pages. About 40 articles on the topic and 40 on others are"
                        + " enough to start.",
        footer = """

                Examples:
                  parasift train-topic examples.csv -o sahel.psm
                  parasift train-topic sahel/ other/ -o sahel.psm
                  parasift train-topic news.jsonl --label-column section --topic sport -o sport.psm""")
public final class TrainTopicCommand extends BaseCommand {
    private static final String DATA_HASH = "topic.sha256";

    @Parameters(
            index = "0",
            paramLabel = "DATA",
            description =
                    "Whole articles with labels, in any form that train reads. With OTHER, a folder or file of on-topic articles in any form that clean reads.")
    private String data = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "OTHER",
            description = "A folder or file of articles on other topics.")
    private @Nullable String other;

    @Option(
            names = {"-o", "--output"},
            converter = OptionValues.ModelPath.class,
            paramLabel = "MODEL.psm",
            description =
                    "Model file, or - for standard output (default: topic.psm, unless that is a model of other data).")
    private Path output = Path.of("topic.psm");

    @Option(
            names = {"-m", "--model"},
            paramLabel = "MODEL",
            description = "Model that removes the boilerplate, such as a fine-tuned one (default: built-in).")
    private @Nullable Path model;

    @Option(
            names = "--topic",
            paramLabel = "NAME",
            description =
                    "Name of the topic and, in labelled data, the label of its articles (default: from the labels or the name of the output).")
    private @Nullable String topic;

    @Option(
            names = "--recall",
            paramLabel = "P",
            description =
                    "Fraction of on-topic articles to aim to keep; lower values drop more (default: the most that the examples support, such as 0.97 for 40, up to 0.995).")
    private @Nullable Double recall;

    @Mixin
    private final VectorsOption vectors = new VectorsOption();

    @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: 1).")
    private long seed = 1;

    @Mixin
    private final DataOptions columns = new DataOptions();

    @Override
    protected void run() throws IOException {
        check(recall == null || (recall > 0 && recall < 1), "--recall " + recall + " (expected above 0 and below 1)");
        check(topic == null || !topic.isBlank(), "--topic requires a name");
        if (!OptionValues.isDash(output)) {
            TrainingOutput.requireWritable(output);
        }
        UnnamedModel earlier = spec.commandLine().getParseResult().hasMatchedOption("--output")
                ? UnnamedModel.NONE
                : UnnamedModel.text(output);
        LabelledModelOption base = new LabelledModelOption(model);
        Model news = base.keepingMarkup(base.readNews(console));
        String stem = String.valueOf(output.getFileName()).replaceFirst("\\.psm$", "");
        String name = topic != null ? topic : OptionValues.isDash(output) || stem.equals("topic") ? "your topic" : stem;
        List<TopicExample> examples = new ArrayList<>();
        List<String> source = new ArrayList<>(data.equals("-") ? List.of() : List.of(data));
        if (other == null) {
            Corpus corpus = CorpusChecks.trainable(columns.read(console, Path.of(data)));
            String label = onTopicLabel(corpus, name);
            name = topic == null && TopicExample.namesTopic(label) ? label : name;
            examples.addAll(TopicExample.of(corpus, label));
            if (!source.isEmpty() || !label.equals("on-topic")) {
                source.add("label " + label);
            }
        } else {
            read(data, true, examples);
            read(other, false, examples);
        }
        List<Article> articles = examples.stream().map(TopicExample::article).toList();
        VectorTable table = vectors.read(console, articles).orElseGet(VectorTable::builtIn);
        OptionalDouble aim = recall == null ? OptionalDouble.empty() : OptionalDouble.of(recall);
        String files = other == null ? data : data + ", " + other;
        OwnTopicModel result =
                Routes.ownTopic(news, name, files, examples, table, aim, seed).train(Progress.NONE);
        // The hash covers the cleaned articles, so only training can compute it.
        String hash = result.model().manifest().getOrDefault(DATA_HASH, "");
        earlier.requireHashes(DATA_HASH::equals, Set.of(hash));
        console.describe(
                OwnTopicText.of(source, result, aim.isPresent(), console.wording())
                        + ModelOutput.writeAndDescribe(console, result.model(), output),
                OptionValues.isDash(output));
    }

    private String onTopicLabel(Corpus corpus, String name) {
        List<String> labels = corpus.labels();
        String found = TopicExample.onTopicLabel(labels, name)
                // A name that matches no label is probably misspelled, unless the labels name no topic.
                .filter(label -> topic == null || !TopicExample.namesTopic(label) || isSimilar(label, name))
                .orElseThrow(() -> noTopicLabel(corpus));
        for (String label : labels) {
            if (!label.equals(found) && isSimilar(label, found)) {
                console.complain(data + ": label " + Quoting.quote(label) + " resembles " + Quoting.quote(found)
                        + ", but counts as off-topic");
            }
        }
        return found;
    }

    private static boolean isSimilar(String one, String other) {
        return FieldNames.plain(one).equals(FieldNames.plain(other));
    }

    private InputException noTopicLabel(Corpus corpus) {
        List<String> labels = corpus.labels();
        String listed = "the labels " + String.join(", ", labels.subList(0, Math.min(20, labels.size())))
                + (labels.size() > 20 ? " and more" : "");
        return topic == null
                ? CorpusChecks.invalid(corpus, listed, "--topic with the one that marks on-topic articles")
                : CorpusChecks.invalid(corpus, "--topic " + Quoting.quote(topic), "one of " + listed);
    }

    private void read(String source, boolean onTopic, List<TopicExample> into) throws IOException {
        UnlabelledArticles.forEach(
                console,
                List.of(source),
                columns.readOptions(),
                columns.strict(),
                text -> into.add(TopicExample.of(text, onTopic)));
    }
}
