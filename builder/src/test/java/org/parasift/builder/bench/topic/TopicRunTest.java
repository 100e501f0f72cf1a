package org.parasift.builder.bench.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.bench.report.ScoreReport;
import org.parasift.bench.report.Table;
import org.parasift.bench.report.TableValue;
import org.parasift.builder.settings.BuiltInSettings;
import org.parasift.builder.topic.GeopoliticsTraining;
import org.parasift.builder.topic.TopicData;
import org.parasift.classify.Model;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.classify.internal.model.NewsModel;
import org.parasift.train.internal.topic.TopicArticle;
import org.parasift.train.internal.topic.TopicLabel;

@Tag("slow")
@Tag("ci")
class TopicRunTest {
    private static final String WAR = "The rebels and the militia broke the ceasefire that was agreed in the spring.";
    private static final String SPORT = "The striker and the goalkeeper won the league for the first time in a decade.";
    private static final String UNKNOWN = "It was not clear on that day what would be done about the matter.";
    private static final String RUSSIAN =
            "Нападающий и вратарь выиграли чемпионат лиги по футболу, и это был первый титул для клуба за десять лет, а матч в финале стал для них лучшим.";

    @TempDir
    Path data;

    @Test
    void countsDroppedReviewedAndKeptArticlesByLabel() throws IOException {
        Files.createDirectory(data.resolve("topics"));
        Files.write(
                data.resolve(TopicData.DEVELOPMENT),
                List.of(
                        json("geopolitics", WAR),
                        json("geopolitics", SPORT),
                        json("borderline", UNKNOWN),
                        json("other", SPORT)));
        Files.writeString(
                data.resolve(TopicData.MULTILINGUAL_DEVELOPMENT),
                json("other", RUSSIAN).replace("{", "{\"language\":\"ru\","));
        Files.writeString(
                data.resolve(TopicData.SECOND_MULTILINGUAL_DEVELOPMENT),
                json("geopolitics", RUSSIAN).replace("{", "{\"draw\":\"missed\","));
        String header = "article,paragraph,label,subject,text\n";
        Files.writeString(
                data.resolve(TopicRun.RECENT),
                header + "a,0,on-topic,geopolitics," + WAR + "\nb,0,on-topic,other," + SPORT + "\n");
        Files.writeString(data.resolve(TopicRun.OLDER), header + "c,0,on-topic,," + SPORT + "\n");
        Files.writeString(data.resolve("subjects.csv"), "article,subject\nc,geopolitics\n");
        Files.writeString(data.resolve(TopicData.LABELS), "article,subject\nc,mixed\n");
        Files.write(
                data.resolve(TopicData.POOL),
                List.of(
                        pooled("war", WAR, false),
                        pooled("quiet", "A warm couple met the diplomats.", false),
                        pooled("sport", SPORT + " The couple was warm.", false),
                        pooled("trained", SPORT, true),
                        pooled("unlabelled", SPORT, false)));
        Files.createDirectory(data.resolve("recent"));
        Files.writeString(
                data.resolve(TopicData.TEST_LABELS),
                "article,subject\nwar,geopolitics\nquiet,borderline\nsport,other\ntrained,other\n");

        Files.createDirectory(data.resolve("languages"));
        Files.copy(data.resolve(TopicData.MULTILINGUAL_DEVELOPMENT), data.resolve(TopicRun.SITES));
        Files.writeString(data.resolve(TopicRun.MORE_SITES), pooled("unlabelled", RUSSIAN, false));
        Files.writeString(data.resolve(TopicRun.SITE_LABELS), "article,subject\nx,borderline\n");
        Files.write(
                data.resolve(TopicRun.TRANSLATIONS),
                List.of(
                        translated("eng", "match", SPORT),
                        translated("rus", "match", RUSSIAN),
                        translated("eng", "mistranslated", WAR),
                        translated("rus", "mistranslated", RUSSIAN),
                        translated(
                                "ell",
                                "match",
                                "Ο επιθετικός και ο τερματοφύλακας κέρδισαν το πρωτάθλημα. ".repeat(3))));

        Files.writeString(data.resolve(SingleParagraphs.WRITTEN), "story\t" + WAR + "\nsport\t" + SPORT + "\n");

        ScoreReport report = new TopicRun(model()).run(data, data);

        assertThat(rows(report.tables().get(0)))
                .contains("other Parasift 1 1", "geopolitics Parasift 1 0")
                .contains("other one keyword 1 1", "geopolitics two keywords 1 0")
                .contains("borderline one keyword 1 0", "borderline two keywords 1 1");
        assertThat(rows(report.tables().get(1)))
                .satisfiesExactly(
                        row -> assertThat(row).startsWith("sure and doubtful 2 1 1 0 "),
                        row -> assertThat(row).startsWith("sure 1 1 0 0 "));
        assertThat(rows(report.tables().get(2)))
                .containsExactly("geopolitics 2 1 0 1", "borderline 1 0 1 0", "other 1 1 0 0");
        assertThat(rows(report.tables().get(5)))
                .contains("fresh-articles.csv geopolitics 1 0 0 1", "articles-dev.csv borderline 1 1 0 0");
        assertThat(rows(report.tables().get(7)))
                .contains("multi-dev-2 0 0 0 0 0 0", "multi-dev-2, missed 1 1 0 0 0 0", "sites-dev 0 0 1 1 0 0");
        assertThat(rows(report.tables().get(8))).containsExactly("ru 0 0 1 1 1 1", "all 0 0 1 1 1 1");
        assertThat(rows(report.tables().get(9))).containsExactly("rus 2 2 1 of 1 0 of 0", "all 2 3 2 1 of 1 0 of 0");
        assertThat(rows(report.tables().get(10)))
                .contains("development other 1 1 1 1", "written story 1 0 0 0", "written sport 1 1 1 1");
        assertThat(report.finding()).contains("1 of 1 off-topic articles and 0 of 1 geopolitics");
    }

    private static Model model() {
        List<TopicArticle> distinct = List.of(
                new TopicArticle("g", "", "", "", WAR, TopicLabel.GEOPOLITICS, 10),
                new TopicArticle("o", "", "", "", SPORT, TopicLabel.OTHER, 10),
                new TopicArticle("r", "", "", "", RUSSIAN, TopicLabel.OTHER, 10, "ru"));
        List<TopicArticle> articles =
                Collections.nCopies(20, distinct).stream().flatMap(List::stream).toList();
        return NewsModel.of(ParagraphClassifier.builtIn().model())
                .withTopic(GeopoliticsTraining.fit(articles, BuiltInSettings.defaults()));
    }

    private static String json(String topic, String text) {
        return "{\"id\":\"x\",\"kind\":\"news\",\"topic\":\"" + topic + "\",\"text\":\"" + text + "\"}";
    }

    private static String translated(String language, String document, String text) {
        return "{\"language\":\"%s\",\"document\":\"%s\",\"text\":\"%s\"}".formatted(language, document, text);
    }

    private static String pooled(String id, String text, boolean mayTrain) {
        return "{\"id\":\"" + id + "\",\"may_train\":" + mayTrain + ",\"text\":\"" + text + "\"}";
    }

    /** Returns each row without its last column. */
    private static Stream<String> rows(Table table) {
        return table.rows().stream()
                .map(row -> String.join(
                        " ",
                        row.subList(0, row.size() - 1).stream()
                                .map(TableValue::text)
                                .toList()));
    }
}
