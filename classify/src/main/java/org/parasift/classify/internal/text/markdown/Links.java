package org.parasift.classify.internal.text.markdown;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Matches square brackets, and reads the links and images that they make.
 *
 * <p>Converters write an anchor around several blocks, a "card", as one link. A lenient reader therefore keeps unmatched
 * opening brackets for later blocks. It also accepts a link around other links, and hides the heading marks at the start
 * of a link's text and the two backslashes with which Firecrawl ends its lines.
 */
final class Links {
    /** The most characters between the brackets of a card. */
    static final int MAX_CARD_LENGTH = 4000;

    private record Opener(int bracket, boolean image) {}

    private final Source source;
    private final Definitions definitions;
    private final Emphasis emphasis;
    private final List<Inline> inlines;
    private final Deque<Opener> openers = new ArrayDeque<>();
    private final Deque<Integer> lineEndBackslashes = new ArrayDeque<>();
    private int lastLinkStart = -1;

    Links(Source source, Definitions definitions, Emphasis emphasis, List<Inline> inlines) {
        this.source = source;
        this.definitions = definitions;
        this.emphasis = emphasis;
        this.inlines = inlines;
    }

    void open(int bracket, boolean image) {
        openers.push(new Opener(bracket, image));
    }

    /** Notes an escaped backslash at the end of a line, which is syntax if a link turns out to contain it. */
    void addLineEndBackslash(int at) {
        lineEndBackslashes.push(at);
    }

    void forgetOpeners() {
        openers.clear();
    }

    /**
     * Reads the closing bracket at {@code bracket} in the content from {@code start} to {@code end}, and returns the
     * offset at which to go on. Only a loose target passes {@code end}, and none passes {@code limit}.
     */
    int close(int bracket, int start, int end, int limit) {
        Opener opener = openers.poll();
        if (opener == null) {
            return bracket + 1;
        }
        boolean card = opener.bracket() < start;
        boolean aroundLink = !opener.image() && opener.bracket() < lastLinkStart;
        Target target = null;
        if (!card && !aroundLink) {
            target = inlineTarget(bracket + 1, end, limit);
            if (target == null) {
                target = definitions.resolve(opener.bracket(), bracket, end);
            }
        } else if (source.lenient && bracket - opener.bracket() - 1 <= MAX_CARD_LENGTH) {
            target = inlineTarget(bracket + 1, end, limit);
        }
        if (target == null) {
            return bracket + 1;
        }
        add(opener, bracket, target);
        return target.end();
    }

    private @Nullable Target inlineTarget(int at, int end, int limit) {
        if (!source.has(at, end, '(')) {
            return null;
        }
        Target target = Targets.read(source, at + 1, end);
        if (!source.lenient) {
            return target;
        }
        if (target == null) {
            return LooseTargets.read(source, at + 1, limit);
        }
        return Addresses.isRemark(target.destination()) ? null : target;
    }

    private void add(Opener opener, int close, Target target) {
        int content = opener.bracket() + 1;
        emphasis.pairFrom(content);
        Inline.Kind kind = opener.image() ? Inline.Kind.IMAGE : Inline.Kind.LINK;
        int start = opener.image() ? opener.bracket() - 1 : opener.bracket();
        inlines.add(new Inline(kind, start, target.end(), content, close, target.destination(), target.definition()));
        if (!opener.image()) {
            lastLinkStart = Math.max(lastLinkStart, start);
        }
        if (source.lenient) {
            hideCardSyntax(content, close);
        }
    }

    private void hideCardSyntax(int content, int close) {
        while (!lineEndBackslashes.isEmpty() && lineEndBackslashes.getFirst() >= content) {
            source.syntax.set(lineEndBackslashes.pop());
        }
        // a heading in an anchor      [### Title](/a)
        int level = Headings.level(source, content, close);
        if (level > 0 && content + level < close) {
            source.hide(content, content + level + 1);
        }
    }
}
