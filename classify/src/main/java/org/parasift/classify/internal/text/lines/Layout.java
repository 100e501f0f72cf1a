package org.parasift.classify.internal.text.lines;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;
import org.parasift.text.internal.MarkdownText;
import org.parasift.token.Tokenizer;

/** An article as a news model reads it: without Markdown syntax, and with broken lines joined into paragraphs. */
public final class Layout {
    private final Article article;
    private final String[] texts;

    /** Null until they are first needed, in a layout of units. */
    private @Nullable Map<Integer, LineForm> forms;

    /** The forms that the Markdown syntax of units shows. */
    private final Map<Integer, LineForm> markdownForms;

    /** The same, unless a unit is a database field or a date in a timeline; null until they are first needed. */
    private @Nullable Map<Integer, LineForm> confirmedMarkdownForms;

    private final int[] paragraphOf;
    private final int[] lineCounts;
    private final boolean[] isTable;

    /** One per paragraph, or none if the layout was not made {@linkplain #ofUnits from units}. */
    private final List<Traits> traits;

    /**
     * What the source of a unit shows about it.
     *
     * @param lines the number of lines in its paragraph
     * @param introducesQuotation whether it attributes a quotation, although it looks like the start of a comment
     */
    public record Traits(int lines, boolean isTable, boolean isSubheading, boolean introducesQuotation) {}

    /** Analyzes an article whose paragraphs are its lines, and joins them by the {@link JoiningRules}. */
    public Layout(Article source) {
        this(source, JoiningRules.INSTANCE);
    }

    /** Analyzes an article whose paragraphs are its lines. */
    @SuppressWarnings("ReferenceEquality") // the steps return their argument if they change nothing
    public Layout(Article source, LineJoiner joiner) {
        Article lines = normalized(source);
        Article plain = MarkdownText.plain(lines);
        LineGroups groups = new LineGroups(lines, plain, joiner);
        paragraphOf = new int[groups.first.length];
        lineCounts = new int[paragraphOf.length];
        isTable = new boolean[paragraphOf.length];
        int count = 0;
        for (int line = 0; line < paragraphOf.length; line++) {
            int paragraph = groups.first[line] == line ? count++ : paragraphOf[groups.first[line]];
            paragraphOf[line] = paragraph;
            lineCounts[paragraph]++;
            isTable[paragraph] = groups.isRow[line];
        }
        Article marked = count == paragraphOf.length ? lines : join(lines, groups);
        article = count == paragraphOf.length ? plain : MarkdownText.plain(marked);
        texts = count == paragraphOf.length ? groups.lines : TextLines.texts(article);
        forms = LineForms.of(marked, texts, article == source);
        markdownForms = forms;
        traits = List.of();
    }

    /** Describes an article without tables whose lines are already joined, given the paragraph of each line. */
    public Layout(Article article, List<Integer> paragraphs, Map<Integer, LineForm> forms) {
        this.article = article;
        this.texts = TextLines.texts(article);
        this.forms = forms;
        this.markdownForms = forms;
        paragraphOf = paragraphs.stream().mapToInt(Integer::intValue).toArray();
        lineCounts = new int[paragraphOf.length];
        isTable = new boolean[paragraphOf.length];
        paragraphs.forEach(paragraph -> lineCounts[paragraph]++);
        traits = List.of();
    }

    /** Describes an article whose paragraphs are finished units. Each also counts as one of its {@link #lines}. */
    public static Layout ofUnits(
            Article article, List<String> texts, Map<Integer, LineForm> markdownForms, List<Traits> traits) {
        return new Layout(article, texts.toArray(String[]::new), markdownForms, traits);
    }

    private Layout(Article article, String[] texts, Map<Integer, LineForm> markdownForms, List<Traits> traits) {
        this.article = article;
        this.texts = texts;
        this.markdownForms = markdownForms;
        this.traits = traits;
        paragraphOf = new int[texts.length];
        lineCounts = new int[texts.length];
        isTable = new boolean[texts.length];
        for (int p = 0; p < texts.length; p++) {
            paragraphOf[p] = p;
            lineCounts[p] = traits.get(p).lines;
            isTable[p] = traits.get(p).isTable;
        }
    }

