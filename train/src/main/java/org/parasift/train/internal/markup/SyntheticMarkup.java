package org.parasift.train.internal.markup;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Adds story text that public ground truth omits or lacks to a real page: notes, quoted posts, round-ups, repeated
 * answers and recurring sub-headings. The markup model does not read for meaning, so the added sentences are those of
 * other pages or random words of the story.
 */
final class SyntheticMarkup {
    private static final Pattern SENTENCE = Pattern.compile("(?<=[.!?。]) ?(?=[\\p{Lu}\\p{Lo}])");

    /** A paragraph is located in the HTML by this many of its last characters. */
    private static final int TAIL = 20;

    private final Random random;
    private final List<String> sentences;

    private final Set<String> story = new HashSet<>();
    private final Set<String> open = new HashSet<>();
    private List<String> words = List.of();

    /** A changed page, with the added lines that are story text and those that are left out of training. */
    record Page(String html, Set<String> story, Set<String> open) {}

    SyntheticMarkup(List<LabelledPage> pages, long seed) {
        random = new Random(seed);
        sentences = pages.stream()
                .flatMap(page ->
                        SENTENCE.splitAsStream(page.body().replace('\n', ' ')).limit(3))
                .map(sentence -> sentence.strip().replaceAll("[\\h\\v<>&]+", " "))
                .filter(sentence -> sentence.length() > 35 && sentence.length() < 220 && sentence.endsWith("."))
                .toList();
    }

    /** Changes a page, unless its story paragraphs cannot be located in the HTML. */
    Optional<Page> change(LabelledPage page, List<String> paragraphs) {
        story.clear();
        open.clear();
        words = List.of(String.join(" ", paragraphs)
                .replaceAll("[\\h\\v<>&.]+", " ")
                .strip()
                .split(" ", -1));
        List<Integer> ends = new ArrayList<>();
        for (String paragraph : paragraphs) {
            String tail = paragraph.substring(Math.max(0, paragraph.length() - TAIL));
            int at = page.html().indexOf(tail + "</p>", ends.isEmpty() ? 0 : ends.getLast());
            if (at >= 0) {
                ends.add(at + tail.length());
            }
        }
        if (ends.size() < 3 || sentences.isEmpty()) {
            return Optional.empty();
        }
        StringBuilder html = new StringBuilder(page.html());
        int last = ends.getLast() + "</p>".length();
        switch (random.nextInt(10)) {
            case 0, 1, 2 -> addNotes(html, ends);
            case 3, 4, 5 -> insert(html, ends, cards());
            case 6 -> html.insert(last, roundUp(random.nextBoolean()));
            case 7 -> html.replace(0, html.length(), newsletter(page, paragraphs));
            case 8 -> html.insert(last, answers());
            default -> insert(html, ends, headings());
        }
        return Optional.of(new Page(html.toString(), Set.copyOf(story), Set.copyOf(open)));
    }

    /** Inserts each piece after a random paragraph other than the last. */
    private void insert(StringBuilder html, List<Integer> ends, List<String> pieces) {
        int[] places = random.ints(pieces.size(), 0, ends.size() - 1).sorted().toArray();
        for (int i = places.length - 1; i >= 0; i--) {
            html.insert(ends.get(places[i]) + "</p>".length(), pieces.get(i));
        }
    }

