package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ModelFile;
import org.parasift.cli.Run;
import org.parasift.train.Training;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.MultiLabelCorpus;

/** Training on several files of labelled data. */
class SeveralFilesTest {
    private static final Path SECTIONS = Run.PROJECT.resolve("docs/examples/sections.csv");
    private static final Path TAGS = Run.PROJECT.resolve("docs/examples/tags.csv");
    private static final String RATES = "The central bank raised interest rates to curb inflation";

    @TempDir
    Path folder;

    @Test
    void filesOfOtherFormatsGiveTheScoresOfOneMergedFile() throws IOException {
        Path jsonl = write("new.jsonl", "{\"note\": 1, \"text\": \"The keeper saved it\", \"label\": \"Sport\"}\n");
        Path tsv = write("new.tsv", "text\tparasift_label\tlabel\nShares fell again\tsport\tbusiness\n");
        Path merged = write(
                "all.csv", Files.readString(SECTIONS) + "sport,The keeper saved it\nbusiness,Shares fell again\n");

        Run run = train(SECTIONS, jsonl, tsv).succeeded();
        String metrics = Files.readString(folder.resolve("m.metrics.json"));

        assertThat(run.err()).contains(jsonl + ":1: label 'Sport', read as 'sport'");
        assertThat(ModelFile.read(model()).manifest())
                .containsKeys("data.sha256.sections.csv", "data.sha256.new.jsonl", "data.sha256.new.tsv");
        Training.of(List.of(SECTIONS, jsonl, tsv)).run().save(folder.resolve("java.psm"));
        assertThat(folder.resolve("java.psm")).hasSameBinaryContentAs(model());
        train(merged).succeeded();
        assertThat(folder.resolve("m.metrics.json")).hasContent(metrics);
    }

    @Test
    void laterLabelReplacesTheEarlierOneWithAWarning() throws IOException {
        Path fixes = write("fixes.csv", "label,text\nsport," + RATES + "\n");

        Corpus corpus = read(SECTIONS, fixes);

        assertThat(corpus.counted()).hasSameSizeAs(read(SECTIONS).counted());
        assertThat(corpus.counted())
                .filteredOn(row -> row.text().equals(RATES))
                .extracting(Example::label, corpus::fileOf)
                .containsExactly(tuple("sport", fixes.toString()));
        assertThat(corpus.warnings())
                .containsExactly(SECTIONS + ":3 ('business', but 'sport' in " + fixes + ":2): a later file has"
                        + " another label for the same text, which replaces this one");
    }

    @Test
    void repeatedRowIsUsedTwiceWithAWarning() throws IOException {
        Corpus corpus = read(SECTIONS, write("again.csv", "label,text\nbusiness," + RATES + "\n"));

        assertThat(corpus.counted()).filteredOn(row -> row.text().equals(RATES)).hasSize(2);
        assertThat(corpus.warnings())
                .containsExactly(SECTIONS + ":3: a later file repeats this text and label; both rows are used");
    }

    @Test
    void laterLabelsReplaceAllEarlierOnesOfAText() throws IOException {
        Path fixes = write("fixes.jsonl", "{\"text\": \"" + RATES + "\", \"label\": [\"Farming\", \"economy\"]}\n");
        MultiLabelCorpus first = MultiLabelCorpus.read(TAGS);

        MultiLabelCorpus joined = MultiLabelCorpus.join(List.of(first, MultiLabelCorpus.read(fixes)));

        assertThat(joined.size()).isEqualTo(first.size());
        assertThat(joined.labels()).isEqualTo(first.labels());
        assertThat(joined.labels(joined.size() - 1)).containsExactly("economy", "farming");
        assertThat(train(TAGS, fixes, "--multi-label").succeeded().err()).contains("which replaces this one");
    }

    @Test
    void articlesWithTheSameIdAndFilesWithTheSameNameStayApart() throws IOException {
        String header = "article,paragraph,label,text\n";
        Path one = write("one/labels.csv", header + "a,0,on-topic,Talks resume\na,1,spam,Share this\n");
        Path two = write("two/labels.csv", header + "a,0,on-topic,Troops withdraw\na,1,on-topic,Share this\n");
        Path again = write("again.csv", header + "b,0,on-topic,Talks resume\nb,1,on-topic,Share this\n");

        Corpus corpus = read(one, two);

        assertThat(corpus.articles()).extracting(article -> article.id()).containsExactly("a", "a#2");
        assertThat(corpus.sha256ByFile()).containsOnlyKeys("labels.csv", "labels.csv#2");
        assertThat(corpus.counted()).hasSize(4);
        assertThat(read(one, again).labels()).containsExactly("on-topic");
    }

    @Test
    void furtherFileMayHaveTheDefaultColumns() throws IOException {
        Path first = write("first.csv", Files.readString(SECTIONS).replaceFirst("label,text", "desk,words"));
        Path same = write("same.csv", "words,other,desk\nThe keeper saved it,x,sport\n");
        Path usual = write("usual.csv", "id,text,label,parasift_label\n1,Shares fell again,business,sport\n");

        Run run = train(first, same, usual, "--label-column", "desk", "--text-column", "words")
                .succeeded();

        assertThat(run.err())
                .contains(usual + ": no column 'desk', so the default name 'label' applies to this file")
                .doesNotContain(same.toString());
        assertThat(ModelFile.read(model()).manifest())
                .containsEntry("data.column.label", "desk")
                .containsEntry("data.rows", "" + (read(SECTIONS).examples().size() + 2));
    }

    @Test
    void errorsNameTheFileAtFault() throws IOException {
        Path several = write("several.csv", "label,text\nsport,A goal\nsport;business,The club was sold\n");
        Path articles = write("articles.csv", "article,paragraph,label,text\na,0,sport,A goal\na,1,sport,A save\n");

        assertThat(train(SECTIONS, several).err()).contains("parasift: " + several + ":3: several labels");
        assertThat(train(SECTIONS, articles).err())
                .contains(articles + ": paragraphs of articles (expected standalone texts, as in " + SECTIONS + ")");
        assertThat(train(SECTIONS, SECTIONS).err()).contains("named twice");
        assertThat(model()).doesNotExist();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void modelIsAsPrivateAsAnyOfItsFiles() throws IOException {
        Path secret = write("secret.csv", "label,text\nsport,The keeper saved it\n");
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
        Path fromJava = folder.resolve("java.psm");

        train(SECTIONS, secret).succeeded();
        Training.of(List.of(SECTIONS, secret)).run().save(fromJava);

        assertThat(Files.getPosixFilePermissions(model()))
                .isEqualTo(Files.getPosixFilePermissions(fromJava))
                .isEqualTo(Files.getPosixFilePermissions(secret));
    }

    private Run train(Object... arguments) {
        List<Object> words = new ArrayList<>(List.of("train", "-o", model()));
        words.addAll(List.of(arguments));
        return Run.in(folder, "", words.toArray());
    }

    private Path model() {
        return folder.resolve("m.psm");
    }

    private static Corpus read(Path... files) throws IOException {
        return CorpusReader.read(List.of(files), CorpusOptions.of(CsvColumns.USUAL));
    }

    private Path write(String name, String content) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }
}
