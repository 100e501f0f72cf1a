package org.parasift.cli.command.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.parasift.cli.testing.SiteSamples.ARTICLES;
import static org.parasift.cli.testing.SiteSamples.FOOTER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.parasift.classify.Template;
import org.parasift.cli.Run;
import org.parasift.cli.common.ExitCode;
import org.parasift.cli.testing.Samples;
import org.parasift.cli.testing.SiteSamples;
import org.parasift.io.TemplateFile;
import org.parasift.io.internal.record.JsonObject;

/** Tests {@code parasift templates}. */
class TemplatesCommandTest {
    private static final String ROW = "," + FOOTER + ",12,12,1,drop,words,";

    @TempDir
    Path root;

    @Test
    void aFooterOfOneSiteIsWrittenWithItsCounts() throws IOException {
        Path input = Files.writeString(root.resolve("a.jsonl"), SiteSamples.jsonl());
        Path file = root.resolve("templates.csv.gz");
        Run run = Run.in(root, "", "templates", input, "-o", file);
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.err()).contains("1 line to drop and 0 other recurring lines in 13 articles of 2 sites");
        assertThat(TemplateFile.read(file).list())
                .extracting(Template::site, Template::line)
                .containsExactly(tuple("news.example", FOOTER));
    }

    @Test
    void theFileIsTheSameForAnyThreadCountAndFromStandardInput() throws IOException {
        StringBuilder records = new StringBuilder();
        for (int i = 0; i < 300; i++) {
            records.append(SiteSamples.record(i, "\"site\":\"site " + i % 25 + "\","));
        }
        Path input = Files.writeString(root.resolve("a.jsonl"), records);
        String one = Run.in(root, "", "templates", input, "--threads", 1).out();
        assertThat(one).contains("site 0" + ROW, "site 24" + ROW);
        assertThat(Run.in(root, "", "templates", input, "--threads", 4).out()).isEqualTo(one);
        assertThat(Run.in(root, records.toString(), "templates", "-").out()).isEqualTo(one);
    }

    @Test
    void pagesInOneFolderBelongToTheSitesThatTheyDeclare() throws IOException {
        Path pages = root.resolve("pages");
        Path saved = Files.createDirectories(pages.resolve("saved"));
        for (int i = 0; i < 2 * ARTICLES; i++) {
            String url = i < ARTICLES ? SiteSamples.url("news", i) : "http://xn--e1afmkfd.xn--p1ai/" + i;
            Files.writeString(saved.resolve(i + ".html"), SiteSamples.page(i, url));
        }
        assertLearnedAndApplied(pages, "news.example", "xn--e1afmkfd.xn--p1ai");
    }

    @Test
    void aPageInACellOverridesTheSourceColumn() throws IOException {
        StringBuilder table = new StringBuilder("source,text\n");
        for (int i = 0; i < ARTICLES; i++) {
            table.append("crawl,\"" + SiteSamples.page(i, SiteSamples.url("news", i)) + "\"\n");
        }
        assertLearnedAndApplied(Files.writeString(root.resolve("a.csv"), table), "news.example");
    }

    @Test
    void aCrawledPageBelongsToTheSiteThatServedIt() throws IOException {
        StringBuilder crawl = new StringBuilder();
        for (int i = 0; i < ARTICLES; i++) {
            String page = SiteSamples.page(i, SiteSamples.url("agency", i));
            crawl.append("WARC/1.0\r\nWARC-Type: resource\r\nWARC-Target-URI: " + SiteSamples.url("news", i)
                    + "\r\nContent-Type: text/html\r\nContent-Length: " + page.length() + "\r\n\r\n" + page
                    + "\r\n\r\n");
        }
        assertLearnedAndApplied(Files.writeString(root.resolve("a.warc"), crawl), "news.example");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'url':'https://web.archive.org/web/20250301080000/https://news.example/1','text':%s}",
                "{'link':'https://news.google.com/read/CBMiAAAA','source':{'href':'https://news.example'},'text':%s}",
                "{'source':'crawl','metadata':{'url':'https://news.example/1'},'text':%s}",
                "{'success':true,'data':{'markdown':%s,'metadata':{'sourceURL':'https://news.example/1'}}}",
                "{'code':200,'data':{'url':'https://news.example/1','content':%s}}",
                "{'page_content':%s,'metadata':{'source':'https://news.example/1'}}",
                "{'text':%s,'meta':[{'key':'url','value':'https://news.example/1'}]}"
            })
    void theSiteIsFoundWhereCrawlersPutIt(String form) throws IOException {
        StringBuilder records = new StringBuilder();
        for (int i = 0; i < ARTICLES; i++) {
            records.append(form.replace('\'', '"').replace("%s", JsonObject.quote(SiteSamples.article(i))) + "\n");
        }
        assertLearnedAndApplied(Files.writeString(root.resolve("a.jsonl"), records), "news.example");
    }

    /** Version 0.5.0 found no site in such a record, so a row for every site decided its lines. */
    @ParameterizedTest
    @CsvSource({"keep, true", "auto, false"})
    void aRowForEverySiteStillKeepsALineOfANestedRecord(String decision, boolean kept) throws IOException {
        Path file = Files.writeString(
                root.resolve("templates.csv"),
                "site,line,decision\nnews.example," + FOOTER + ",drop\n," + FOOTER + "," + decision + "\n");
        String record = "{\"data\":{\"url\":\"https://news.example/1\",\"content\":%s}}";
        Path input =
                Files.writeString(root.resolve("a.jsonl"), record.formatted(JsonObject.quote(SiteSamples.article(0))));
        Run clean = Run.in(root, "", "clean", input, "--templates", file, "--any-topic");
        assertThat(clean.out().contains(FOOTER)).isEqualTo(kept);
    }

    /** Version 0.4.0 learned the templates of these records under the first name. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    web.archive.org | 'url':'https://web.archive.org/web/20250301080000/https://news.example/1',
                    archive.ph      | 'url':'https://archive.ph/Ab3dE',
                    news.google.com | 'link':'https://news.google.com/read/CBMiAAAA','source':'Courier',
                    crawl           | 'source':'crawl','metadata':{'url':'https://news.example/1'},
                    """)
    void aRowForTheLiteralSiteAppliesOnlyToItsArticles(String site, String members) throws IOException {
        Path file = Files.writeString(
                root.resolve("templates.csv"), "site,line,decision\n" + site + "," + FOOTER + ",drop\n");
        Path input = Files.writeString(
                root.resolve("a.jsonl"),
                SiteSamples.record(0, members.replace('\'', '"'))
                        + SiteSamples.record(1, "\"site\":\"news.example\","));
        Run clean = Run.in(root, "", "clean", input, "--templates", file, "--any-topic", "--to", "jsonl");
        assertThat(clean.out().lines().map(line -> line.contains(FOOTER))).containsExactly(false, true);
        assertThat(clean.err()).doesNotContain("templates.csv");
    }

    @ParameterizedTest
    @CsvSource({"web.archive.org, keep, 12", "web.archive.org, auto, 12", "other.example, auto, 0"})
    void aRowForAnArchiveOverridesWhatIsLearnedForItsPublishers(String site, String decision, int footers)
            throws IOException {
        StringBuilder records = new StringBuilder();
        for (int i = 0; i < ARTICLES; i++) {
            records.append(SiteSamples.record(i, "\"url\":\"https://web.archive.org/web/2025/news.example/1\","));
        }
        Path input = Files.writeString(root.resolve("a.jsonl"), records);
        Path file = Files.writeString(root.resolve("templates.csv"), SiteSamples.templates(site, decision));
        Run clean = Run.in(root, "", "clean", input, "--templates", file, "--learn-templates", "--any-topic");
        assertThat(SiteSamples.footers(clean.out())).isEqualTo(footers);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    web.archive.org | 'url':'https://web.archive.org/web/2025/news.example/1',
                    archive.ph      | 'url':'https://archive.ph/Ab3dE',
                    crawl           | 'source':'crawl','metadata':{'url':'https://news.example/1'},
                    """)
    void anAutoRowForTheLiteralSiteCancelsNothingOnOtherSites(String site, String members) throws IOException {
        StringBuilder records = new StringBuilder();
        for (int i = 0; i < ARTICLES; i++) {
            records.append(SiteSamples.record(i, members.replace('\'', '"')));
            records.append(SiteSamples.record(ARTICLES + i, "\"site\":\"other.example\","));
        }
        Path input = Files.writeString(root.resolve("a.jsonl"), records);
        Path file = Files.writeString(root.resolve("templates.csv"), SiteSamples.templates(site, "auto"));
        Run clean =
                Run.in(root, "", "clean", input, "--templates", file, "--learn-templates", "--any-topic", "--to=jsonl");
        List<String> lines = clean.out().lines().toList();
        assertThat(lines).hasSize(2 * ARTICLES);
        assertThat(lines)
                .filteredOn(line -> line.contains("other.example"))
                .hasSize(ARTICLES)
                .noneMatch(line -> line.contains(FOOTER));
        assertThat(lines).filteredOn(line -> !line.contains("other.example")).allMatch(line -> line.contains(FOOTER));
    }

    @ParameterizedTest
    @CsvSource({"1, 12", "0, 0"})
    void aStoredMinimumScoreForAnArchiveOverridesWhatIsLearned(String minScore, int footers) throws IOException {
        StringBuilder records = new StringBuilder();
        for (int i = 0; i < ARTICLES; i++) {
            records.append(SiteSamples.record(i, "\"url\":\"https://archive.ph/newest/news.example/1\","));
        }
        Path input = Files.writeString(root.resolve("a.jsonl"), records);
        Path file = Files.writeString(
                root.resolve("templates.csv"),
                "site,line,decision,min_score\narchive.ph," + FOOTER + ",drop," + minScore + "\n");
        Run clean = Run.in(root, "", "clean", input, "--templates", file, "--learn-templates", "--any-topic");
        assertThat(SiteSamples.footers(clean.out())).isEqualTo(footers);
    }

    @Test
    void theSiteIsFoundInMetadataThatPandasWroteToACell() throws IOException {
        StringBuilder table = new StringBuilder("metadata,text\n");
        for (int i = 0; i < ARTICLES; i++) {
            table.append("\"{'url': 'https://news.example/1', 'lang': None}\",\"" + SiteSamples.article(i) + "\"\n");
        }
        assertLearnedAndApplied(Files.writeString(root.resolve("a.csv"), table), "news.example");
    }

    private void assertLearnedAndApplied(Path input, String... sites) throws IOException {
        Path file = root.resolve("templates.csv");
        Run.in(root, "", "templates", input, "-o", file);
        assertThat(Files.readString(file)).startsWith("\uFEFFsite,");
        assertThat(TemplateFile.read(file).list()).extracting(Template::site).containsExactly(sites);
        Run clean = Run.in(root, "", "clean", input, "--templates", file, "--any-topic");
        assertThat(clean.out())
                .doesNotContain(FOOTER)
                .contains(SiteSamples.story(0).split("\n", -1));
        assertThat(clean.err())
                .contains("templates removed " + sites.length * ARTICLES + " lines")
                .doesNotContain("templates.csv");
    }

    @Test
    void articlesWithoutASiteAreOneSite() throws IOException {
        Path folder = Files.createDirectory(root.resolve("articles"));
        for (int i = 0; i < ARTICLES; i++) {
            Files.writeString(folder.resolve(i + ".txt"), SiteSamples.article(i));
        }
        Run run = Run.in(root, "", "templates", folder);
        assertThat(run.out()).contains("\n\"\"" + ROW);
        assertThat(run.err()).contains("12 articles without a site or URL counted as one site");
    }

    @Test
    void tooFewArticlesGiveAHintAndAnEmptyTable() {
        Run run = Run.in(root, SiteSamples.record(0, "\"site\":\"a\","), "templates", "-");
        assertThat(run.code()).isZero();
        assertThat(run.out()).startsWith("site,line,").hasLineCount(1);
        assertThat(run.err()).contains("no site has 3 articles");
    }

    @ParameterizedTest
    @ValueSource(strings = {"templates -", "clean - --learn-templates"})
    void failuresAndWarningsAreReportedOnce(String command) {
        String input = SiteSamples.jsonl().replace("\"text\"", "\"body\"") + "broken\n";
        Run run = Run.in(root, input, (Object[]) command.split(" ", -1));
        assertThat(run.code()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(run.err())
                .containsOnlyOnce("standard input:14")
                .containsOnlyOnce("the text is read from 'body'")
                .contains("14 records read, 1 failed", "1 line to drop");
    }

    @Test
    void anInputIsNotOverwrittenAndOtherFormatsAreRefused() throws IOException {
        Path input = Files.writeString(root.resolve("a.csv"), Samples.csv());
        assertThat(Run.in(root, "", "templates", input, "-o", input).err()).contains("would overwrite the input");
        assertThat(input).hasContent(Samples.csv());
        assertThat(Run.in(root, "", "templates", input, "-o", root.resolve("t.xlsx"))
                        .code())
                .isEqualTo(ExitCode.WRONG_USAGE);
    }

    @Test
    void aDeviceCannotBeReadTwice() {
        assertThat(Run.in(root, "", "templates", "/dev/null").err()).contains("/dev/null: a pipe or device");
    }
}