    private void addNotes(StringBuilder html, List<Integer> ends) {
        int[] places =
                random.ints(1 + random.nextInt(8), 0, ends.size()).sorted().toArray();
        String id = pick("fn|note-|_ftn|footnote-|cite_note-|ref|_edn|n");
        String item = pick(
                "<li id=@i>@t</li>|<li id=@i><p>@t <a href=#r@i>↩</a></p></li>|<p id=@i>@t</p>"
                        + "|<div class=@c id=@i><a href=#r@i>@n</a><div class=@c-text>@t</div></div>"
                        + "|<p><a name=@i href=#r@i></a>@t</p>|<div class=@c><a id=@i href=#r@i>@n</a><div><p>@t</p></div></div>");
        String name = pick("footnote|endnote|reference|note|fn|source|citation|x1");
        String box = pick("div|div|section|aside|footer");
        StringBuilder notes = new StringBuilder("<" + box + " class=" + pick("|article-|report-|post-") + name + "s>");
        if (random.nextInt(3) > 0) {
            notes.append(heading(open(pick("Notes|Endnotes|Footnotes|References|Sources|Anmerkungen"))));
        }
        notes.append(item.startsWith("<li") ? "<ol>" : "");
        for (int n = 1; n <= places.length; n++) {
            notes.append(item.replace("@i", id + n)
                    .replace("@n", open("" + n))
                    .replace("@c", name)
                    .replace("@t", kept(text())));
        }
        notes.append(item.startsWith("<li") ? "</ol>" : "").append("</" + box + ">");
        int last = ends.getLast();
        String closing = pick("</p>|</div>|</article>|</article>|</main>|</section>");
        int end = html.indexOf(closing, last);
        html.insert(end < 0 ? last + "</p>".length() : end + closing.length(), notes);
        String mark = pick("<sup><a href=#@i>@n</a></sup>| <a href=#@i>[@n]</a>|<a href=#@i><sup>@n</sup></a>");
        for (int n = places.length; n > 0; n--) {
            html.insert(ends.get(places[n - 1]), mark.replace("@i", id + n).replace("@n", "" + n));
        }
    }

    /** Makes linked cards of posts. Some pages get teasers in the same markup, so that the markup alone does not decide. */
    private List<String> cards() {
        boolean teasers = random.nextInt(4) == 0;
        String name = teasers
                ? pick("card|promo|link-card|x1")
                : pick("tweet|tweet|twitter-embed|post-card|social-card|embed|x1");
        String frame = pick("<div class=@c><a href=@h>@b</a></div>|<a class=@c href=@h><div>@b</div></a>"
                + "|<table class=@c-card role=presentation><tr><td><a href=@h>@b</a></td></tr></table>"
                + "|<figure class=@c><a href=@h>@b</a></figure>|<blockquote class=@c><a href=@h>@b</a></blockquote>");
        String address =
                teasers ? "/news/a" : pick("https://x.com/a/status/1|https://t.me/a/1|https://example.org/a/1");
        boolean handles = !teasers && (address.contains("example") || random.nextInt(4) > 0);
        String head = pick(
                "<div>@b</div>|<table><tr><td>@b</td></tr></table>|<img src=a><div class=" + name + "-header>@b</div>");
        List<String> cards = new ArrayList<>();
        for (int left = 1 + random.nextInt(random.nextBoolean() ? 3 : 10); left > 0; left--) {
            String author = div(name + "-name", teasers ? salad(5, 10) : open(salad(1, 3)))
                    + (handles ? div(name + "-handle", open("@user" + random.nextInt(999))) : "");
            String body = head.replace("@b", author)
                    + div(name + "-text", teasers ? pick(sentences) : kept(text()))
                    + (random.nextBoolean() ? div(name + "-time", "9:" + (10 + left) + " AM · May 2, 2024") : "")
                    + (!teasers && random.nextBoolean() ? div(name + "-stats", random.nextInt(900) + " Likes") : "");
            String introduction = !teasers && random.nextInt(3) > 0 ? "<p>" + kept(salad(4, 14) + ":") + "</p>" : "";
            cards.add(introduction
                    + frame.replace("@c", name).replace("@h", address).replace("@b", body));
        }
        return cards;
    }

