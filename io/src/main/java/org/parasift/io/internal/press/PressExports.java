package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.parasift.io.internal.markup.EmbeddedHtml;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.io.internal.press.article.ArticleParts;
import org.parasift.io.internal.press.article.ExportLine;
import org.parasift.io.internal.press.article.HeadlineLines;
import org.parasift.io.internal.press.article.PressArticle;
import org.parasift.io.internal.word.WordParagraph;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/**
 * Recognizes press exports. Each method that returns articles returns none if its input is not an export. It warns about
 * input that resembles one, and about prose that it leaves out.
 */
public final class PressExports {
    private static final String NOT_SPLIT = "resembles a press export, but was read as one article"
            + " (if it has several, download them again without editing the file)";

    private static final String OUTSIDE =
            "text outside the articles of a press export was not read; to include it, save it as a separate file";

    /** Each layout passes on the text that is in none of its articles. Its marker must be in {@link #mayBeInHtml}. */
    private static final List<BiFunction<String, Consumer<String>, List<PressArticle>>> HTML_LAYOUTS =
            List.of(FactivaHtml::articles, NexisHtml::articles, EuropresseHtml::articles);

    /** A page with one of these is worth reading as lines. */
    private static final List<String> HTML_WORDS =
            List.of("DocID_MSTAR_", "ProQuest document ID", "End of Document", " DOCUMENTS<", "Load-Date:");

    /** The end of "Document" or "Dokument", which precedes Factiva's accession number. */
    private static final String BEFORE_ACCESSION = "ument ";

    private static final Pattern HTML_ACCESSION = Pattern.compile(BEFORE_ACCESSION + ExportMarkers.ACCESSION_NUMBER);
    private static final Pattern PROQUEST_ANCHOR = Pattern.compile("<a\\s++name=[\"']?DocID_MSTAR_[^<>]*+>");

    private PressExports() {}

    /** Returns the articles of a page. A page without the markers of a database is not parsed. */
    public static List<PressArticle> inHtml(String html, Consumer<String> warnings) {
        if (!mayBeInHtml(html)) {
            return List.of();
        }
        for (BiFunction<String, Consumer<String>, List<PressArticle>> layout : HTML_LAYOUTS) {
            List<String> outside = new ArrayList<>();
            List<PressArticle> articles = layout.apply(html, outside::add);
            if (articles.stream().anyMatch(article -> !article.text().isBlank())) {
                reportOutside(outside, warnings);
                return articles;
            }
        }
        if (NexisHtml.hasMarker(html)) {
            warnings.accept(NOT_SPLIT);
            return List.of();
        }
        return hasMarkerLine(html) ? inLinesOfPage(html, warnings) : List.of();
    }

    /** Returns whether a page has a marker of any database. Markers are ASCII, so the page's exact charset does not matter. */
    public static boolean mayBeInHtml(String html) {
        return html.contains(FactivaHtml.PARAGRAPH)
                || html.contains(EuropresseHtml.SOURCE)
                || NexisHtml.hasMarker(html)
                || hasMarkerLine(html);
    }

    private static boolean hasMarkerLine(String html) {
        Matcher accession = HTML_ACCESSION.matcher(html);
        for (int at = html.indexOf(BEFORE_ACCESSION); at >= 0; at = html.indexOf(BEFORE_ACCESSION, at + 1)) {
            if (accession.region(at, html.length()).lookingAt()) {
                return true;
            }
        }
        return HTML_WORDS.stream().anyMatch(html::contains);
    }

    /** ProQuest's HTML has the lines of its text export, and an anchor where that has a rule. */
    private static List<PressArticle> inLinesOfPage(String html, Consumer<String> warnings) {
        String ruled = PROQUEST_ANCHOR.matcher(html).replaceAll("<p>" + ProQuestSections.RULE + "</p>");
        List<ExportLine> lines = ExportLine.inText(HtmlText.of(ruled));
        // Any other text is a site's own, which is best classified as a page.
        Optional<LineExport> export = LineExport.of(lines, true)
                .filter(found -> found.known().size() == found.articles().size());
        return bodies(export, lines, false, warnings);
    }

    /** Returns the articles of a Word or RTF file. */
    public static List<PressArticle> inWord(List<WordParagraph> paragraphs, Consumer<String> warnings) {
        List<ExportLine> lines = ExportLine.inWord(paragraphs);
        return bodies(LineExport.of(lines, true), lines, true, warnings);
    }

