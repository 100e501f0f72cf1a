package org.parasift.cli.label;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.cli.command.training.StoryLossTest;
import org.parasift.cli.testing.Browser;
import org.parasift.text.Article;
import org.parasift.train.internal.labelling.LabelFile;
import org.parasift.train.internal.labelling.Labelling;

/** Tests the labelling page in a real browser. */
@Tag("slow")
class LabelPageTest {
    private static final String HOSTILE =
            "<img src=x onerror=\"document.title='owned'\"><script>document.title='owned'</script><b>&amp; bold";

    private static final Article FOOTBALL = Article.of(
            "story-1",
            List.of(
                    "The striker scored twice in the second half as United beat City 3-1 in the league on Saturday.",
                    "The coach praised his goalkeeper, who saved a penalty in the last minute of the match.",
                    "Sign up for our morning newsletter"));

    @TempDir
    Path folder;

    private static List<Article> articles() {
        List<String> stories = List.of(
                "Ministers of both countries said on Monday that the talks on the border had ended without a treaty.",
                "The army closed the harbour after a ship with foreign sailors had run aground in the storm.",
                "Parliament voted for sanctions against two banks that are said to have paid for the rebels' weapons.",
                "An embassy opened its doors again this week, nine years after the last diplomat had left the capital.",
                "Observers counted fewer soldiers along the river than in spring, but more tanks and tents.");
        List<Article> articles = new ArrayList<>();
        for (String story : stories) {
            articles.add(Article.of(
                    "story-" + (articles.size() + 1), List.of(story, HOSTILE, "Sign up for our newsletter")));
        }
        return articles;
    }

