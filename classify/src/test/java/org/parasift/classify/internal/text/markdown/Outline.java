package org.parasift.classify.internal.text.markdown;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A document in a form that can be compared and written in a table: one entry per leaf block, with its containers, its
 * kind and its visible text. {@code > - *a* [b](/c)} becomes {@code quote list1 paragraph: «em a» «link /c b»}.
 *
 * <p>Whitespace is collapsed. So are the bars of a table, since the reader does not pad short rows.
 */
final class Outline {
    private final List<String> entries = new ArrayList<>();
    private final Map<Integer, Integer> listNumbers = new HashMap<>();

    static String of(String text, Markdown markdown) {
        Outline outline = new Outline();
        for (Block block : markdown.blocks()) {
            outline.add(block.kind(), block.level(), block.quoteDepth(), block.list(), content(text, markdown, block));
        }
        return outline.toString();
    }

    private static String content(String text, Markdown markdown, Block block) {
        StringBuilder content = new StringBuilder();
        Deque<Inline> pending = new ArrayDeque<>(markdown.inlines());
        pending.removeIf(inline -> inline.start() < block.start());
        for (int at = block.start(); at < block.end(); at++) {
            if (!pending.isEmpty() && pending.getFirst().start() == at) {
                Inline inline = pending.pop();
                content.append(opening(inline.kind(), inline.destination()));
            }
            if (!markdown.isSyntax(at)) {
                content.append(text.charAt(at));
            }
            for (Inline inline : markdown.inlines()) {
                if (inline.end() == at + 1) {
                    content.append('»');
                }
            }
        }
        return content.toString();
    }

    /** Returns the start of an inline. The reader keeps an address as written, so escapes and mailto are ignored. */
    static String opening(Inline.Kind kind, String destination) {
        String address = destination.replace("\\", "").replace("mailto:", "");
        return switch (kind) {
            case LINK -> "«link " + address + " ";
            case IMAGE -> "«image " + address + " ";
            case EMPHASIS -> "«em ";
            case CODE -> "«code ";
        };
    }

    /** Adds a block. Lists are numbered in the order in which their identifiers appear; -1 means none. */
    void add(Block.Kind kind, int level, int quoteDepth, int list, String content) {
        String text = kind == Block.Kind.TABLE ? content.replaceAll("\\s*[|\\r\\n][|\\s]*", "|") : content;
        text = text.replaceAll("\\s+", " ").replace(" »", "»").trim();
        if (kind == Block.Kind.TABLE) {
            text = text.replaceAll("^\\||\\|$", "");
        }
        entries.add("quote ".repeat(quoteDepth)
                + (list < 0 ? "" : "list" + listNumbers.computeIfAbsent(list, any -> listNumbers.size() + 1) + " ")
                + kind.name().toLowerCase(Locale.ROOT)
                + (level > 0 ? String.valueOf(level) : "")
                + (text.isEmpty() ? "" : ": " + text));
    }

    @Override
    public String toString() {
        return String.join(" ¶ ", entries);
    }
}