    /** Returns whether a Word file without articles is the list of results that accompanies a Nexis Uni download. */
    public static boolean isResultList(List<WordParagraph> paragraphs) {
        return NexisResultList.matches(ExportLine.inWord(paragraphs));
    }

    /** Returns the articles of a text. Their texts add up to the input, so each needs {@link #bodyIn}. */
    public static List<PressArticle> inText(String text, Consumer<String> warnings) {
        if (!ExportMarkers.mayBeIn(text)) {
            return List.of();
        }
        List<ExportLine> lines = ExportLine.inText(text);
        Optional<LineExport> export = LineExport.of(lines, false);
        if (export.isEmpty()) {
            return notSplit(lines, warnings);
        }
        List<List<ExportLine>> pieces = export.get().pieces();
        List<PressArticle> articles = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < pieces.size(); i++) {
            int end = i + 1 < pieces.size() ? cut(text, pieces.get(i), pieces.get(i + 1)) : text.length();
            ArticleLines article =
                    ArticleLines.of(pieces.get(i), export.get().articles().get(i));
            articles.add(article.whole(text.substring(start, end)));
            start = end;
        }
        return List.copyOf(articles);
    }

    /** Returns the lines of an article from {@link #inText} that are not the database's own, without their labels. */
    public static List<Paragraph> bodyIn(String article) {
        return LineExport.parts(ExportLine.inText(article)).allProse().stream()
                .map(ExportLine::range)
                .toList();
    }

    /** Returns the lines of {@link #bodyIn} and those of the headline. */
    public static List<Paragraph> storyIn(String article) {
        List<ExportLine> lines = ExportLine.inText(article);
        ArticleParts parts = LineExport.parts(lines);
        SortedMap<Integer, Paragraph> story = new TreeMap<>();
        Stream.concat(HeadlineLines.find(parts.citation().title(), lines).stream(), parts.allProse().stream())
                .forEach(line -> story.put(line.range().index(), line.range()));
        return List.copyOf(story.values());
    }

    /** Returns the first lines of a text that spell a title, or none. */
    public static List<Paragraph> headlineIn(String text, String title) {
        return HeadlineLines.find(title, ExportLine.inText(text)).stream()
                .map(ExportLine::range)
                .toList();
    }

    /** Converts the HTML in the body of an article from {@link #inText}. Converting all of it would join its fields. */
    public static String withoutHtml(String article) {
        List<Paragraph> body = article.indexOf('<') < 0 ? List.of() : bodyIn(article);
        StringBuilder plain = new StringBuilder();
        int done = 0;
        for (int first = 0, last; first < body.size(); first = last + 1) {
            last = first;
            while (last + 1 < body.size()
                    && body.get(last + 1).index() == body.get(last).index() + 1) {
                last++;
            }
            int start = body.get(first).start();
            int end = body.get(last).end();
            plain.append(article, done, start)
                    .append(ParagraphSplitter.trim(EmbeddedHtml.inText(article.substring(start, end))));
            done = end;
        }
        return plain.append(article, done, article.length()).toString();
    }

    /** Returns the offset between two pieces. Blank lines go with the next one only after a marker that ends an article. */
    private static int cut(String text, List<ExportLine> piece, List<ExportLine> next) {
        ExportLine last = piece.getLast();
        if (ExportMarkers.endsArticle(last)) {
            int end = last.range().end();
            while (!ParagraphSplitter.isLineEnd(text.charAt(end))) {
                end++;
            }
            return end + (text.startsWith("\r\n", end) ? 2 : 1);
        }
        int start = next.getFirst().range().start();
        while (!ParagraphSplitter.isLineEnd(text.charAt(start - 1))) {
            start--;
        }
        return start;
    }

    private static List<PressArticle> bodies(
            Optional<LineExport> export, List<ExportLine> lines, boolean isWord, Consumer<String> warnings) {
        if (export.isEmpty()) {
            return notSplit(lines, warnings);
        }
        reportOutside(export.get().outside(), warnings);
        return export.get().bodies(isWord);
    }

    private static List<PressArticle> notSplit(List<ExportLine> lines, Consumer<String> warnings) {
        if (ExportMarkers.suggestExport(lines)) {
            warnings.accept(NOT_SPLIT);
        }
        return List.of();
    }

    private static void reportOutside(List<String> prose, Consumer<String> warnings) {
        if (!prose.isEmpty()) {
            warnings.accept(OUTSIDE);
        }
    }
}
