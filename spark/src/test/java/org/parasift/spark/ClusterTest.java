package org.parasift.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.io.LocalInputFile;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.internal.io.FileNameSpec;
import org.apache.spark.serializer.KryoSerializer;
import org.apache.spark.sql.execution.datasources.SQLHadoopMapReduceCommitProtocol;
import org.apache.spark.util.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.stream.Notices;
import scala.reflect.ClassTag;

/** Conditions of real clusters, simulated on this machine. */
@Tag("slow")
class ClusterTest {
    /** An RTF export without its closing brace. */
    private static final String CUT_EXPORT =
            "{\\rtf1 1 of 1 DOCUMENTS|The Courier|March 4, 2031|Talks|LENGTH: 9 words|One.|".replace("|", "\\par ");

    @TempDir
    Path folder;

    @Test
    void manySmallFilesShareTasks() throws Exception {
        Path empty = folder.resolve("out");
        assertThat(Local.spark("many:///2500", empty, "--to", "jsonl").err()).contains("2,500 records");
        assertThat(empty.toFile().list((in, name) -> name.startsWith("part-"))).hasSize(3);
    }

    /** Names files as {@link #naming} says. */
    public static final class RenamingCommitter extends SQLHadoopMapReduceCommitProtocol {
        private static final long serialVersionUID = 1;
        static volatile String naming = "";

        public RenamingCommitter(String job, String path, boolean overwrite) {
            super(job, path, overwrite);
        }

        @Override
        public String getFilename(TaskAttemptContext task, FileNameSpec spec) {
            return super.getFilename(task, spec).replaceFirst("(.*)\\.txt", naming);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"$1-0b9c1c52-c123-4f6a-9d3e-c00000000001.json", "data-$1.json", "sub/$1.json"})
    void everyDataFileIsKeptWhateverItsName(String naming) throws IOException {
        Local.Run run = withCommitter(naming);
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(Local.lines(folder.resolve("out"))).hasSize(40);
    }

    @Test
    void missingRecordsFailTheRunAndNothingIsDeleted() throws IOException {
        assertThat(withCommitter("_$1.json").err()).contains("0 records in the output (expected 40)");
        assertThat(folder.resolve("out/_SUCCESS")).doesNotExist();
        assertThat(Local.lines(folder.resolve("out/_parasift/work/0"))).hasSize(40);
    }

    private Local.Run withCommitter(String naming) throws IOException {
        RenamingCommitter.naming = naming;
        String key = "spark.sql.sources.commitProtocolClass";
        Local.SPARK.conf().set(key, RenamingCommitter.class.getName());
        try {
            return Local.spark(
                    new GeneratedArticles(1).write(folder.resolve("a.jsonl"), 40),
                    folder.resolve("out"),
                    "--to",
                    "jsonl",
                    "--part-size",
                    "16k");
        } finally {
            Local.SPARK.conf().unset(key);
        }
    }

    @Test
    void parquetWithoutASuffixKeepsMicrosecondsAndNulls() throws IOException {
        Path in = Files.copy(
                Local.PROJECT.resolve("io/src/test/resources/tables/v2.parquet"), folder.resolve("000000_0"));
        // One row has no text, and fails.
        assertThat(Local.spark(in, folder.resolve("json"), "--to", "jsonl", "--lenient")
                        .code())
                .isZero();
        assertThat(Local.lines(folder.resolve("json")).toList().toString())
                .contains(":00.123456", "\"day\":null", "\"price\":1.50");
        assertThat(Local.spark(in, folder.resolve("out"), "--lenient").code()).isZero();
        String part =
                Local.SPARK.read().parquet(folder.resolve("out").toString()).inputFiles()[0];
        try (var file = ParquetFileReader.open(new LocalInputFile(Path.of(URI.create(part))))) {
            assertThat(file.getFileMetaData().getSchema().toString()).contains("time (TIMESTAMP(MICROS,true))");
        }
    }

