package org.parasift.classify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.parasift.classify.MixedLanguagesTest.HINDI;
import static org.parasift.classify.MixedLanguagesTest.QUOTATION;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.classify.internal.parts.settings.FixedRule;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/** Tests the identifier of the built-in model on model-written texts that are not in its training data. */
class LanguageIdModelTest {
    private static final String NOTICE =
            "We use cookies to improve your experience. By continuing to use the site, you agree to our privacy policy.\n";

    private final ParagraphClassifier classifier = ParagraphClassifier.builtIn().anyTopic();
    private final ArticleCleaner cleaner = ArticleCleaner.of(classifier);
    private final LanguageIdModel identifier =
            classifier.model().languageIdModel().orElseThrow();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            en  | The council voted on Tuesday to close the old bridge until the repairs are finished.
            de  | Der Stadtrat hat am Dienstag beschlossen, die alte Brücke bis zum Ende der Arbeiten zu sperren.
            lb  | De Gemengerot huet en Dënschdeg decidéiert, datt déi al Bréck zou bleift, bis d'Aarbechte fäerdeg sinn.
            gsw | De Stadtrat hät am Zischtig gseit, di alt Brugg bliibi zue, bis d Arbete fertig sind, und das isch nöd allne rächt gsi.
            es  | El ayuntamiento decidió el martes cerrar el viejo puente hasta que terminen las obras.
            gl  | O concello decidiu o martes pechar a vella ponte ata que rematen as obras, que xa levan moito atraso.
            cy  | Penderfynodd y cyngor ddydd Mawrth gau'r hen bont nes bod y gwaith wedi'i orffen.
            id  | Pemerintah kota memutuskan bahwa jembatan tua itu ditutup karena mobil tidak bisa lewat dengan aman.
            ms  | Kerajaan negeri memutuskan bahawa jambatan lama itu ditutup kerana kereta tidak boleh lalu dengan selamat.
            hi  | नगर परिषद ने मंगलवार को पुराने पुल को मरम्मत पूरी होने तक बंद रखने का फैसला किया है।
            mr  | दुरुस्तीचे काम पूर्ण होईपर्यंत जुना पूल बंद ठेवण्याचा निर्णय नगरपरिषदेने मंगळवारी घेतला आहे.
            ur  | شہر کی کونسل نے منگل کو فیصلہ کیا ہے کہ پرانا پل مرمت مکمل ہونے تک بند رہے گا۔
            fa  | شوراي شهر روز سه‌شنبه تصميم گرفت كه پل قديمي را تا پايان تعميرات ببندد.
            ja  | 市議会は火曜日、修理が終わるまで古い橋を閉鎖することを決めた。
            zh  | 市議會週二決定，在維修完成之前關閉這座舊橋。
            und | OK
            und | 12:30 14:45 18:00 21:15
            und | ޝަހަރުގެ ކައުންސިލުން އަންގާރަ ދުވަހު ނިންމީ ބާ ފާލަން ބަންދުކުރުމަށެވެ
            """)
    void identifiesTheLanguageOrGivesNoAnswer(String language, String text) {
        assertThat(identifier.identify(text)).isEqualTo(language);
    }

    @Test
    void knowsAHundredLanguagesInTwoMegabytes() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        identifier.write(file);
        assertThat(identifier.languages()).hasSizeGreaterThan(100).isSorted();
        assertThat(file.size()).isLessThanOrEqualTo(2_000_000);
    }

    @Test
    void anEnglishNoticeGoesWhileTheStoryAndItsQuotationStay() {
        CleanedArticle cleaned = cleaner.clean(HINDI + QUOTATION
                + HINDI.replace("चीन", "नेपाल").lines().findFirst().orElseThrow() + "\n" + NOTICE);
        assertThat(cleaned.text()).startsWith(HINDI + QUOTATION).doesNotContain("cookies");
        assertThat(cleaner.clean(HINDI + NOTICE).text()).isEqualTo(HINDI);
        assertThat(cleaner.clean(HINDI + NOTICE).language()).isEqualTo("hi");
    }

    @Test
    void theRuleForEnglishParagraphsCanBeSwitchedOff() {
        Article article = ParagraphSplitter.split("a", HINDI + NOTICE);
        int notice = article.paragraphs().size() - 1;
        Model trees = StoredTrees.model().anySubject();
        ParagraphClassifier without = ParagraphClassifier.of(NewsModel.of(trees).without(FixedRule.ENGLISH_PARAGRAPH));
        assertThat(ParagraphClassifier.of(trees).classify(article).get(notice).basis())
                .isNotEqualTo(Basis.LANGUAGE_NEUTRAL);
        assertThat(without.classify(article).get(notice).basis()).isEqualTo(Basis.LANGUAGE_NEUTRAL);
    }

    @Test
    void theTopicModelUsesTheIdentifierOfItsModel() {
        Article article = ParagraphSplitter.split("a", HINDI);
        assertThat(classifier.topic(article))
                .contains(NewsModel.topicOf(classifier.model()).orElseThrow().classify(article, ""));
    }

    @Test
    void aQuotationStaysEvenIfItReadsLikeANotice() {
        String text = HINDI + "\"Please follow us on Twitter and share this message with everyone you know.\"\n";
        assertThat(cleaner.clean(text).text()).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "“We will not leave our homes.\nPlease share this message and follow us on Twitter.\nThank you all.”\n",
                "मंत्री ने अपने संदेश में लिखा:\nThe talks have failed.\nPlease share this message and follow us on Twitter.\n",
                "> Please share this message and follow us on Twitter.\n"
            })
    void everyLineOfAQuotationStays(String quotation) {
        assertThat(StoredNetwork.cleaner().anyTopic().clean(HINDI + quotation).text())
                .isEqualTo(HINDI + quotation);
    }

    @Test
    void aShortHeadlineThatLooksEnglishStays() {
        String text =
                "Brand in Lagerhalle\nDie Feuerwehr löschte den Brand am Abend.\nVerletzt wurde bei dem Feuer niemand.\n";
        assertThat(cleaner.clean(text + text).text()).isEqualTo(text);
    }

    @Test
    void keepingOtherLanguagesAlsoKeepsTheirEnglishLines() {
        assertThat(cleaner.keepOtherLanguages().clean(HINDI + NOTICE).text()).isEqualTo(HINDI + NOTICE);
    }

    @Test
    void theContributionsOfAnEnglishLineAddUpToItsScore() {
        Article article = ParagraphSplitter.split("a", HINDI + NOTICE);
        Explanation notice =
                ParagraphClassifier.of(StoredTrees.model()).anyTopic().explain(article, 4);
        assertThat(notice.reasons()).extracting(Reason::feature).contains("language:english-line");
        assertThat(notice.reasons().stream().mapToDouble(Reason::contribution).sum())
                .isCloseTo(notice.score(), within(1e-6));
    }
}