    /** Composes accents and removes invisible characters, so that they affect neither patterns nor lengths. */
    private static Article normalized(Article lines) {
        char[] chars = lines.text().toCharArray();
        if (Tokenizer.normalize(chars, 0, chars.length) == chars.length) {
            return lines;
        }
        StringBuilder text = new StringBuilder();
        List<Paragraph> paragraphs = new ArrayList<>();
        int copied = 0;
        for (Paragraph line : lines.paragraphs()) {
            chars = lines.text(line).toCharArray();
            String normal = ParagraphSplitter.trim(new String(chars, 0, Tokenizer.normalize(chars, 0, chars.length)));
            int start = text.append(lines.text(), copied, line.start()).length();
            text.append(normal.isEmpty() ? lines.text(line) : normal);
            paragraphs.add(new Paragraph(line.index(), line.block(), start, text.length()));
            copied = line.end();
        }
        return new Article(lines.id(), text.toString(), paragraphs);
    }

    private Article join(Article lines, LineGroups groups) {
        List<StringBuilder> texts = new ArrayList<>();
        List<Integer> blocks = new ArrayList<>();
        for (Paragraph line : lines.paragraphs()) {
            int level = groups.heading[line.index()];
            String text = lines.text(line);
            if (paragraphOf[line.index()] == texts.size()) {
                texts.add(new StringBuilder(level > 0 ? "#".repeat(level) + " " : "").append(text));
                blocks.add(line.block());
            } else if (level == 0) {
                boolean attaches = !text.isEmpty() && ",.;:)’”".indexOf(text.charAt(0)) >= 0;
                texts.get(paragraphOf[line.index()]).append(attaches ? "" : " ").append(text);
            }
        }
        return article(lines.id(), texts, blocks);
    }

    private static Article article(String id, List<? extends CharSequence> texts, List<Integer> blocks) {
        StringBuilder all = new StringBuilder();
        List<Paragraph> paragraphs = new ArrayList<>();
        int block = 0;
        for (int p = 0; p < texts.size(); p++) {
            block += p > 0 && blocks.get(p) > blocks.get(p - 1) ? 1 : 0;
            paragraphs.add(new Paragraph(
                    p, block, all.length(), all.length() + texts.get(p).length()));
            all.append(texts.get(p)).append(p + 1 < texts.size() ? "\n" : "");
        }
        return new Article(id, all.toString(), paragraphs);
    }

    private Layout(Layout other, Article article, String[] texts) {
        this.article = article;
        this.texts = texts;
        this.forms = other.forms();
        this.markdownForms = other.markdownForms;
        this.paragraphOf = other.paragraphOf;
        this.lineCounts = other.lineCounts;
        this.isTable = other.isTable;
        this.traits = other.traits;
    }

    /** Returns the same layout with other text for each paragraph. */
    public Layout with(List<String> texts) {
        List<Integer> blocks =
                article.paragraphs().stream().map(Paragraph::block).toList();
        return new Layout(this, article(article.id(), texts, blocks), texts.toArray(String[]::new));
    }

    /** Returns the article to score. */
    public Article article() {
        return article;
    }

    /** Returns the text of one of its paragraphs, without copying it. */
    public String text(int paragraph) {
        return texts[paragraph];
    }

    /** Returns the forms of its paragraphs, by index. */
    public Map<Integer, LineForm> forms() {
        if (forms == null) {
            forms = LineForms.of(texts, markdownForms);
        }
        return forms;
    }

    /** Returns a paragraph's form if it has Markdown syntax. Unlike {@link #forms}, this costs nothing in plain text. */
    public @Nullable LineForm markdownForm(int paragraph) {
        if (LineForm.at(paragraph, markdownForms) == null) {
            return null;
        }
        if (confirmedMarkdownForms == null) {
            confirmedMarkdownForms = forms == null ? LineForms.ofMarkdown(texts, markdownForms) : forms;
        }
        return confirmedMarkdownForms.get(paragraph);
    }

    /** Returns the number of lines in the original article. */
    public int lines() {
        return paragraphOf.length;
    }

    /** Returns the index of the paragraph that contains an original line. */
    public int paragraphOf(int line) {
        return paragraphOf[line];
    }

    /** Returns the number of original lines in a paragraph. */
    public int linesIn(int paragraph) {
        return lineCounts[paragraph];
    }

    /** Returns whether a paragraph consists of table rows. */
    public boolean isTable(int paragraph) {
        return isTable[paragraph];
    }

    /** Returns whether a unit is known to be a Markdown heading below level one. */
    public boolean isSubheading(int paragraph) {
        return !traits.isEmpty() && traits.get(paragraph).isSubheading;
    }

    /** Returns whether a unit is known to attribute a quotation, as {@code The minister wrote:} does. */
    public boolean introducesQuotation(int paragraph) {
        return !traits.isEmpty() && traits.get(paragraph).introducesQuotation;
    }
}
