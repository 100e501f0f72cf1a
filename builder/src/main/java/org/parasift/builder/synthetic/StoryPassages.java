package org.parasift.builder.synthetic;

import static org.parasift.builder.examples.SyntheticParagraph.own;
import static org.parasift.builder.examples.SyntheticParagraph.spam;
import static org.parasift.builder.synthetic.DraftArticle.focus;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.parasift.builder.examples.Phrases;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.examples.WrittenTexts;

/**
 * Adds passages to a {@link DraftArticle} that belong to the story but resemble boilerplate: notes, quoted posts,
 * round-ups, first-person paragraphs, meaningful repeats, sub-headings, datelines and captions.
 */
final class StoryPassages extends DraftEditor {
    private static final Pattern FIRST_PERSON = Pattern.compile("^[^\"“”]*(?U:\\b)(I|[Mm]y|me)(?U:\\b)[^\"“”]*$");
    private static final List<String> NOTE_MARKS = List.of("[%d]", "[%d]", "%d.", "%d", "(%d)", "[^%d]:", "%d)");
    private static final List<String> BULLETS = List.of("", "", "", "• ", "- ", "* ");

    StoryPassages(DraftArticle draft) {
        super(draft);
    }

    /** Adds one kind of passage, chosen at random. */
    void add() {
        switch (random.nextInt(15)) {
            case 0, 1 -> notes();
            case 2 -> posts();
            case 3, 4 -> roundUp();
            case 5, 6, 7, 13, 14 -> column();
            case 8 -> repeatedAnswers();
            case 9 -> repeatedReports();
            case 10 -> recurringHeadings();
            case 11 -> dateline();
            default -> captions();
        }
    }

    private void notes() {
        String mark = draft.pick(NOTE_MARKS);
        List<SyntheticParagraph> notes = new ArrayList<>();
        for (int p = 0; p < parts.size(); p++) {
            if (draft.isOwnProse(p) && (notes.isEmpty() || random.nextBoolean())) {
                String number = String.format(Locale.ROOT, mark, notes.size() + 1);
                String reference = number.matches("\\d+\\W?") ? "" + (notes.size() + 1) : number.replace(":", "");
                parts.set(p, own(parts.get(p).text() + (random.nextBoolean() ? " " : "") + reference));
                notes.add(kept(number + " " + (random.nextBoolean() ? draft.draw("citations") : sentence(40))));
            }
        }
        if (random.nextInt(4) > 0) {
            parts.add(own(draft.draw("note-headings")));
        }
        parts.addAll(notes);
    }

