package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.model.ModelDescription;
import org.parasift.classify.internal.model.ModelImpl;
import org.parasift.classify.internal.model.ModelLabels;
import org.parasift.classify.internal.model.TreeParts;
import org.parasift.classify.internal.model.TreeStages;

/** Each test runs with the built-in model's learned identifier and with the rules of stored models. */
class MixedLanguagesTest {
    static final String QUOTATION = """
            "The parties have agreed that the guns will fall silent at the end of the week, and the observers will return to the valley," the envoy said.
            "The prisoners will be exchanged at the bridge, and the talks on the future of the border will resume in the spring."
            """;

    static final String HINDI = """
            भारत और चीन के बीच सीमा वार्ता फिर शुरू
            दोनों देशों के सैन्य कमांडरों ने मंगलवार को दस घंटे तक बातचीत की और सैनिकों को पीछे हटाने पर सहमति जताई।
            विदेश मंत्रालय ने कहा कि दोनों पक्ष अगले महीने से सीमा पर गश्त फिर से शुरू करेंगे और संपर्क में रहेंगे।
            सूत्रों के मुताबिक दोनों सेनाएं अस्थायी चौकियां हटाएंगी और ड्रोन से इसकी पुष्टि की जाएगी।
            """;

    private static final String CHINESE = """
            两国就渔业纠纷举行会谈
            两国代表周三在首都会面，讨论争议海域的捕鱼安排。
            上个月，已有五艘渔船被对方扣押。
            双方同意在年底前再次会谈。
            """;

    private static final String CROATIAN = """
            Pregovori o granici nastavljeni u srijedu
            Ministri vanjskih poslova sastali su se u srijedu kako bi razgovarali o prekidu vatre.
            Prošloga tjedna u sukobima je ranjeno najmanje dvanaest vojnika.
            Sljedeći krug razgovora očekuje se na proljeće.
            """;

    private static final String THAI = """
            สองประเทศเปิดการเจรจาเรื่องชายแดน
            รัฐมนตรีต่างประเทศของทั้งสองฝ่ายพบกันเมื่อวันพุธเพื่อหารือเรื่องการหยุดยิงตามแนวชายแดนที่เป็นข้อพิพาท
            สัปดาห์ที่ผ่านมามีทหารได้รับบาดเจ็บอย่างน้อยสิบสองนายจากการปะทะกันหลายครั้งในพื้นที่ดังกล่าว
            การเจรจารอบต่อไปจะมีขึ้นในเดือนหน้า
            """;

    private static final String ENGLISH = """
            Peru and Ecuador reopened their main border crossing on Monday after eleven days of talks between the two governments.
            Soldiers had closed the bridge because cheap fuel was being smuggled across the river at night, officials said.
            The foreign minister, José Muñoz, said that the two countries would now patrol the border together.
            """;

    private static final String ADVERTISEMENT = "Subscribe to our newsletter\n";

    static List<ArticleCleaner> cleaners() {
        Model trees = StoredTrees.model();
        return List.of(ParagraphClassifier.builtIn().model(), trees, withRules(trees)).stream()
                .map(model -> ArticleCleaner.of(ParagraphClassifier.of(model)).anyTopic())
                .toList();
    }

    private static Model withRules(Model model) {
        Model paragraphs = TreeParts.model(
                ModelImpl.of(model).engine().recipe(),
                model.labels(),
                ModelImpl.of(model).engine().common().link(),
                ModelDescription.trees(ModelImpl.of(model).engine())
                        .map(TreeStages::first)
                        .orElseThrow(),
                ModelImpl.of(model).engine().common().knowledge());
        return ModelLabels.of(TreeParts.withOtherLanguages(
                        TreeParts.withSecondStage(
                                paragraphs, TreeParts.stages(model).second().orElseThrow()),
                        model))
                .withCalibration(ModelImpl.of(model).metadata().calibration())
                .withPolicy(model.policy());
    }

