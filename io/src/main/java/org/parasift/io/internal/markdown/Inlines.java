package org.parasift.io.internal.markdown;

import java.util.Arrays;
import java.util.List;
import org.commonmark.node.Code;
import org.commonmark.node.Emphasis;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.StrongEmphasis;
import org.jspecify.annotations.Nullable;

/**
 * Converts the styles of lines to nested inline nodes.
 *
 * <p>CommonMark reads asterisks as emphasis only next to certain characters, and otherwise shows them. Emphasis therefore
 * shrinks until it is certain to be read: {@code <b>Note:</b>text} becomes {@code **Note**:text}.
 */
final class Inlines {
    private static final int[] EMPHASES = {Style.ITALIC, Style.BOLD};

    private final Links links;

    Inlines(Links links) {
        this.links = links;
    }

    /** Appends a line of a paragraph. */
    void addLine(Node parent, KeptLine line) {
        new Writer(line, parent, false).add(parent, 0, line.text.length(), 0, false);
    }

    /** Appends lines where Markdown has room for only one. A title needs no bold type, and no link to its own page. */
    void addJoined(Node parent, List<KeptLine> lines, boolean title) {
        for (int i = 0; i < lines.size(); i++) {
            if (i > 0) {
                parent.appendChild(Escapes.verbatim(" "));
            }
            KeptLine line = lines.get(i);
            new Writer(line, parent, title).add(parent, 0, line.text.length(), 0, false);
        }
    }

    /** Writes one line. */
    private final class Writer {
        private final KeptLine line;
        private final String text;
        private final Node block;
        private final boolean title;

        /** The URL of the link at each character, or null. */
        private final @Nullable String[] urls;

        Writer(KeptLine line, Node block, boolean title) {
            this.line = line;
            this.text = line.text;
            this.block = block;
            this.title = title;
            this.urls = new String[text.length()];
            for (int start = 0, end; start < urls.length; start = end) {
                end = linkEnd(start, urls.length);
                String url = links.target(line.style(start).href());
                if (!url.isEmpty() && !(title && links.isOwn(url))) {
                    Arrays.fill(urls, start, end, url);
                }
            }
        }

        /** Appends a range, inside the emphases whose flags are {@code open}. */
        void add(Node parent, int from, int to, int open, boolean inLink) {
            int done = from;
            // For each emphasis, the end of a stretch in which it cannot be written.
            int[] failedTo = new int[Style.BOLD + 1];
            int i = from;
            while (i < to) {
                String url = inLink ? null : urls[i];
                int end = url == null ? i : linkEnd(i, to);
                int chosen = 0;
                // The asterisks of adjacent emphases would merge.
                boolean adjacent = i == done && i > from && !(parent.getLastChild() instanceof Link);
                for (int flag : EMPHASES) {
                    if (i >= failedTo[flag] && has(i, flag & ~open) && !adjacent) {
                        boolean nested = parent instanceof Emphasis || parent instanceof StrongEmphasis;
                        if (i == from || canOpen(i, inLink, nested)) {
                            int stretch = stretchEnd(i, to, flag);
                            int own = closingEnd(i, stretch, to, inLink);
                            failedTo[flag] = own > i ? 0 : stretch;
                            chosen = own > end ? flag : chosen;
                            end = Math.max(end, own);
                        }
                    }
                }
                if (end == i) {
                    i++;
                    continue;
                }
                addText(parent, done, i, inLink);
                Node node = chosen == Style.BOLD
                        ? new StrongEmphasis("**")
                        : chosen == Style.ITALIC ? new Emphasis("*") : new Link(url, null);
                parent.appendChild(node);
                add(node, i, end, open | chosen, inLink || chosen == 0);
                done = end;
                i = end;
            }
            addText(parent, done, to, inLink);
        }

        private boolean has(int at, int flag) {
            return line.style(at).has(title ? flag & ~Style.BOLD : flag);
        }