    @Test
    void aMissingCodecIsNamed() throws IOException {
        assertThat(Local.spark(Local.PROJECT.resolve("io/src/test/resources/tables/v1.parquet"), folder.resolve("out"))
                        .err())
                .contains("compressed with BROTLI")
                .doesNotContain("damaged");
    }

    @Test
    void largeIntegersKeepTheirDigitsNextToNaN() throws IOException {
        Path in = Files.writeString(folder.resolve("a.jsonl"), """
        {"text": "One.", "post": 1234567890123456789, "score": 0.5}
        {"text": "Two.", "post": NaN, "score": 1}
        """);
        assertThat(Local.spark(in, folder.resolve("out"), "--to", "jsonl").code())
                .isZero();
        assertThat(Local.lines(folder.resolve("out")))
                .first()
                .asString()
                .contains("1234567890123456789", "\"score\":0.5");
    }

    @Test
    void planningTakesTwoJobsForAnyNumberOfFiles() throws Exception {
        for (int i = 0; i < 6; i++) {
            new GeneratedArticles(i).write(folder.resolve(i + ".jsonl"), 20);
        }
        JavaSparkContext context = JavaSparkContext.fromSparkContext(Local.SPARK.sparkContext());
        List<CorpusFile> files =
                CorpusFile.find(List.of(folder.toString()), context.hadoopConfiguration(), new Notices());
        int before = context.sc().dagScheduler().numTotalJobs();
        assertThat(LineCuts.cut(
                        files,
                        8000,
                        new SliceReader(context.sc(), ReadSettings.DEFAULT, List.of(), "/", true),
                        context))
                .hasSize(6);
        assertThat(context.sc().dagScheduler().numTotalJobs() - before).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"oss://", "file://"})
    void anObjectStoreIsListedLikeAFileSystem(String scheme) throws IOException {
        for (String name : List.of("a.txt", "day=1/b.txt", "_temporary/c.txt", "SECURITY/d.txt", "SECURITY/README")) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), "Text.");
        }
        Configuration configuration = new Configuration();
        configuration.set("fs.oss.impl", LocalStore.class.getName());
        Notices notices = new Notices();
        assertThat(CorpusFile.find(List.of(scheme + folder), configuration, notices))
                .extracting(file -> file.name().substring(file.folder().length()))
                .containsExactly("SECURITY/d.txt", "a.txt", "day=1/b.txt");
        assertThat(notices.skipped().values()).containsExactly(2L);
    }

    @Test
    void rtfFilesAreSelectedAsOnTheCommandLine() throws IOException {
        Files.writeString(folder.resolve("cut.rtf"), CUT_EXPORT);
        Files.writeString(folder.resolve("nexis.DOC"), CUT_EXPORT + "}");
        Files.writeString(folder.resolve("notes.rtf"), "{\\rtf1 My notes.}");
        Files.writeString(folder.resolve("old.doc"), "Not RTF.");
        assertThat(listed()).containsExactly("cut.rtf", "nexis.DOC", "notes.rtf");

        Path story = Files.writeString(folder.resolve("story.txt"), "Text.");
        assertThat(listed()).containsExactly("cut.rtf", "nexis.DOC", "notes.rtf", "story.txt");

        Files.move(story, folder.resolve("table.parquet"));
        assertThat(listed()).containsExactly("table.parquet");
    }

    @Test
    void anRtfExportInAFolderGivesRowsWithTitles() throws IOException {
        Path in = Files.createDirectory(folder.resolve("in"));
        Files.writeString(in.resolve("nexis.DOC"), CUT_EXPORT + "}");
        Files.writeString(in.resolve("story.txt"), "Text.");
        Local.Run run = Local.spark(in, folder.resolve("out"), "--to", "jsonl");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(Local.lines(folder.resolve("out")))
                .hasSize(2)
                .first()
                .asString()
                .contains("nexis.DOC:1", "\"Talks\"");
    }

    private List<String> listed() throws IOException {
        return CorpusFile.find(List.of(folder.toString()), new Configuration(), new Notices()).stream()
                .map(file -> file.name().substring(file.folder().length()))
                .toList();
    }

    /** Local files under an object store's scheme. */
    public static final class LocalStore extends RawLocalFileSystem {
        @Override
        public URI getUri() {
            return URI.create("oss:///");
        }

        @Override
        public FileStatus getFileStatus(org.apache.hadoop.fs.Path path) throws IOException {
            FileStatus own = super.getFileStatus(path);
            return new FileStatus(own.getLen(), own.isDirectory(), 1, 1, 0, own.getPath());
        }
    }

    @Test
    void moreBatchesStartWhenExecutorsJoin() throws IOException {
        AtomicInteger cores = new AtomicInteger(2);
        CountDownLatch running = new CountDownLatch(10);
        Callable<Boolean> batch = () -> {
            cores.set(200);
            running.countDown();
            return running.await(1, TimeUnit.MINUTES);
        };
        assertThat(Batches.run(Collections.nCopies(10, batch), 16, cores::get)).containsOnly(true);
    }

    @Test
    void onlyAnOlderSparkIsRefused() throws Exception {
        for (String older : List.of("3.5.5", "4.0.1", "4.1.2")) {
            assertThatThrownBy(() -> ClassifyCorpus.requireVersion(older)).hasMessageContaining("expected Spark 4.2");
        }
        for (String supported : List.of("4.2.0", "4.10.0", "5.0.0")) {
            ClassifyCorpus.requireVersion(supported);
        }
    }

    @Test
    void separateExecutorsWithKryoGiveTheSameRows() throws Exception {
        Path in = new GeneratedArticles(3).write(folder.resolve("a.jsonl"), 60);
        Path model = folder.resolve("model.psm");
        ModelFile.write(ParagraphClassifier.builtIn().model().anySubject(), model);
        assertThat(Local.spark(
                                in,
                                folder.resolve("local"),
                                "--to",
                                "jsonl",
                                "--part-size",
                                "16k",
                                "--any-topic",
                                "--learn-templates")
                        .code())
                .isZero();
        Files.createDirectories(folder.resolve("jars"));
        String classPath = System.getProperty("java.class.path");
        Path log = folder.resolve("log");
        ProcessBuilder driver = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@" + Local.PROJECT.resolve("spark/java.options"),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                "-Dspark.master=local-cluster[2,1,1024]",
                "-Dspark.master.rest.enabled=false",
                "-Dspark.serializer=" + KryoSerializer.class.getName(),
                "-Dspark.executor.extraClassPath=" + classPath,
                "-Dspark.executor.extraJavaOptions=-XX:TieredStopAtLevel=1",
                ClassifyCorpus.class.getName(),
                in.toString(),
                folder.resolve("cluster").toString(),
                "--to=jsonl",
                "--part-size=16k",
                "--learn-templates",
                "--model=" + model.toUri());
        driver.environment()
                .putAll(Map.of(
                        "SPARK_HOME",
                        folder.toString(),
                        "SPARK_SCALA_VERSION",
                        "2.13",
                        "SPARK_LOCAL_IP",
                        "127.0.0.1",
                        "SPARK_LOCAL_HOSTNAME",
                        "127.0.0.1"));
        Process process =
                driver.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
        assertThat(process.exitValue()).as(Files.readString(log)).isZero();
        assertThat(Local.lines(folder.resolve("cluster")))
                .hasSize(60)
                .isEqualTo(Local.lines(folder.resolve("local")).toList());
        assertThat(Files.readAllLines(folder.resolve("cluster/_templates.csv")))
                .hasSizeGreaterThan(1)
                .isEqualTo(Files.readAllLines(folder.resolve("local/_templates.csv")));
    }

    @Test
    void kryoCopiesParquetFooters() {
        ParquetFooter footer = ParquetFooter.damaged("a", new IOException("b"));
        assertThat(Utils.clone(
                        footer,
                        new KryoSerializer(new SparkConf()).newInstance(),
                        ClassTag.<ParquetFooter>apply(ParquetFooter.class)))
                .isEqualTo(footer);
    }
}
