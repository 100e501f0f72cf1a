package org.parasift.builder.synthetic;

import static org.parasift.builder.examples.SyntheticParagraph.own;
import static org.parasift.builder.examples.SyntheticParagraph.spam;
import static org.parasift.builder.synthetic.DraftArticle.NOTICE;
import static org.parasift.builder.synthetic.DraftArticle.added;
import static org.parasift.builder.synthetic.DraftArticle.focus;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.parasift.builder.examples.Phrases;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.examples.WrittenTexts;

/** Adds boilerplate that resembles story text to a {@link DraftArticle}, so that the model learns to drop it. */
final class AddedBoilerplate extends DraftEditor {
    private static final Pattern PERSONAL = Pattern.compile("(?U:\\b)(I|[Ww]e|[Yy]ou|[Mm]y|[Oo]ur)(?U:\\b)");
    private static final Pattern ATTRIBUTED = Pattern.compile("(?U:\\b)(said|says|told|wrote|added)(?U:\\b)");

    AddedBoilerplate(DraftArticle draft) {
        super(draft);
    }

    /** Quotations from the rest of the story stand in for comments on its topic, if other lines mark them as comments. */
    void addComments() {
        boolean named = random.nextBoolean();
        boolean headed = random.nextInt(named ? 2 : 3) > 0;
        if (headed) {
            parts.add(spam(draft.draw("comment-heads")));
        }
        String name = draft.pick(Phrases.list("commenters"));
        String time = random.nextBoolean() ? draft.pick(Phrases.list("comment-times")) : "";
        String action = random.nextInt(named ? 2 : 4) == 0 ? draft.draw("comment-actions") : "";
        List<String> quoted = new ArrayList<>(draft.unused.stream()
                .filter(text -> PERSONAL.matcher(text).find()
                        && !ATTRIBUTED.matcher(text).find())
                .map(text -> text.replaceAll("[\"“”]", ""))
                .toList());
        for (int left = 2 + random.nextInt(6); left > 0; left--) {
            for (String line : named ? List.of(name, time) : List.<String>of()) {
                if (!line.isEmpty()) {
                    parts.add(added(Phrases.fill(line, random)));
                }
            }
            boolean quotes = named && headed && !quoted.isEmpty() && random.nextInt(4) == 0;
            parts.add(added(quotes ? quoted.remove(0) : draft.pool.comment()));
            if (!action.isEmpty()) {
                parts.add(spam(action));
            }
        }
    }

    void addNotices() {
        for (int left = 1 + random.nextInt(2); left > 0; left--) {
            int at = random.nextInt(4) > 0 ? parts.size() : random.nextInt(parts.size());
            parts.add(at, spam(draft.pool.notice(), NOTICE));
        }
    }

    /** Draws the headline of another story, often in sentence case, which is rare in the headline data. */
    String headline() {
        String title = draft.pick(draft.titles);
        return random.nextBoolean()
                ? title
                : title.charAt(0) + title.substring(1).toLowerCase(Locale.ROOT);
    }

    /** Surrounds the story with the fields of a press database export. */
    void addDatabaseFields(String title) {
        int at = 0;
        if (!title.isEmpty() && !title.equals(parts.getFirst().text())) {
            if (random.nextBoolean()) {
                parts.addAll(0, List.of(spam(draft.draw("outlets")), spam(draft.draw("day"))));
                at = 2;
            }
            parts.add(at++, focus(own(random.nextBoolean() ? title.toUpperCase(Locale.ROOT) : title)));
        }
        for (String field : Phrases.list(random.nextBoolean() ? "colon-fields" : "tagged-fields")) {
            if (random.nextInt(3) > 0) {
                parts.add(random.nextInt(4) > 0 ? at++ : parts.size(), added(Phrases.fill(field, random)));
            }
        }
    }

    void repeatBlock() {
        boolean ofStory = random.nextInt(3) == 0;
        List<SyntheticParagraph> block = new ArrayList<>();
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            String other = random.nextBoolean()
                    ? draft.pool.notice()
                    : draft.pick(draft.pick(draft.articles)).text();
            block.add(spam(ofStory ? parts.get(parts.size() - i).text() : other));
        }
        int story = parts.size();
        boolean scattered = !ofStory && random.nextBoolean();
        for (int copy = 0, copies = 3 + random.nextInt(random.nextBoolean() ? 5 : 40); copy < copies; copy++) {
            List<SyntheticParagraph> lines = copy == 0 && !ofStory
                    ? block.stream().map(line -> added(line.text())).toList()
                    : block;
            parts.addAll(scattered ? Math.max(1, story - copy) : parts.size(), lines);
        }
    }

    void errorPage() {
        parts.clear();
        for (int left = random.nextBoolean() ? 0 : random.nextInt(8); left > 0; left--) {
            parts.add(spam(draft.pool.siteLine()));
        }
        if (random.nextInt(4) > 0) {
            parts.add(spam(draft.draw("error-titles")));
        }
        for (int left = random.nextInt(5) + (parts.isEmpty() ? 1 : 0); left > 0; left--) {
            boolean written = random.nextBoolean();
            String line = written ? draft.pool.written(WrittenTexts.ERRORS, "error-lines") : draft.draw("error-lines");
            parts.add(spam(written || random.nextBoolean() ? line : line + " " + draft.draw("error-lines")));
        }
        // Real error pages also have lines that the templates do not cover.
        if (parts.size() > 2 && random.nextBoolean()) {
            int at = 1 + random.nextInt(parts.size());
            parts.add(at, spam(draft.draw(random.nextBoolean() ? "questions" : "opinions")));
        }
        parts.replaceAll(DraftArticle::focus);
    }
}