    private static String garble(String text, String charset) {
        return new String(text.getBytes(StandardCharsets.UTF_8), Charset.forName(charset));
    }

    @ParameterizedTest
    @ValueSource(strings = {CHINESE, CROATIAN, HINDI, THAI})
    void anEnglishQuotationDoesNotDeleteTheStory(String story) {
        for (ArticleCleaner cleaner : cleaners()) {
            assertThat(cleaner.clean(story + QUOTATION).text()).startsWith(story.strip());
        }
    }

    @ParameterizedTest
    @MethodSource("cleaners")
    void anEnglishStoryKeepsAForeignParagraphAndLosesItsBoilerplate(ArticleCleaner cleaner) {
        String story =
                ENGLISH + ENGLISH.replace("Peru", "Chile").lines().findFirst().orElseThrow() + "\n";
        String foreign = "两国代表周三在首都会面，讨论争议海域的捕鱼安排，并同意再次会谈。\n";
        CleanedArticle cleaned = cleaner.clean(story + foreign + ADVERTISEMENT);
        assertThat(cleaned.text()).contains(foreign.strip()).doesNotContain("Subscribe");
        assertThat(cleaned.language()).isEqualTo("en");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "windows-1252", "windows-1251"})
    void wronglyDecodedTextIsKeptWithTheCause(String charset) {
        String garbled = garble(HINDI, charset);
        for (ArticleCleaner cleaner : cleaners()) {
            CleanedArticle cleaned = cleaner.clean(garbled);
            assertThat(cleaned.text()).isEqualTo(garbled);
            assertThat(cleaned.outcome()).isEqualTo(Outcome.WRONG_CHARSET);
            assertThat(cleaned.verdicts()).extracting(Verdict::basis).containsOnly(Basis.WRONG_CHARSET);
            assertThat(cleaned.language()).isEqualTo("und");
        }
    }

    @Test
    void otherFormsOfUnreadableTextAreKeptToo() {
        String japanese = "ペルーとエクアドルは月曜日、11日間閉鎖されていた国境の橋を再開した。\n両国は今後も協議を続ける。\n";
        String legacy = new String(japanese.getBytes(Charset.forName("Shift_JIS")), Charset.forName("windows-1252"));
        assertThat(ArticleCleaner.builtIn().clean(legacy).outcome()).isEqualTo(Outcome.WRONG_CHARSET);
    }

    @Test
    void aTextOfEntitiesIsDecoded() {
        String references = HINDI.chars()
                .mapToObj(c -> c < 0x80 ? Character.toString(c) : "&#" + c + ";")
                .collect(Collectors.joining());
        assertThat(ArticleCleaner.builtIn().clean(references).language()).isEqualTo("hi");
    }

    @Test
    void aRowOfDashesIsNoWrongCharset() {
        assertThat(ArticleCleaner.builtIn()
                        .clean("—".repeat(400) + "\n" + ENGLISH)
                        .outcome())
                .isNotEqualTo(Outcome.WRONG_CHARSET);
    }

    @Test
    void theTopicOfWronglyDecodedTextIsNotChecked() {
        CleanedArticle cleaned = ArticleCleaner.builtIn().clean(garble(CROATIAN + CROATIAN, "windows-1252"));
        assertThat(cleaned.outcome()).isEqualTo(Outcome.WRONG_CHARSET);
        assertThat(cleaned.topic().orElseThrow().status()).isEqualTo(Topic.Status.NOT_CHECKED);
    }

    @ParameterizedTest
    @MethodSource("cleaners")
    void englishWithGarbledNamesIsStillCleaned(ArticleCleaner cleaner) {
        String story = garble(ENGLISH.replace("officials said", "“officials” José and Inés said"), "windows-1252");
        assertThat(cleaner.clean(story + ADVERTISEMENT).text()).isEqualTo(story);
    }
}
