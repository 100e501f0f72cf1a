package org.parasift.train.internal.tribuo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.classify.Model;
import org.parasift.train.Training;
import org.parasift.train.fit.TrainerConfig;

class XGBoostLibraryTest {
    @ParameterizedTest
    @CsvSource({"Linux, libgomp1", "Mac OS X, brew install libomp", "Windows 11, vcomp140.dll"})
    void messageNamesTheRemedyAndTheRootCauseInOneLine(String os, String remedy) {
        Throwable cause = new UnsatisfiedLinkError("/tmp/libxgboost4j123.so: OpenMP not found\n  Referenced from: x");
        assertThat(XGBoostLibrary.describe(os, "aarch64", new ExceptionInInitializerError(cause)))
                .contains(os + " aarch64", remedy)
                .endsWith("cause: OpenMP not found");
    }

    @Test
    void theNamedVersionIsTheTestedOne() throws IOException {
        Properties tested = new Properties();
        try (InputStream in = getClass().getResourceAsStream("/xgboost4j-version.properties")) {
            tested.load(in);
        }
        assertThat(XGBoostLibrary.ARTIFACT).endsWith(":" + tested.getProperty("version"));
    }

    @Test
    @Tag("slow")
    @Tag("ci")
    void withoutXGBoostOnlyItsTrainerFailsAndNamesTheDependency() throws Exception {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.contains("xgboost4j"))
                .collect(Collectors.joining(File.pathSeparator));
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        Program.class.getName(),
                        System.getProperty("parasift.root", ".."))
                .redirectErrorStream(true)
                .start();
        assertThat(process.inputReader().lines())
                .containsExactly(
                        "sgd.xml: 3 labels",
                        "xgboost.xml: cannot load XGBoost: it is not on the class path; add the Maven dependency "
                                + XGBoostLibrary.ARTIFACT);
    }

    static final class Program {
        private Program() {}

        public static void main(String[] args) throws IOException {
            Path examples = Path.of(args[0], "docs/examples/sections.csv");
            for (String name : List.of("sgd.xml", "xgboost.xml")) {
                try {
                    TrainerConfig config = TrainerConfig.read(Path.of(args[0], "train/configs", name));
                    Model model = Training.of(examples).trainer(config).run().model();
                    System.out.println(name + ": " + model.labels().size() + " labels");
                } catch (UncheckedIOException e) {
                    System.out.println(name + ": " + e.getMessage());
                }
            }
        }
    }
}
