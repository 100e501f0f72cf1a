package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.format.BuiltIn;
import org.parasift.classify.internal.format.ModelContainer;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelSections;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.text.ParagraphSplitter;

/** The built-in model is not validated when it is loaded, and its parts are read on first use. Files are read whole. */
class DeferredPartsTest {
    private static final byte[] FILE = BuiltIn.read("news.psm", InputStream::readAllBytes);

    /** Reading it in this way validates every section of the built-in model and runs its self-checks. */
    private static final Model VALIDATED = ModelSections.parse(FILE);

    private static final String ENGLISH = """
            Peru and Ecuador reopen their border after a dispute over fuel
            Peru and Ecuador have reopened the bridge at Huaquillas, both foreign ministries said on Monday.
            Soldiers had closed it eleven days ago, because cheap fuel was being smuggled across the river.
            Sign up for our newsletter
            """;

    private static final String GERMAN = """
            Peru und Ecuador haben die Grenzbrücke wieder geöffnet, teilten beide Außenministerien am Montag mit.
            Soldaten hatten die Brücke vor elf Tagen gesperrt, weil nachts billiger Treibstoff geschmuggelt wurde.
            Artikel teilen
            """;

    private static final List<String> TEXTS =
            List.of(ENGLISH, GERMAN, ENGLISH.replace('\n', ' '), ENGLISH.replace(" the ", " the\n"));

    @Test
    void theDeferredPartsAreThoseOfTheValidatedModel() {
        assertThat(ModelImpl.of(VALIDATED).metadata().selfChecks()).isNotEmpty();
        assertThat(ModelSections.bytes(ModelSections.readTrusted(BuiltIn.newsModel())))
                .isEqualTo(ModelSections.bytes(VALIDATED));
    }

    @Test
    void threadsThatNeedThePartsAtOnceGetTheSamePredictions() {
        List<List<Verdict>> expected = TEXTS.stream()
                .map(text -> segments(ParagraphClassifier.of(VALIDATED), text))
                .toList();
        ParagraphClassifier deferred = ParagraphClassifier.of(ModelSections.readTrusted(BuiltIn.newsModel()));
        IntStream.range(0, 600).parallel().forEach(i -> {
            int text = i % TEXTS.size();
            assertThat(segments(deferred, TEXTS.get(text))).isEqualTo(expected.get(text));
        });
    }

    private static List<Verdict> segments(ParagraphClassifier classifier, String text) {
        return classifier.delegate().score(ParagraphSplitter.split("a", text)).segments();
    }

    @Test
    void anEnglishArticleDoesNotReadTheModelForOtherLanguages() {
        Model model = ModelSections.readTrusted(ModelContainer.open(withDamagedOtherLanguages()));
        ParagraphClassifier classifier = ParagraphClassifier.of(model.anySubject());

        assertThat(NewsModel.find(model).filter(NewsModel::cleansOtherLanguages).isPresent())
                .isTrue();
        assertThat(segments(classifier, ENGLISH)).hasSize(4);
        assertThatThrownBy(() -> segments(classifier, GERMAN)).isInstanceOf(ModelFormatException.class);
    }

    @Test
    void aFileWithADamagedOptionalPartIsRefusedWhenItIsRead() {
        byte[] damaged = withDamagedOtherLanguages();
        assertThatThrownBy(() -> ModelSections.parse(damaged))
                .isInstanceOf(ModelFormatException.class)
                .hasMessage("section 'XRK1' is unknown to this version");
    }

    /** Renames the first section inside {@code LANG}, and corrects the checksum. */
    private static byte[] withDamagedOtherLanguages() {
        byte[] trees = StoredTrees.bytes();
        ByteBuffer file = ByteBuffer.wrap(trees);
        int section = 12;
        while (!new String(trees, section, 4, StandardCharsets.US_ASCII).equals("LANG")) {
            section += 8 + file.getInt(section + 4);
        }
        file.put(section + 8, (byte) 'X');
        CRC32C sum = new CRC32C();
        sum.update(trees, 0, trees.length - 4);
        return file.putInt(trees.length - 4, (int) sum.getValue()).array();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 99_999, 100_000, 100_001})
    void aResourceIsReadWholeWhateverLengthItsStreamReports(int reported) throws IOException {
        byte[] bytes = new byte[100_000];
        new Random(1).nextBytes(bytes);
        InputStream in = new ByteArrayInputStream(bytes) {
            @Override
            public synchronized int available() {
                return reported;
            }
        };
        assertThat(BuiltIn.readAll(in)).isEqualTo(bytes);
    }
}