    @Test
    @Tag("ci")
    void keyboardLabelsAreSaved() throws IOException, InterruptedException {
        Path labels = folder.resolve("labels.csv");
        try (Served served = Served.start(labels, articles());
                Browser browser = Browser.open(folder, served.server.addressWithToken(), 360, 740)) {
            browser.await("document.querySelectorAll('.paragraph').length === 3");
            assertThat(browser.value("document.querySelector('#p1 .text').textContent"))
                    .isEqualTo(HOSTILE);
            assertThat(browser.value("document.querySelectorAll('#article img, #article script, #article b').length"))
                    .isEqualTo("0");
            assertThat(browser.value("document.title")).isEqualTo("Label – Parasift");
            assertThat(browser.value("location.hash"))
                    .as("the token stays in no history")
                    .isEmpty();
            assertThat(browser.value("document.documentElement.scrollWidth - document.documentElement.clientWidth"))
                    .isEqualTo("0");
            assertThat(browser.value("document.activeElement.id")).isEqualTo("article");

            browser.press("k");
            browser.await("document.querySelector('#p0').classList.contains('given')");
            browser.press("k");
            browser.await("document.querySelector('#p1').classList.contains('given')");
            browser.press("ArrowUp");
            browser.press("u");
            browser.await("document.querySelector('#p1').classList.contains('unsure')");
            browser.press("5");
            browser.await("document.querySelector('#p2 .note').textContent === 'dropped · promo'");
            assertThat(browser.value("document.getElementById('status').textContent"))
                    .isEqualTo("Paragraph 3: dropped as promo");
            assertThat(rows(labels)).containsExactly("0,on-topic,,yes", "1,on-topic,,no", "2,spam,promo,yes");
            browser.press("z");
            browser.await("document.querySelector('#p2').classList.contains('open')");
            assertThat(rows(labels)).containsExactly("0,on-topic,,yes", "1,on-topic,,no", "2,,,");

            for (int done = 1; done <= 4; done++) {
                browser.await(Served.ACCEPTS);
                browser.press("Enter");
                browser.await("document.getElementById('done').textContent === '" + done + "'");
            }
            browser.await("!document.getElementById('figure').hidden");
            assertThat(browser.value("document.getElementById('figure').textContent"))
                    .matches("F1 [.0-9]+, story kept [.0-9]+% .*")
                    .endsWith(" on accepted suggestions: not a test");
            assertThat(browser.value("document.getElementById('sentence').textContent"))
                    .contains("not an independent test: 10 of 11 labels are suggestions that you accepted");
            browser.press("t");
            browser.value("document.getElementById('try').click()");
            browser.await(
                    "document.querySelector('.command, #tried p') && !document.getElementById('try').ariaDisabled");
            assertThat(browser.value("document.activeElement.id")).isEqualTo("try");
            // With four articles, one borderline paragraph decides whether the page asks first. See ModelPanelTest.
            browser.value("document.getElementById('anyway')?.click()");
            browser.await("document.querySelector('.command') !== null");
            assertThat(served.models).hasSize(1);
            assertThat(browser.value("document.querySelector('.command code').textContent"))
                    .isEqualTo("parasift clean -m site.psm crawl/");
            assertThat(browser.value("document.documentElement.scrollWidth - document.documentElement.clientWidth"))
                    .isEqualTo("0");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    @Tag("ci")
    void aDoubleClickOrKeyPressAcceptsOneArticle() throws IOException, InterruptedException {
        String accept = "[data-key=Enter]";
        try (Served served = Served.start(folder.resolve("labels.csv"), articles());
                Browser browser = Browser.open(folder, served.server.addressWithToken(), 1100, 740)) {
            browser.await(Served.ACCEPTS);
            browser.click(accept);
            browser.await("document.getElementById('done').textContent === '1' && " + Served.ACCEPTS);
            browser.click(accept, 2);
            browser.press("k");
            browser.await("document.querySelector('.given') !== null");
            assertThat(browser.value("document.querySelector('.progress').textContent"))
                    .isEqualTo("1 of 5 articles done");

            browser.value("['Enter', 'Enter', 'k'].forEach(key => document.body.dispatchEvent("
                    + "new KeyboardEvent('keydown', { key, bubbles: true })))");
            browser.await("document.querySelectorAll('#labelled li').length >= 3");
            assertThat(browser.value("document.querySelector('.progress').textContent"))
                    .isEqualTo("2 of 5 articles done");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    /** WCAG requires a contrast of 4.5 for small text. */
    @Test
    void theKeyHintsAreLegible() throws IOException, InterruptedException {
        String lowestContrast = """
                (() => {
                  const channels = colour => colour.match(/[\\d.]+/g).map(Number);
                  const background = element => {
                    const own = channels(getComputedStyle(element).backgroundColor);
                    return own[3] === 0 ? background(element.parentElement) : own;
                  };
                  const linear = value => value <= 10 ? value / 3294.6 : ((value / 255 + .055) / 1.055) ** 2.4;
                  const light = ([r, g, b]) => .2126 * linear(r) + .7152 * linear(g) + .0722 * linear(b) + .05;
                  return Math.min(...[...document.querySelectorAll('kbd')].map(hint => {
                    const { color, opacity } = getComputedStyle(hint);
                    const back = background(hint);
                    const text = channels(color).map((value, i) => opacity * value + (1 - opacity) * back[i]);
                    return Math.max(light(text) / light(back), light(back) / light(text));
                  }));
                })()""";
        try (Served served = Served.start(folder.resolve("labels.csv"), articles());
                Browser browser = Browser.open(folder, served.server.addressWithToken(), 1100, 740)) {
            browser.await(Served.ACCEPTS);
            for (boolean dark : List.of(false, true)) {
                browser.dark(dark);
                assertThat(Double.parseDouble(browser.value(lowestContrast))).isGreaterThanOrEqualTo(4.5);
            }
        }
    }

    @Test
    void aDoubtfulSuggestionHasTheColourOfDoubt() throws IOException, InterruptedException {
        try (Served served =
                        Served.start(folder.resolve("labels.csv"), articles().subList(0, 1));
                Browser browser = Browser.open(folder, served.server.addressWithToken(), 1100, 740)) {
            browser.await("document.querySelectorAll('.paragraph').length === 3");
            for (String label : List.of("on-topic", "spam")) {
                browser.value("Object.assign(suggestion(article.paragraphs[1]), { doubt: true, proposed: '" + label
                        + "' }) && draw(1)");
                assertThat(browser.value("getComputedStyle(document.querySelector('#p1 .note strong')).color"))
                        .isEqualTo(
                                browser.value("getComputedStyle(document.querySelector('#p1.doubt')).borderLeftColor"));
            }
        }
    }

    @Test
    void rapidKeysAndClicksApplyInOrder() throws IOException, InterruptedException {
        Path labels = folder.resolve("labels.csv");
        try (Served served = Served.start(labels, articles().subList(0, 1));
                Browser browser = Browser.open(folder, served.server.addressWithToken(), 360, 740)) {
            browser.await("document.querySelectorAll('.paragraph').length === 3");
            browser.press("?");
            assertThat(browser.value("document.activeElement.textContent")).isEqualTo("Close");
            assertThat(browser.value("getComputedStyle(document.querySelector('#help kbd')).display"))
                    .isNotEqualTo("none");
            browser.press("Enter");
            browser.await("!document.getElementById('help').open");

            browser.value("['d', 'ArrowDown', 'd'].forEach(key => document.body.dispatchEvent("
                    + "new KeyboardEvent('keydown', { key, bubbles: true })))");
            browser.await("document.querySelector('#p2').classList.contains('given')");
            assertThat(rows(labels)).containsExactly("0,spam,,yes", "1,,,", "2,spam,,yes");

            browser.value("document.body.dispatchEvent("
                    + "new KeyboardEvent('keydown', { key: 'Enter', repeat: true, bubbles: true }))");
            browser.value("document.querySelector('.actions .keep').focus()");
            browser.value(
                    "document.querySelector('.actions .keep').dispatchEvent(new MouseEvent('click', { detail: 1 }))");
            browser.await("document.querySelector('#p2').dataset.label === 'on-topic'");
            assertThat(browser.value("document.activeElement.id")).isEqualTo("article");
            assertThat(rows(labels)).as("a held key ends no article").contains("1,,,");

            browser.press("ArrowUp");
            browser.press("u");
            browser.await("document.getElementById('labelled').textContent.startsWith('1 unsure')");
            browser.press("ArrowUp");
            browser.press("ArrowUp");
            browser.press("n");
            browser.await("document.querySelector('#p1').getAttribute('aria-selected') === 'true'");

            browser.press("Enter");
            browser.await("document.querySelector('.welcome') !== null");
            browser.press("u");
            assertThat(browser.value("document.getElementById('message').textContent"))
                    .isEmpty();
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    @Tag("ci")
    void aRangeIsLabelledAndUndoneInOneStep() throws IOException, InterruptedException {
        Path labels = folder.resolve("labels.csv");
        try (Served served = Served.start(labels, articles().subList(0, 1));
                Browser browser = Browser.open(folder, served.server.addressWithToken(), 360, 740)) {
            browser.await("document.querySelectorAll('.paragraph').length === 3");
            assertThat(browser.value("document.getElementById('loading').hidden"))
                    .isEqualTo("true");
            browser.value("document.body.dispatchEvent("
                    + "new KeyboardEvent('keydown', { key: 'ArrowDown', shiftKey: true, bubbles: true }))");
            browser.await("document.querySelectorAll('[aria-selected=true]').length === 2");
            browser.press("k");
            browser.await("document.querySelectorAll('.given').length === 2");
            assertThat(rows(labels)).containsExactly("0,on-topic,,yes", "1,on-topic,,yes", "2,,,");

            browser.value("document.querySelector('#p1').dispatchEvent(new MouseEvent('click', { shiftKey: true }))");
            browser.press("2");
            browser.await("document.querySelectorAll('.given').length === 3");
            assertThat(rows(labels)).containsExactly("0,on-topic,,yes", "1,spam,blurb,yes", "2,spam,blurb,yes");

            browser.press("z");
            browser.press("e");
            browser.await("document.querySelector('#p2 .note').textContent === 'dropped'");
            assertThat(rows(labels)).containsExactly("0,on-topic,,yes", "1,spam,,yes", "2,spam,,yes");
            assertThat(browser.value("document.getElementById('status').textContent"))
                    .isEqualTo("Paragraphs 2 to 3: dropped");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void theCurveRisesOnlyWithTheGainOverTheOriginalModel() throws IOException, InterruptedException {
        try (Served served =
                        Served.start(folder.resolve("labels.csv"), articles(), false, ParagraphClassifier.builtIn());
                Browser browser = Browser.open(folder, served.server.addressWithToken(), 360, 740)) {
            browser.await("document.querySelector('.paragraph') !== null");
            // Both models score better on the fifth article, and only the sixth teaches something.
            // This is one expression, so that a status update cannot reset the curve in between.
            String plotted = browser.value("""
                    (() => {
                      curve = [[4, .6, .6], [5, .9, .9], [6, .8, .9]].map(([articles, before, after]) =>
                        ({ articles, before, after, keptBefore: 1, keptAfter: 1 }));
                      plot();
                      return [...document.querySelectorAll('#curve .dot')].map(dot => Math.sign(60 - dot.cy.baseVal.value))
                        + ' ' + curve.map(hasGain);
                    })()""");
            assertThat(plotted).isEqualTo("0,0,1 false,false,true");
        }
    }

    /** Most articles label a sentence as spam and a few as story, and the threshold is fixed. */
    @Test
    void aModelThatLosesStoryIsSavedOnlyOnRequest() throws IOException, InterruptedException {
        Path labels = folder.resolve("labels.csv");
        Files.writeString(labels, StoryLossTest.conflictingLabels());
        ParagraphClassifier classifier = ParagraphClassifier.of(
                ParagraphClassifier.builtIn().model().anySubject().withDropThreshold(0.6));
        try (Served served = Served.start(labels, articles(), false, classifier);
                Browser browser = Browser.open(folder, served.server.addressWithToken(), 360, 740)) {
            browser.await("document.querySelector('.paragraph') !== null && !document.getElementById('try').disabled");
            browser.press("t");
            browser.value("document.getElementById('try').click()");
            browser.await("document.getElementById('anyway') !== null");
            assertThat(browser.value("document.getElementById('tried').textContent"))
                    .contains("Story kept100.0%85.7%", "drops 4 of 28 story paragraphs instead of 0");
            assertThat(served.models).isEmpty();
            browser.value("document.getElementById('anyway').click()");
            browser.await("document.querySelector('.command') !== null");
            assertThat(served.models).hasSize(1);
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void aWholeArticleIsLabelledAndUndoneInOneStep() throws IOException, InterruptedException {
        Path labels = folder.resolve("labels.csv");
        try (Served served = Served.start(labels, articles().subList(0, 1));
                Browser browser = Browser.open(folder, served.server.addressWithToken(), 360, 740)) {
            browser.await("document.getElementById('title')?.textContent === '<i>Title</i> of story-1'");
            browser.press("3");
            browser.press("x");
            browser.await("document.querySelectorAll('.given[data-label=spam]').length === 3");
            assertThat(rows(labels)).containsExactly("0,spam,repeat,yes", "1,spam,,yes", "2,spam,,yes");
            browser.press("a");
            browser.await("document.querySelectorAll('.given[data-label=on-topic]').length === 3");
            assertThat(rows(labels)).containsExactly("0,on-topic,,yes", "1,on-topic,,yes", "2,on-topic,,yes");
            browser.press("z");
            browser.press("z");
            browser.await("document.querySelectorAll('.given').length === 1");
            assertThat(rows(labels)).containsExactly("0,spam,repeat,yes", "1,,,", "2,,,");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void keepingAnOffTopicStoryStillDropsItsBoilerplate() throws IOException, InterruptedException {
        Path labels = folder.resolve("labels.csv");
        String suggested = "[...document.querySelectorAll('.paragraph')].map(row => row.dataset.label)";
        try (Served served = Served.start(labels, List.of(FOOTBALL));
                Browser browser = Browser.open(folder, served.server.addressWithToken(), 360, 740)) {
            browser.await("document.querySelectorAll('.paragraph').length === 3");
            assertThat(browser.value(suggested)).isEqualTo("spam,spam,spam");
            assertThat(browser.value("document.getElementById('notice').textContent"))
                    .contains("“Relevant”");
            browser.press("k");
            browser.await("document.querySelector('#p0').classList.contains('given')");
            assertThat(browser.value(suggested)).isEqualTo("on-topic,on-topic,spam");
            browser.press("z");
            browser.press("x");
            browser.press("a");
            browser.await("document.querySelectorAll('.given[data-label=on-topic]').length === 2");
            assertThat(rows(labels)).containsExactly("0,on-topic,,yes", "1,on-topic,,yes", "2,spam,,yes");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void aWholeArticleIsMarkedOffTopicOrRelevantAndStaysSoAfterARestart() throws IOException, InterruptedException {
        Path labels = folder.resolve("labels.csv");
        try (Served served = Served.start(labels, List.of(FOOTBALL));
                Browser browser = Browser.open(folder, served.server.addressWithToken(), 360, 740)) {
            browser.await(Served.ACCEPTS);
            browser.press("o");
            browser.press("r");
            browser.await("document.getElementById('topic').textContent.includes('filter corrected for 1 of 1')");
            assertThat(rows(labels)).containsExactly("0,on-topic,,yes", "1,on-topic,,yes", "2,spam,,yes");
            assertThat(browser.value("document.getElementById('filter-off').hidden"))
                    .isEqualTo("true");
            browser.press("o");
            browser.await("document.getElementById('off-topic').ariaPressed === 'true'");
            assertThat(rows(labels))
                    .containsExactly("0,spam,off-topic,yes", "1,spam,off-topic,yes", "2,spam,off-topic,yes");
            assertThat(browser.complaints()).isEmpty();
        }
        assertThat(new Labelling(LabelFile.open(labels), List.of()).isOffTopic(0))
                .isTrue();
    }

    @Test
    void blindLabellingShowsNoSuggestions() throws IOException, InterruptedException {
        Path labels = folder.resolve("labels.csv");
        try (Served served = Served.start(labels, List.of(FOOTBALL), true);
                Browser browser = Browser.open(folder, served.server.addressWithToken(), 360, 740)) {
            browser.await("document.querySelectorAll('.paragraph[data-label=on-topic]').length === 3");
            assertThat(browser.value("[...document.querySelectorAll('.note')].map(note => note.textContent).join('')"))
                    .isEmpty();
            browser.press("ArrowDown");
            browser.press("ArrowDown");
            browser.press("d");
            browser.press("Enter");
            browser.await("document.querySelector('.welcome') !== null");
            assertThat(rows(labels)).containsExactly("0,on-topic,,yes", "1,on-topic,,yes", "2,spam,,yes");
            assertThat(labels).content().doesNotContain("accepted_suggestion");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    /** Returns the index, label, kind and certainty of the first three rows of the file. */
    private static List<String> rows(Path labels) throws IOException {
        return Files.readAllLines(labels).stream()
                .skip(1)
                .limit(3)
                .map(line -> line.replaceFirst("^story-\\d,(\\d,[^,]*,[^,]*,[^,]*),.*", "$1"))
                .toList();
    }
}
