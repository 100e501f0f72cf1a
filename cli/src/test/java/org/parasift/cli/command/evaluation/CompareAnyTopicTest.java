package org.parasift.cli.command.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.Run;
import org.parasift.cli.testing.Samples;

@Tag("slow")
@Tag("ci")
class CompareAnyTopicTest {
    @TempDir
    Path root;

    @Test
    void anyTopicTurnsOffTheFilterOfBothModels() throws IOException {
        Path unfiltered = root.resolve("unfiltered.psm");
        ModelFile.write(ParagraphClassifier.builtIn().model().anySubject(), unfiltered);
        List<String> story = Samples.FOOTBALL.lines().toList();
        String data = IntStream.range(0, story.size())
                .mapToObj(i -> "a," + i + ",on-topic,\"" + story.get(i) + "\"\n")
                .collect(Collectors.joining("", "article,paragraph,label,text\n", "a,3,spam," + Samples.TEASER));

        Run expected = Run.in(root, data, "compare", unfiltered, unfiltered, "-", "--json=-");

        assertThat(expected.code()).as(expected.err()).isZero();
        assertThat(Run.in(root, data, "compare", "built-in", "built-in", "-", "--json=-", "--any-topic")
                        .out())
                .isEqualTo(expected.out());
        assertThat(Run.in(root, data, "compare", "built-in", "built-in", "-", "--json=-")
                        .succeeded()
                        .out())
                .isNotEqualTo(expected.out());
    }
}