    private void posts() {
        int style = random.nextInt(4);
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            String author = draft.draw("people");
            String handle = draft.draw("handles");
            String text = random.nextBoolean()
                    ? sentence(30)
                    : draft.pool.written(WrittenTexts.VOICES, "opinions").replaceAll("[\"“”]", "");
            List<SyntheticParagraph> post = new ArrayList<>(List.of(own(draft.draw("post-introductions"))));
            post.addAll(
                    switch (style) {
                        case 0 ->
                            List.of(unsure(author), unsure(handle), kept(text), unsure(draft.draw("post-counts")));
                        case 1 -> List.of(unsure(author + " " + handle), kept(text));
                        case 2 -> List.of(kept(text), own("— " + author + " (" + handle + ") " + draft.draw("day")));
                        default ->
                            List.of(kept("[" + author + " " + handle + " " + text + "](https://example.org/status/1)"));
                    });
            parts.addAll(afterProse(), post);
        }
    }

    /** Adds the opening sentences of other stories under a round-up heading. Under other headings they are blurbs. */
    private void roundUp() {
        String heading = draft.draw("round-ups");
        parts.add(own(random.nextInt(5) == 0 ? heading.toUpperCase(Locale.ROOT) : heading + colon()));
        String bullet = draft.pick(BULLETS);
        boolean labelled = random.nextInt(5) == 0;
        int words = random.nextBoolean() ? 16 : 45;
        for (int left = 2 + random.nextInt(6); left > 0; left--) {
            parts.add(kept(bullet + (labelled ? draft.draw("countries") + ": " : "") + draft.otherSentence(words)));
        }
    }

    /** Turns the draft into an opinion column, which speaks in the first person from its opening on. */
    private void column() {
        if (random.nextBoolean()) {
            parts.removeIf(part -> parts.indexOf(part) > 0
                    && !FIRST_PERSON.matcher(part.text()).matches()
                    && random.nextInt(3) > 0);
        }
        parts.add(random.nextInt(Math.min(2, parts.size()) + 1), kept(columnParagraph()));
        for (int left = 3 + random.nextInt(7); left > 0; left--) {
            parts.add(1 + random.nextInt(parts.size()), kept(columnParagraph()));
        }
    }

    private String columnParagraph() {
        String text = draft.pool.written(WrittenTexts.COLUMNS, "opinions");
        if (random.nextInt(12) == 0) {
            return draft.pool.written(WrittenTexts.LOOKALIKES, "opinions");
        }
        return random.nextInt(4) == 0 ? text + " " + draft.pool.written(WrittenTexts.COLUMNS, "opinions") : text;
    }

    private void repeatedAnswers() {
        String[] speakers = draft.draw("speakers").split("~", -1);
        String stock = random.nextInt(3) == 0 ? sentence(30) : draft.draw("stock-answers");
        int questions = 3 + random.nextInt(5);
        for (int q = 1; q <= questions; q++) {
            parts.add(own((speakers[0] + " " + draft.draw("questions")).strip()));
            boolean repeats = q == 2 || q == questions || random.nextInt(4) == 0;
            String answer = (speakers[1] + " " + (repeats ? stock : sentence(40))).strip();
            parts.add(repeats ? kept(answer) : own(answer));
        }
    }

    private void repeatedReports() {
        String stock = random.nextInt(3) == 0 ? sentence(30) : draft.draw("stock-reports");
        String region = draft.pick(Phrases.list("regions")) + colon();
        int regions = 3 + random.nextInt(4);
        for (int r = 1; r <= regions; r++) {
            parts.add(own(Phrases.fill(region, random)));
            parts.add(r == 2 || r == regions || random.nextInt(4) == 0 ? kept(stock) : own(sentence(40)));
        }
    }

    private void recurringHeadings() {
        String end = colon();
        String same = random.nextBoolean() ? draft.draw("recurring-headings") : "";
        for (int p = parts.size() - 1; p > 1; p -= 1 + random.nextInt(4)) {
            if (draft.isOwnProse(p)) {
                String heading = same.isEmpty() ? draft.draw("recurring-headings") : same;
                parts.add(p, kept(heading.endsWith("?") ? heading : heading + end));
            }
        }
    }

    private void dateline() {
        int first = 0;
        while (first < parts.size() - 1 && !draft.isOwnProse(first)) {
            first++;
        }
        String dateline = draft.draw("datelines");
        parts.add(first, kept(random.nextBoolean() ? dateline.toUpperCase(Locale.ROOT) : dateline));
    }

    /** Adds captions with a credit, and sometimes a credit alone, which is boilerplate. */
    private void captions() {
        String credit = draft.pick(Phrases.list("credits"));
        for (int left = 1 + random.nextInt(2); left > 0; left--) {
            int at = random.nextInt(3) == 0 ? random.nextInt(2) : afterProse();
            parts.add(at, kept(draft.draw("captions") + " " + Phrases.fill(credit, random)));
        }
        if (random.nextBoolean()) {
            parts.add(afterProse(), spam(Phrases.fill(credit, random)));
        }
    }

    /** Returns a random position that follows a paragraph of prose, or the end. */
    private int afterProse() {
        int at = 1 + random.nextInt(parts.size());
        while (at < parts.size() && !draft.isOwnProse(at - 1)) {
            at++;
        }
        return at;
    }

    private String sentence(int maxWords) {
        return draft.shortSentence(maxWords, draft.draw("stock-reports"));
    }

    private String colon() {
        return random.nextInt(4) == 0 ? ":" : "";
    }

    private static SyntheticParagraph kept(String text) {
        return focus(own(text));
    }

    private static SyntheticParagraph unsure(String text) {
        return new SyntheticParagraph(text, false, "layout", false);
    }
}