        private int linkEnd(int start, int to) {
            String href = line.style(start).href();
            int end = start + 1;
            while (end < to && line.style(end).href().equals(href)) {
                end++;
            }
            return end;
        }

        private int stretchEnd(int start, int to, int flag) {
            int end = start + 1;
            while (end < to && has(end, flag) == has(start, flag)) {
                end++;
            }
            return end;
        }

        /** Inside other emphasis, the asterisks must also be unable to close it. */
        private boolean canOpen(int at, boolean inLink, boolean nested) {
            char before = text.charAt(at - 1);
            boolean word = Character.isLetterOrDigit(text.charAt(at)) && !isMarkup(at, inLink);
            if (KeptLine.isSpace(text.charAt(at)) || splitsCode(at)) {
                return false;
            }
            return isBlank(before) || (nested ? word && isPunctuation(before) : word || isPunctuation(before));
        }

        /** Returns the last offset up to {@code stretch} at which emphasis over a word can end, or else {@code start}. */
        private int closingEnd(int start, int stretch, int to, boolean inLink) {
            int firstWord = start;
            while (firstWord < stretch && !Character.isLetterOrDigit(text.codePointAt(firstWord))) {
                firstWord++;
            }
            for (int end = stretch; end > firstWord; end--) {
                if (end == to || canClose(end, inLink)) {
                    return end;
                }
            }
            return start;
        }

        private boolean canClose(int at, boolean inLink) {
            char last = text.charAt(at - 1);
            boolean splitsLink = !inLink
                    && urls[at] != null
                    && line.style(at).href().equals(line.style(at - 1).href());
            if (KeptLine.isSpace(last) || splitsLink || splitsCode(at)) {
                return false;
            }
            return isBlank(text.charAt(at))
                    || isPunctuation(text.charAt(at))
                    || (Character.isLetterOrDigit(last) && !isMarkup(at - 1, inLink));
        }

        private boolean splitsCode(int at) {
            return has(at, Style.CODE) && has(at - 1, Style.CODE);
        }

        /** Returns whether a bracket or backtick would be written between a character and the asterisks next to it. */
        private boolean isMarkup(int at, boolean inLink) {
            return has(at, Style.CODE) || (!inLink && urls[at] != null);
        }

        private void addText(Node parent, int from, int to, boolean inLink) {
            for (int start = from, end; start < to; start = end) {
                end = stretchEnd(start, to, Style.CODE);
                String part = text.substring(start, end);
                // Code cannot be escaped, and [`a]: b`](c) would define a link.
                if (has(start, Style.CODE) && !(inLink && part.contains("]:"))) {
                    parent.appendChild(new Code(part));
                } else {
                    Escapes.addText(parent, part, place(start));
                }
            }
        }

        private Escapes.Place place(int offset) {
            if (block instanceof Paragraph) {
                return offset == 0 ? Escapes.Place.LINE_START : Escapes.Place.WITHIN_LINE;
            }
            return block instanceof Heading ? Escapes.Place.HEADING : Escapes.Place.CELL;
        }
    }

    /** Returns whether CommonMark counts a character as whitespace. */
    private static boolean isBlank(char c) {
        return Character.getType(c) == Character.SPACE_SEPARATOR;
    }

    /** Returns whether every version of CommonMark counts a character as punctuation. */
    private static boolean isPunctuation(char c) {
        return switch (Character.getType(c)) {
            case Character.CONNECTOR_PUNCTUATION,
                    Character.DASH_PUNCTUATION,
                    Character.START_PUNCTUATION,
                    Character.END_PUNCTUATION,
                    Character.INITIAL_QUOTE_PUNCTUATION,
                    Character.FINAL_QUOTE_PUNCTUATION,
                    Character.OTHER_PUNCTUATION -> true;
            default -> "$+<=>^`|~".indexOf(c) >= 0;
        };
    }
}
