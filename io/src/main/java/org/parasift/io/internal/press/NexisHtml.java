package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.parasift.io.internal.press.article.Citation;
import org.parasift.io.internal.press.article.ExportHtml;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.ExportLines;
import org.parasift.io.internal.press.article.Headlines;
import org.parasift.io.internal.press.article.PressArticle;
import org.parasift.io.internal.press.article.PressDate;

/**
 * Reads Nexis's HTML. An article is a sequence of blocks: a counter, the source, the date, the headline, fields, the
 * body, more fields and the copyright. Class names are numbered anew in each file, so they show only which blocks are
 * formatted alike.
 */
final class NexisHtml {
    private static final Pattern COMMENT = Pattern.compile("<DOCFULL>\\s*+-->");
    private static final String END = "</DOCFULL>";

    /** Precedes each article too, and remains if a program removes the comments. */
    private static final Pattern ANCHOR = Pattern.compile("(?i)<a\\s++name=[\"']?DOC_ID_\\d+_\\d+[^<>]*+>");

    private static final int MAX_TITLE_LENGTH = 1000;
    private static final int MAX_COPYRIGHT_LENGTH = 500;

    private final List<Element> blocks;
    private final List<String> lines;
    private final String labelClass;

    private NexisHtml(String html) {
        Element article = ExportHtml.parse(html);
        article.textNodes().stream().filter(loose -> !loose.isBlank()).forEach(loose -> loose.wrap("<div>"));
        blocks = article.children().stream()
                .filter(block -> !block.text().isEmpty())
                .toList();
        lines = blocks.stream().map(Element::text).toList();
        labelClass = labelClass(blocks);
    }

    static List<PressArticle> articles(String html, Consumer<String> outside) {
        if (!hasMarker(html)) {
            return List.of();
        }
        boolean commented = COMMENT.matcher(html).find();
        String[] parts = (commented ? COMMENT : ANCHOR).split(html, -1);
        List<String> prose = new ArrayList<>(ExportHtml.proseIn(parts[0]));
        List<PressArticle> articles = new ArrayList<>();
        boolean confirmed = false;
        for (int i = 1; i < parts.length; i++) {
            int end = parts[i].indexOf(END);
            NexisHtml article = new NexisHtml(end < 0 ? parts[i] : parts[i].substring(0, end));
            if (end >= 0) {
                prose.addAll(ExportHtml.proseIn("<!--" + parts[i].substring(end)));
            }
            if (!article.blocks.isEmpty()) {
                confirmed |= end >= 0 || article.hasCounterOrField();
                articles.add(article.read());
            }
        }
        prose.forEach(outside);
        List<String> texts = articles.stream().map(PressArticle::text).toList();
        return confirmed && !ExportLines.outweighs(prose, texts) ? articles : List.of();
    }

    static boolean hasMarker(String html) {
        return (html.contains("<DOCFULL>") && COMMENT.matcher(html).find())
                || (html.contains("DOC_ID_") && ANCHOR.matcher(html).find());
    }

    /** A passage that was pasted into a page may have the anchor alone. */
    private boolean hasCounterOrField() {
        return (ExportLines.isCounter(lines.getFirst()) && !PressDate.hasYear(lines.getFirst()))
                || blocks.stream().filter(this::isField).count() > 1;
    }

    /** Returns the most frequent class of labels. A headline or body that starts with "CAIRO:" has another. */
    private static String labelClass(List<Element> blocks) {
        Map<String, Integer> counts = new HashMap<>();
        String best = "";
        for (Element block : blocks) {
            Optional<String> name = label(block).map(Element::className);
            if (name.isPresent() && counts.merge(name.get(), 1, Integer::sum) >= counts.getOrDefault(best, 0)) {
                best = name.get();
            }
        }
        return best;
    }

    private static Optional<Element> label(Element block) {
        return block.select("span, b").stream()
                .filter(span -> !span.text().isEmpty())
                .findFirst()
                .filter(span ->
                        ExportLines.value(span.text()).isEmpty() && block.text().startsWith(span.text()));
    }

    private PressArticle read() {
        Source publication = source();
        int source = publication.block();
        int start = mastheadEnd(source);
        if (start == blocks.size()) {
            return Citation.NONE.withHtml(blocks); // such as a notice in place of an article
        }
        int date = ExportLines.find(lines, source + 1, PressDate::hasYear);
        int end = start < blocks.size() - 1 && endsWithCopyright() ? blocks.size() - 1 : blocks.size();
        int labelled = ExportLines.find(blocks, start, this::isHeadlineField);
        int headline = labelled < end ? labelled : start;
        Optional<String> title = title(headline, end);
        List<Element> rest = new ArrayList<>(blocks.subList(start, end));
        if (title.isPresent()) {
            rest.remove(headline - start);
        }
        return new Citation(title.orElse(""), publication.name(), date < start ? dateIn(blocks.get(date)) : "")
                .withSubheadings(subheadings(headline))
                .withHtml(body(rest));
    }

