package org.parasift.builder.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.builder.settings.BuiltInSettings;
import org.parasift.classify.LanguageIdModel;
import org.parasift.classify.Model;
import org.parasift.classify.ModelFile;
import org.parasift.classify.ModelFormatException;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.train.corpus.InputException;

class LanguageIdTrainingTest {
    private static final String ENGLISH = "the government said that they would open their border with neighbours";
    private static final String GERMAN = "die regierung sagte dass sie ihre grenze nicht schließen wird und";
    private static final String SERBIAN = "влада је рекла да ће отворити своју границу са суседима";

    private final Random random = new Random(1);

    @TempDir
    Path folder;

    @BeforeEach
    void writeData() throws IOException {
        write(
                "languages/sib200-train.jsonl.xz",
                records("eng_Latn", ENGLISH)
                        + records("deu_Latn", GERMAN)
                        + records("srp_Cyrl", SERBIAN)
                        + records("arb_Latn", "qalat alhukuma innaha sataftah hududaha"));
        write("languages/text-multi.jsonl.xz", records("de", GERMAN));
        write("topics/multi-pool.jsonl.xz", records("fa", "دولت گفت که مرز خود را باز خواهد کرد"));
        write("articles-raw.jsonl.gz", records("en", ENGLISH));
        write("pages-train.csv", "article,paragraph,label,text\na,0,spam,Follow the news with your friends\n");
        write("synthetic/languages.txt", "fy It regear hat sein dat de grins wer iepen giet.\n");
    }

    private String records(String language, String words) {
        return Stream.generate(() -> "{\"language\": \"%s\", \"text\": \"%s\"}\n".formatted(language, sentence(words)))
                .limit(40)
                .collect(Collectors.joining());
    }

    private String sentence(String vocabulary) {
        String[] words = vocabulary.split(" ", -1);
        return random.ints(12, 0, words.length).mapToObj(i -> words[i]).collect(Collectors.joining(" "));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    private LanguageIdModel train() throws IOException {
        return LanguageIdTraining.fit(
                LanguageIdData.read(folder, folder, BuiltInSettings.defaults()), BuiltInSettings.defaults());
    }

    private static byte[] bytes(LanguageIdModel identifier) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        identifier.write(file);
        return file.toByteArray();
    }

    @Test
    void learnsTheSelectedLanguagesUnderTheirCodes() throws IOException {
        LanguageIdModel identifier = train();
        assertThat(identifier.languages()).containsExactly("de", "en", "fy", "sr");
        assertThat(identifier.identify(sentence(GERMAN))).isEqualTo("de");
        assertThat(identifier.identify(sentence(ENGLISH))).isEqualTo("en");
        assertThat(identifier.identify("vlada je rekla da će otvoriti svoju granicu"))
                .isEqualTo("sr");
    }

    @Test
    void theSameDataGivesTheSameBytes() throws IOException {
        assertThat(bytes(train())).isEqualTo(bytes(train()));
    }

    @Test
    void aModelFileKeepsTheIdentifier() throws IOException {
        LanguageIdModel identifier = train();
        Path file = folder.resolve("model.psm");
        ModelFile.write(
                NewsModel.of(ParagraphClassifier.builtIn().model())
                        .withParts(parts -> parts.withLanguageId(identifier)),
                file);
        Model read = ModelFile.read(file);
        assertThat(bytes(read.languageIdModel().orElseThrow())).isEqualTo(bytes(identifier));
        assertThat(ParagraphClassifier.of(read).identifyLanguage(sentence(SERBIAN)))
                .isEqualTo("sr");
    }

    @Test
    void aTruncatedFileIsRejected() throws IOException {
        byte[] file = bytes(train());
        assertThatThrownBy(() ->
                        ModelFile.readLanguageIdModel(new ByteArrayInputStream(Arrays.copyOf(file, file.length / 2))))
                .isInstanceOf(ModelFormatException.class);
    }

    @Test
    void aSentenceWithoutACodeIsReportedWithItsLine() throws IOException {
        write("synthetic/languages.txt", "fy It regear hat it sein.\nSneon wie it kâld.\n");
        assertThatThrownBy(this::train).isInstanceOf(InputException.class).hasMessageContaining("languages.txt:2");
    }
}
