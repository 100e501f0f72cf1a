package org.parasift.cli.label;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.cli.testing.Browser;
import org.parasift.text.Article;
import org.parasift.train.corpus.CorpusReader;
import org.parasift.train.corpus.CsvColumns;

/** Checks in a real browser which labels a sequence of keys saves. In a result, K is on-topic and D is spam. */
@Tag("slow")
@Tag("ci")
class ShortcutsTest {
    /** The topic filter drops this article. All but its last paragraph are story. */
    private static final List<Article> FOOTBALL = List.of(Article.of(
            "football",
            List.of(
                    "The striker scored twice in the second half as United beat City 3-1 in the league on Saturday.",
                    "The coach praised his goalkeeper, who saved a penalty in the last minute of the match.",
                    "City had led at half time, after a corner that their captain headed into the net.",
                    "United are now second in the table, and will play their next match at home on Wednesday.",
                    Stories.PROMPT)));

    @TempDir
    Path folder;

    @Test
    void relevantRestoresAStoryThatWasDroppedAsAWhole() throws IOException, InterruptedException {
        try (Served served = Served.start(labels(), FOOTBALL);
                Browser browser = open(served)) {
            for (String keys :
                    List.of("o k r", "o k k k r", "x k r", "x k k k r", "e ArrowUp k r", "k e r", "d d d d d r")) {
                browser.value("choose(0)");
                press(browser, keys);
                assertThat(saved()).as(keys).isEqualTo("KKKKD");
                assertThat(browser.value("document.getElementById('still-dropped').hidden"))
                        .isEqualTo("true");
                press(browser, "z z z z z z");
            }
            assertThat(browser.complaints()).isEmpty();
        }
    }

    /** By then, the model has learned that the rest of the story is spam. */
    @Test
    void relevantRestoresTheStoryAfterARestart() throws IOException, InterruptedException {
        try (Served served = Served.start(labels(), FOOTBALL);
                Browser browser = open(served)) {
            press(browser, "x k");
            assertThat(saved()).isEqualTo("KDDDD");
        }
        try (Served served = Served.start(labels(), FOOTBALL);
                Browser browser = Browser.open(folder.resolve("later"), served.server.addressWithToken(), 1100, 740)) {
            browser.await("document.querySelector('#labelled button') && document.getElementById('busy').hidden");
            browser.value("document.querySelector('#labelled button').click()");
            press(browser, "r");
            assertThat(saved()).isEqualTo("KKKKD");
        }
    }

    @Test
    void relevantLeavesSingleCorrectionsAndSaysSo() throws IOException, InterruptedException {
        try (Served served = Served.start(labels(), FOOTBALL);
                Browser browser = open(served)) {
            press(browser, "o k d 7 r");
            assertThat(saved()).isEqualTo("KDDKD");
            assertThat(browser.value("document.getElementById('still-dropped').checkVisibility()"))
                    .isEqualTo("true");
            assertThat(browser.value("document.getElementById('still-dropped').textContent"))
                    .contains("except for 2 paragraphs that you dropped yourself");
        }
    }

    @Test
    void shortcutsWorkOnOtherKeyboardLayouts() throws IOException, InterruptedException {
        // Russian K and D, Dvorak K, which is at the place of V, French 1, and Greek D.
        String keys = "[['л', 'KeyK'], ['В', 'KeyD'], ['k', 'KeyV'], ['&', 'Digit1'], ['δ', 'KeyD'],"
                // On a Latin layout, a key without a shortcut does nothing, wherever it is.
                + " [';', 'KeyZ'], ['à', 'KeyZ']]";
        try (Served served = Served.start(labels(), FOOTBALL);
                Browser browser = open(served)) {
            browser.value(keys + ".forEach(([key, code]) => document.body.dispatchEvent("
                    + "new KeyboardEvent('keydown', { key, code, bubbles: true })))");
            awaitQueue(browser);
            assertThat(saved()).isEqualTo("KDKDD");
            assertThat(browser.value("document.querySelector('#p3 .note').textContent"))
                    .isEqualTo("dropped · teaser");
        }
    }

    private Path labels() {
        return folder.resolve("labels.csv");
    }

    private Browser open(Served served) throws IOException, InterruptedException {
        Browser browser = Browser.open(folder, served.server.addressWithToken(), 1100, 740);
        browser.await(Served.ACCEPTS);
        return browser;
    }

    private static void press(Browser browser, String keys) throws InterruptedException {
        for (String key : keys.split(" ", -1)) {
            browser.press(key);
        }
        awaitQueue(browser);
    }

    private static void awaitQueue(Browser browser) throws InterruptedException {
        browser.value("(window.isIdle = false, move(() => { window.isIdle = true; }))");
        browser.await("window.isIdle");
    }

    private String saved() throws IOException {
        return CorpusReader.readCsv(labels(), CsvColumns.USUAL).counted().stream()
                .map(row -> row.label().equals("spam") ? "D" : "K")
                .collect(Collectors.joining());
    }
}
