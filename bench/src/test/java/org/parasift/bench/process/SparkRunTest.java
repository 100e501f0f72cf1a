package org.parasift.bench.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.bench.report.Table;

/** The experiment with a program that only pretends to be ours. */
@EnabledOnOs({OS.LINUX, OS.MAC})
class SparkRunTest {
    /** Counts the lines of its input into its output, and says that it has used as many MB. */
    private static final String PROGRAM = """
            #!/bin/sh
            for option in $PARASIFT_JAVA_OPTS; do
                case $option in -Xlog:gc:file=*) log=${option#*=} ;; esac
            done
            [ "$1" = classify ] && out=$6 || out=$3
            [ ! -e "$out" ] || exit 9
            wc -l <"$2" >"$out"
            echo "[1s][info][gc] GC(0) Pause Young 99M->$(($(wc -l <"$2")))M(100M) 1.0ms" >"$log"
            echo "[2s][info][gc] GC(1) Pause Young 99M->1M(100M) 1.0ms" >>"$log"
            """;

    @Test
    void everyProgramClassifiesTheCorpusAndATenthOfIt(@TempDir Path folder) throws Exception {
        Path launcher = Files.writeString(folder.resolve("parasift"), PROGRAM);
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        Table table = new SparkRun(launcher, List.of("classify", "local[2]"), 400_000, 1)
                .run(what -> {})
                .tables()
                .get(0);
        assertThat(table.rows())
                .extracting(row -> row.get(0).text())
                .containsExactly(
                        "parasift classify",
                        "parasift spark, local[2]",
                        "parasift classify",
                        "parasift spark, local[2]");
        int heap = table.head().indexOf("heap MB");
        assertThat(table.rows()).extracting(row -> row.get(heap).text()).containsExactly("59", "59", "5", "5");
    }
}
