package org.parasift.builder.synthetic;

import static org.parasift.builder.examples.SyntheticParagraph.own;
import static org.parasift.builder.examples.SyntheticParagraph.spam;
import static org.parasift.builder.synthetic.DraftArticle.ADDED;
import static org.parasift.builder.synthetic.DraftArticle.focus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.builder.examples.Phrases;
import org.parasift.builder.examples.Prose;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.examples.WrittenTexts;

/** Makes story text in a {@link DraftArticle} resemble boilerplate, so that the model learns to keep it. */
final class StoryDefects extends DraftEditor {
    StoryDefects(DraftArticle draft) {
        super(draft);
    }

    void insertSubHeadings() {
        String same = draft.draw("sub-headings").replace(":", "") + ":";
        boolean repeated = random.nextBoolean();
        for (int p = parts.size() - 1; p > 1; p -= 2) {
            if (draft.isOwnProse(p)) {
                parts.add(p, focus(own(repeated ? same : draft.draw("sub-headings"))));
            }
        }
    }

    void attachBoilerplate() {
        int p = random.nextInt(3) > 0 ? parts.size() - 1 : random.nextInt(parts.size());
        if (draft.isOwnProse(p)) {
            String whole = parts.get(p).text();
            String first = Prose.sentences(whole).getFirst();
            String text = random.nextBoolean() && Prose.isProse(first, 8) ? first : whole;
            text = random.nextInt(3) == 0 ? draft.shortSentence(9, text) : text;
            String gap = random.nextInt(8) == 0 ? "" : " ";
            parts.set(p, focus(own(random.nextInt(3) == 0 ? attachment() + " " + text : text + gap + attachment())));
        }
        if (random.nextInt(3) == 0) {
            parts.add(focus(spam(attachment() + " " + attachment())));
        }
    }

    private String attachment() {
        return switch (random.nextInt(9)) {
            case 0, 1 -> draft.pool.siteLine();
            case 2 -> draft.pool.notice();
            case 3 -> draft.draw("glued") + " " + draft.draw("glued");
            case 4, 5, 6 -> draft.pool.written(WrittenTexts.PROMPTS, "glued");
            default -> draft.draw("glued");
        };
    }

    void insertTable() {
        int columns = 2 + random.nextInt(4);
        int style = random.nextInt(7);
        List<String> kinds = IntStream.range(0, columns)
                .mapToObj(c -> draft.pick(Phrases.list("table-cells")))
                .toList();
        String border = draft.pick(List.of("\t", " | ", "    ", "; ", ": "));
        String names = random.nextBoolean() ? "countries" : draft.pick(List.of("table-items", "table-years"));
        List<SyntheticParagraph> table = new ArrayList<>();
        for (int row = 0, rows = 3 + random.nextInt(7); row < rows; row++) {
            List<String> cells = new ArrayList<>();
            for (int c = 0; c < columns; c++) {
                String list = row == 0 ? "table-heads" : names;
                cells.add(row == 0 || c == 0 ? draft.draw(list) : Phrases.fill(kinds.get(c), random));
            }
            switch (style) {
                case 0, 1 -> cells.forEach(cell -> table.add(random.nextInt(6) == 0 ? focus(own(cell)) : own(cell)));
                case 2, 6 -> table.add(own(String.join(border, cells)));
                case 3 -> table.add(own(String.join(" ", cells)));
                default -> {
                    table.add(own("| " + String.join(" | ", cells) + " |"));
                    if (row == 0) {
                        table.add(own("|" + " --- |".repeat(columns)));
                    }
                }
            }
        }
        parts.addAll(
                2 + random.nextInt(parts.size() - 1),
                style < 2 ? table : table.stream().map(DraftArticle::focus).toList());
    }

    /** Sets the text in a narrow column, with page numbers and a running header. */
    void wrap() {
        int width = 26 + random.nextInt(50);
        List<SyntheticParagraph> lines = new ArrayList<>();
        for (SyntheticParagraph part : parts) {
            StringBuilder line = new StringBuilder();
            for (String word : part.text().split("\\h+", -1)) {
                if (!line.toString().isBlank() && line.length() + word.length() > width) {
                    lines.add(part.withText(line.toString()));
                    line.setLength(0);
                }
                line.append(word).append(' ');
            }
            lines.add(part.withText(line.toString()));
        }
        String header = draft.draw("outlets");
        int height = 10 + random.nextInt(40);
        parts.clear();
        for (int i = 0; i < lines.size(); i++) {
            if (i % height == 0) {
                if (i > 0) {
                    parts.add(spam("Page " + i / height + " of " + (lines.size() / height + 1)));
                }
                parts.add(spam(header));
            }
            parts.add(lines.get(i));
        }
    }

