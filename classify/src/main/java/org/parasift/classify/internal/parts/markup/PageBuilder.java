package org.parasift.classify.internal.parts.markup;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.parasift.classify.PageMetadata;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/** Records the structure of a page while an HTML parser visits its visible nodes in order. Not thread-safe. */
public final class PageBuilder {
    private static final int LINK = 0;
    private static final int BOLD = 1;
    private static final int ITALIC = 2;
    private static final int CONTROL = 3;

    /** The longest note mark, such as {@code [123]}, and the most lines of one note. */
    private static final int MAX_MARK = 5;

    private static final int MAX_NOTE_LINES = 6;

    private static final Pattern POST = Pattern.compile(
            "/status(?:es)?/\\d|//t\\.me/\\w+/\\d|/@[\\w.]+/(?:posts?/|\\d)|bsky\\.app/profile/[^/]+/post/|instagram\\.com/p/");

    private final List<PageTree.Element> elements = new ArrayList<>();
    private final List<PageTree.Block> lines = new ArrayList<>();
    private final List<Integer> ends = new ArrayList<>();
    /** How many elements of each inline style are open. */
    private final int[] open = new int[CONTROL + 1];

    private final float[] styled = new float[CONTROL + 1];
    private int current;
    private int lastWithText;
    private int end;
    private int chars;
    private int longest;
    private int owner;
    private int links;
    private int edges;
    private int images;
    private int inputs;

    /** The line of the first note mark that links to each fragment identifier. */
    private final Map<String, Integer> marks = new HashMap<>();

    /** The fragment identifier that the open link refers to, and the length of the line before the link. */
    private String fragment = "";

    private int beforeLink;

    /** The line that cites the current note, the note's element while it is open, and the line that it starts on. */
    private int citing = -1;

    private int note = -1;
    private int noteStart;
    private boolean inPostLink;
    private boolean post;

    /** Creates a builder positioned inside the page's body. */
    public PageBuilder() {
        elements.add(new PageTree.Element(0, "body", "", true));
    }

    /**
     * Enters an element.
     *
     * @param tag its lower-case name
     * @param names its class attribute, then its id and roles, each after a tab
     * @param block whether it starts a new line
     */
    public void open(String tag, String names, boolean block) {
        elements.add(new PageTree.Element(current, tag, names, block));
        current = elements.size() - 1;
        int style = style(tag);
        if (style >= 0) {
            open[style]++;
            links += style == LINK ? 1 : 0;
        }
        switch (tag) {
            case "img", "video", "iframe", "amp-img" -> images++;
            case "input", "textarea", "select" -> inputs++;
            default -> {}
        }
    }

    /**
     * Sets the target of the link that was just entered.
     *
     * @param href its {@code href} attribute
     */
    public void link(String href) {
        int hash = href.indexOf('#');
        fragment = hash < 0 ? "" : href.substring(hash + 1);
        beforeLink = chars;
        inPostLink = href.startsWith("http") && POST.matcher(href).find();
    }

    /**
     * Names the element that was just entered. If an earlier note mark links to it, it is a note.
     *
     * @param id its {@code id}, or the {@code name} of an anchor
     */
    public void anchor(String id) {
        Integer mark = marks.get(id);
        if (mark != null && mark < lines.size()) {
            citing = mark;
            note = current;
            noteStart = lines.size();
        }
    }

    /** Leaves the innermost open element. */
    public void close() {
        PageTree.Element element = elements.get(current);
        int style = style(element.tag());
        if (style >= 0) {
            open[style]--;
        }
        if (style == LINK) {
            if (!fragment.isEmpty() && beforeLink > 0 && chars - beforeLink <= MAX_MARK) {
                marks.putIfAbsent(fragment, lines.size());
            }
            fragment = "";
            inPostLink = false;
        }
        if (current == note) {
            note = -1;
            // An inline anchor only starts the note.
            citing = element.block() ? -1 : citing;
        }
        if (current > lastWithText) {
            elements.remove(current);
        }
        current = element.parent();
    }

    private static int style(String tag) {
        return switch (tag) {
            case "a" -> LINK;
            case "b", "strong" -> BOLD;
            case "i", "em", "small" -> ITALIC;
            case "button", "label" -> CONTROL;
            default -> -1;
        };
    }

    /**
     * Adds text to the current line.
     *
     * @param length the number of characters, without surrounding whitespace
     */
    public void text(int length) {
        if (length == 0) {
            return;
        }
        edges = open[LINK] == 0 ? edges & 1 : chars == 0 ? 3 : edges | 2;
        chars += length;
        post |= inPostLink;
        for (int style = 0; style < open.length; style++) {
            styled[style] += open[style] > 0 ? length : 0;
        }
        if (length > longest) {
            longest = length;
            owner = current;
        }
        lastWithText = Math.max(lastWithText, current);
    }

    /**
     * Ends the current line.
     *
     * @param offset the length of the extracted text so far
     */
    public void endLine(int offset) {
        if (offset > end) {
            float all = Math.max(1, chars);
            lines.add(new PageTree.Block(
                    "",
                    owner,
                    styled[LINK] / all,
                    styled[BOLD] / all,
                    styled[ITALIC] / all,
                    styled[CONTROL] / all,
                    links,
                    edges,
                    images,
                    inputs,
                    citing < 0 ? 0 : lines.size() - citing,
                    post));
            boolean continues = note >= 0 || chars <= MAX_MARK;
            citing = continues && lines.size() - noteStart < MAX_NOTE_LINES ? citing : -1;
            ends.add(offset);
            end = offset;
            images = 0;
            inputs = 0;
        }
        Arrays.fill(styled, 0);
        chars = 0;
        longest = 0;
        links = 0;
        post = false;
        edges = 0;
    }

    /**
     * Completes the page.
     *
     * @param id the article's id
     * @param text the extracted text, to which the offsets of {@link #endLine} refer
     * @param metadata the declared metadata
     * @param titles every declared form of the title
     * @param description the declared summary, or an empty string
     * @param body the declared article text, or an empty string
     * @return the page
     */
    public ParsedPage build(
            String id, String text, PageMetadata metadata, List<String> titles, String description, String body) {
        endLine(text.length());
        Article article = ParagraphSplitter.split(id, text);
        List<PageTree.Block> blocks = new ArrayList<>(article.paragraphs().size());
        int line = 0;
        for (Paragraph paragraph : article.paragraphs()) {
            while (ends.get(line) <= paragraph.start()) {
                line++;
            }
            blocks.add(lines.get(line).with(article.text(paragraph)));
        }
        return new ParsedPage(article, metadata, new PageTree(elements, blocks, titles, description, body));
    }
}
