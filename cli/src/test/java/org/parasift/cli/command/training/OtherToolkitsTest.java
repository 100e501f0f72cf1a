package org.parasift.cli.command.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;

/** The labelled data of other toolkits is refused by name, without options that cannot read it. */
class OtherToolkitsTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ARFF    | % Desks␊␊@RELATION desks␊@attribute text string␊@attribute class {a,b}␊@data␊'A late goal',a␊
            LIBSVM  | +1 3:0.5 17:1␊-1 2:1 9:0.25␊
            OpenNLP | sport A late goal won it .␊world The talks have ended .␊sport She won the race .␊
            OpenNLP | sport A late goal, at last␊world The talks have ended␊sport She won, again, today␊
            """)
    void theRefusalNamesTheFormat(String format, String content) throws IOException {
        Path file = Files.writeString(root.resolve("desks.train"), content.replace('␊', '\n'));
        Run run = Run.in(root, "", "train", file, "-o", root.resolve("m.psm"));
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err()).contains(format).doesNotContain("-column");
    }
}