    void endShortly() {
        // The sentence that shares the fewest words with the story is the easiest to mistake for boilerplate.
        String story = draft.story();
        String last = draft.unused.stream()
                .filter(sentence -> Prose.words(sentence) <= 14)
                .min(Comparator.comparingLong(sentence -> Stream.of(sentence.split("\\W+", -1))
                        .filter(word -> word.length() > 3 && story.contains(word))
                        .count()))
                .filter(sentence -> random.nextBoolean())
                .orElseGet(() -> draft.pool.written(WrittenTexts.ENDINGS, "short-answers"));
        parts.add(focus(own(last)));
        if (random.nextInt(3) == 0) {
            // Boilerplate within the story must not make its end look like a footer.
            parts.add(1 + random.nextInt(parts.size() - 2), spam(draft.pool.siteLine()));
        }
        parts.add(spam(random.nextBoolean() ? draft.draw("story-lists") : draft.pool.siteLine()));
    }

    void addTimestamps() {
        String mark = random.nextBoolean()
                ? Phrases.list("update-marks").getFirst()
                : draft.pick(Phrases.list("update-marks"));
        for (int p = random.nextBoolean() ? 1 : parts.size() - 1; p < parts.size(); p++) {
            if (draft.isOwnProse(p)) {
                String first = Prose.sentences(parts.get(p).text()).getFirst();
                String text = Prose.isProse(first, 6) ? first : parts.get(p).text();
                text = random.nextBoolean() ? draft.shortSentence(14, text) : text;
                SyntheticParagraph update = own(Phrases.fill(mark, random) + " " + text);
                parts.set(p, Prose.words(text) <= 14 ? focus(update) : update);
            }
        }
    }

    void breakAtLinks() {
        for (int p = parts.size() - 1; p >= 0; p--) {
            if (draft.isOwnProse(p) && random.nextBoolean()) {
                List<String> words = List.of(parts.remove(p).text().split("\\h+", -1));
                int from = 1 + random.nextInt(words.size() - 2);
                int to = Math.min(words.size() - 1, from + 1 + random.nextInt(4));
                parts.add(p, own(String.join(" ", words.subList(0, from))));
                parts.add(p + 1, own(String.join(" ", words.subList(from, to))));
                parts.add(p + 2, own(String.join(" ", words.subList(to, words.size()))));
            }
        }
    }

    /** Puts an author's name above the story's later paragraphs, as live blogs do. The layout resembles a comment section. */
    void addBylines() {
        String time = random.nextBoolean() ? draft.pick(Phrases.list("comment-times")) : "";
        for (int left = 2 + random.nextInt(5); left > 0 && !draft.unused.isEmpty(); left--) {
            parts.add(spam(draft.draw("people")));
            if (!time.isEmpty()) {
                parts.add(spam(Phrases.fill(time, random)));
            }
            for (int lines = 1 + random.nextInt(3); lines > 0 && !draft.unused.isEmpty(); lines--) {
                parts.add(new SyntheticParagraph(draft.unused.remove(0), false, ADDED, true));
            }
        }
    }

    /** Puts a link to the comments above or within the story, which may be one paragraph long. */
    void addCommentButton() {
        if (random.nextInt(3) == 0) {
            String all = parts.stream()
                    .filter(part -> !part.spam())
                    .map(SyntheticParagraph::text)
                    .collect(Collectors.joining(" "));
            parts.clear();
            parts.addAll(List.of(spam(draft.pool.siteLine()), spam(draft.draw("day")), own(all)));
        }
        int at = 1 + random.nextInt(2);
        parts.addAll(at, List.of(spam(draft.draw("comment-heads")), spam(draft.draw("share"))));
        for (int p = at + 2; p < Math.min(parts.size(), at + 5); p++) {
            parts.set(p, draft.isOwnProse(p) ? focus(parts.get(p)) : parts.get(p));
        }
    }

    /** Inserts a story paragraph that resembles a notice or a comment, so that wording alone does not decide. */
    void insertLookalike() {
        WrittenTexts kind = random.nextInt(3) == 0 ? WrittenTexts.VOICES : WrittenTexts.LOOKALIKES;
        int at = random.nextInt(3) == 0 ? parts.size() : 2 + random.nextInt(parts.size() - 1);
        parts.add(at, focus(own(draft.pool.written(kind, "news-of-errors"))));
    }
}