    /** Returns the lines between the headline and the next field of the header. */
    private List<ExportLine> subheadings(int headline) {
        int field = ExportLines.find(blocks, headline + 1, this::isField);
        if (field == blocks.size()
                || !NexisHeader.FIELD.matcher(lines.get(field)).lookingAt()) {
            return List.of();
        }
        List<ExportLine> between = ExportHtml.lines(blocks.subList(headline + 1, field));
        if (between.size() > Headlines.MAX_LINES) {
            return List.of();
        }
        return Headlines.doubtfulBelow(between).stream()
                .filter(line -> !line.startsWith(NexisLayout.RARE_FIELD))
                .toList();
    }

    /** The name of the publication, and the index of its block. */
    private record Source(String name, int block) {}

    /** Finds the source. A copyright above it may have its own blocks, or share one with it. */
    private Source source() {
        int first = ExportLines.isCounter(lines.getFirst()) ? 1 : 0;
        if (!ExportLines.isCopyright(ExportLines.at(lines, first))) {
            return new Source(ExportLines.at(lines, first), first);
        }
        List<ExportLine> masthead = new ArrayList<>();
        List<Source> candidates = new ArrayList<>();
        for (int i = first; i < blocks.size() && masthead.size() < NexisHeader.MAX_LINES; i++) {
            for (ExportLine line : ExportHtml.lines(List.of(blocks.get(i)))) {
                masthead.add(line);
                candidates.add(new Source(line.text(), i));
            }
        }
        int source = NexisHeader.sourceIndex(masthead);
        return source < candidates.size() ? candidates.get(source) : new Source("", blocks.size());
    }

    private boolean isHeadlineField(Element block) {
        return NexisHeader.HEADLINE.matcher(block.text()).lookingAt() && isField(block);
    }

    /** Returns the end of the centred blocks with the source, date and edition. */
    private int mastheadEnd(int source) {
        int end = ExportLines.find(blocks, source + 1, block -> isField(block) || !isFormattedLikeFirst(block));
        boolean centred = end < blocks.size() && !isFormattedLikeFirst(blocks.get(end));
        if (centred && end > source + 1) {
            return end;
        }
        return Math.min(blocks.size(), source + (PressDate.isDateLine(ExportLines.at(lines, source + 1)) ? 2 : 1));
    }

    private boolean isFormattedLikeFirst(Element block) {
        return block.select("p")
                .attr("class")
                .equals(blocks.getFirst().select("p").attr("class"));
    }

    /** The block may go on with an edition, or the date of a correction. */
    private static String dateIn(Element block) {
        String first = ExportHtml.firstLine(block);
        return PressDate.hasYear(first) ? first : block.text();
    }

    private boolean endsWithCopyright() {
        int last = blocks.size() - 1;
        boolean centred = isFormattedLikeFirst(blocks.get(last)) && !isFormattedLikeFirst(blocks.get(last - 1));
        return centred
                || (ExportLines.isCopyright(lines.get(last)) && lines.get(last).length() <= MAX_COPYRIGHT_LENGTH);
    }

    private Optional<String> title(int index, int end) {
        String line = lines.get(index);
        if (ExportLines.label(line).equals("HEADLINE")) {
            return Optional.of(ExportLines.value(line));
        }
        boolean onlyText = ExportLines.isSentence(line)
                && blocks.subList(index + 1, end).stream().allMatch(this::isField);
        return onlyText || isField(blocks.get(index)) || line.length() > MAX_TITLE_LENGTH
                ? Optional.empty()
                : Optional.of(line);
    }

    private List<Element> body(List<Element> rest) {
        boolean hasPlainBlock = !rest.stream().allMatch(this::isField);
        List<Element> body = new ArrayList<>();
        for (Element block : rest) {
            if (!isField(block)) {
                body.add(block);
            } else if (ExportLines.isProseField(block.text())) {
                label(block).ifPresent(Element::remove);
                body.add(block);
            } else if (hasUnlabelledParagraph(block) || (!hasPlainBlock && isProse(block.text()))) {
                body.add(block); // it starts with a bold word, as an interview does
            }
        }
        return body;
    }

    private boolean hasUnlabelledParagraph(Element block) {
        return block.select("p").stream()
                .anyMatch(paragraph -> !isField(paragraph) && ExportLines.isSentence(paragraph.text()));
    }

    private static boolean isProse(String text) {
        return text.length() > MAX_TITLE_LENGTH || ExportLines.isSentence(text);
    }

    private boolean isField(Element block) {
        return label(block)
                .filter(label -> label.className().equals(labelClass))
                .isPresent();
    }
}
