package org.parasift.train.internal.wording;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.parasift.io.document.ReadOptions;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.ReadOptionsWording;
import org.parasift.io.internal.problem.Setting;
import org.parasift.train.Training;
import org.parasift.train.corpus.CorpusOptions;
import org.parasift.train.corpus.CsvColumns;
import org.parasift.train.corpus.MultiLabelCorpus;

class JavaWordingTest {
    private static final Pattern CALL = Pattern.compile("([A-Z]\\w+)\\.([a-z]\\w+)");

    private static final Map<String, Class<?>> TYPES = Map.of(
            "Training", Training.class,
            "CsvColumns", CsvColumns.class,
            "CorpusOptions", CorpusOptions.class,
            "MultiLabelCorpus", MultiLabelCorpus.class,
            "ReadOptions", ReadOptions.class);

    @ParameterizedTest
    @EnumSource(Setting.class)
    void everyMethodThatIsAdvisedExists(Setting setting) {
        String advice = Phrase.of(setting).text(JavaWording.FILES) + " "
                + Phrase.of(setting).text(ReadOptionsWording.JAVA);
        assertThat(advice).doesNotContain("--");
        for (Matcher call = CALL.matcher(advice); call.find(); ) {
            assertThat(Objects.requireNonNull(TYPES.get(call.group(1))).getMethods())
                    .extracting(Method::getName)
                    .contains(call.group(2));
        }
    }

    @Test
    void valuesBecomeArguments() {
        assertThat(Phrase.of(Setting.DROP_LABEL, "ad").text(JavaWording.FILES))
                .isEqualTo("Training.dropLabels(\"ad\")");
        assertThat(Phrase.of(Setting.ENCODING, "windows-1252").text(JavaWording.FILES))
                .isEqualTo("CorpusOptions.withEncoding(Charset.forName(\"windows-1252\"))");
    }

    @Test
    void listsHaveNoColumns() {
        Phrase advice = Phrase.see(Setting.LABEL_COLUMN, Setting.ANYWAY);
        assertThat(advice.text(JavaWording.FILES)).isEqualTo("see CsvColumns.withLabel and Training.anyway()");
        assertThat(advice.text(JavaWording.LISTS)).isEqualTo("see Training.anyway()");
        assertThat(Phrase.see(Setting.LABEL_COLUMN).in(JavaWording.LISTS)).isEqualTo(Optional.empty());
    }
}