    private String roundUp(boolean inTables) {
        String heading = heading(kept(pick("In other news|In brief|Elsewhere|Around the world|Also today|Quick hits"
                + "|What else is happening|Meanwhile|The week's round-up|On our radar|Developments|Kurz gemeldet")));
        String name = pick("item|brief|text|x1");
        String item = inTables
                ? pick("<tr><td class=@c>@t</td></tr>|<tr><td><p>@t</p></td></tr>"
                        + "|<tr><td><table><tr><td class=bullet>•</td><td class=@c>@t</td></tr></table></td></tr>"
                        + "|<tr><td>•</td><td>@t</td></tr>")
                : pick("<li>@t</li>|<li><p>@t</p></li>|<p class=@c>@t</p>|<div class=@c>@t</div>");
        open("•");
        String items = IntStream.range(0, 2 + random.nextInt(6))
                .mapToObj(i -> item.replace("@c", name).replace("@t", kept(pick(sentences))))
                .collect(Collectors.joining());
        return inTables
                ? "<table><tr><td class=" + pick("section-title|heading|x2") + ">" + heading + "</td></tr>" + items
                        + "</table>"
                : heading + (item.startsWith("<li") ? "<ul>" + items + "</ul>" : items);
    }

    /** Sets the start of the story in the layout tables of a mail. */
    private String newsletter(LabelledPage page, List<String> paragraphs) {
        String title = page.page().metadata().title();
        String lead = paragraphs.stream()
                .limit(2 + random.nextInt(8))
                .map(paragraph -> "<p>" + paragraph.replace("<", "&lt;") + "</p>")
                .collect(Collectors.joining());
        String items = roundUp(true);
        return "<html><body><table role=presentation><tr><td class=" + pick("preheader|top|x3") + "><a href=/v>"
                + pick("View in browser|Read this online|Open in the app") + "</a></td></tr><tr><td class="
                + pick("section|content|main|x4") + "><h1>" + title.replace("<", "&lt;") + "</h1>" + lead + "</td></tr>"
                + (random.nextBoolean()
                        ? items.replaceAll("^<table>|</table>$", "")
                        : "<tr><td>" + items + "</td></tr>")
                + "<tr><td class=" + pick("footer|legal|x5") + ">"
                + pick("You are receiving this email because you signed up on our website.|Was this forwarded to you?"
                        + "|© 2024 All rights reserved.|This message was sent to reader@example.org.")
                + " <a href=/u>" + pick("Unsubscribe|Manage preferences|Sign up")
                + "</a></td></tr></table></body></html>";
    }

    private String answers() {
        String lead = pick("<p>@t?</p>|<p><strong>@t?</strong></p>|<h3>@t</h3>|<p><b>@t</b></p>");
        String stock = text();
        StringBuilder html = new StringBuilder();
        for (int left = 3 + random.nextInt(4); left > 0; left--) {
            String question = lead.contains("?") ? salad(4, 12) : salad(1, 3);
            kept(question + (lead.contains("?") ? "?" : ""));
            html.append(lead.replace("@t", question));
            html.append("<p>" + kept(left % 2 == 1 ? stock : text()) + "</p>");
        }
        return html.toString();
    }

    private List<String> headings() {
        String heading = heading(kept(pick("What happens next|Why it matters|Background|The big picture|What to watch"
                + "|What we know|Wie es weitergeht|Ce qu'il faut retenir")));
        return IntStream.range(0, 2 + random.nextInt(3))
                .mapToObj(i -> heading + "<p>" + kept(text()) + "</p>")
                .toList();
    }

    private String heading(String text) {
        return pick("<h2>@t</h2>|<h3>@t</h3>|<h4>@t</h4>|<p><strong>@t</strong></p>")
                .replace("@t", text);
    }

    private static String div(String name, String text) {
        return "<div class=" + name + ">" + text + "</div>";
    }

    private String text() {
        return random.nextInt(3) == 0 ? pick(sentences) : salad(6, 40) + ".";
    }

    /** Draws words of the story, and starts with a capital. */
    private String salad(int min, int max) {
        String text = random.ints(min + random.nextInt(max - min + 1), 0, words.size())
                .mapToObj(words::get)
                .collect(Collectors.joining(" "));
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    private String kept(String text) {
        story.add(WordGrams.spaced(text));
        return text;
    }

    private String open(String text) {
        open.add(WordGrams.spaced(text));
        return text;
    }

    private String pick(String alternatives) {
        return pick(List.of(alternatives.split("\\|", -1)));
    }

    private String pick(List<String> from) {
        return from.get(random.nextInt(from.size()));
    }
}
