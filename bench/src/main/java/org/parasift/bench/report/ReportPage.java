package org.parasift.bench.report;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.parasift.train.internal.html.Html;

/**
 * Lays out a benchmark report as Markdown or as one self-contained HTML file: the finding first, then the charts and tables,
 * the notes, and the machine details last.
 *
 * @param text an introduction that applies to all tables; backticks mark code
 * @param conditions the machine, method and input, by name
 * @param finding the main result in one sentence, or empty
 * @param notes Markdown, or empty
 */
public record ReportPage(
        String title, String text, Map<String, String> conditions, List<Table> tables, String finding, String notes) {
    private static final String DETAILS = "Machine and method";
    private static final List<Extension> TABLES = List.of(TablesExtension.create());

    public ReportPage {
        conditions = Collections.unmodifiableMap(new LinkedHashMap<>(conditions));
        tables = List.copyOf(tables);
    }

    /** Returns a copy with the given Markdown notes. */
    public ReportPage withNotes(String markdown) {
        return new ReportPage(title, text, conditions, tables, finding, markdown.strip());
    }

    /** Returns the page as Markdown without charts. */
    public String markdown() {
        return markdown("", false);
    }

    /** Returns the page as Markdown that embeds the files of {@link #charts}. */
    public String markdownWithCharts(String stem) {
        return markdown(stem, true);
    }

    /** Returns the SVG file of each chart by its path relative to the Markdown page. */
    public Map<String, String> charts(String stem) {
        Map<String, String> files = new LinkedHashMap<>();
        for (int i = 0; i < tables.size(); i++) {
            String path = chartPath(stem, i);
            tables.get(i).chart().ifPresent(chart -> files.put(path, chart.svgFile()));
        }
        return files;
    }

    private static String chartPath(String stem, int table) {
        return "charts/" + stem + "-" + (table + 1) + ".svg";
    }

    private String markdown(String stem, boolean withCharts) {
        StringBuilder page = new StringBuilder("# " + Markup.markdown(title) + "\n\n");
        if (!finding.isEmpty()) {
            page.append("**").append(Markup.markdown(finding)).append("**\n\n");
        }
        page.append(Markup.markdown(text)).append('\n');
        for (int i = 0; i < tables.size(); i++) {
            String path = chartPath(Markup.link(stem), i);
            String image = tables.get(i)
                    .chart()
                    .filter(chart -> withCharts)
                    .map(chart -> "![Bar chart: " + Markup.markdown(chart.axis()) + "](" + path + ")\n\n")
                    .orElse("");
            page.append('\n').append(tables.get(i).markdown(image));
        }
        if (!notes.isEmpty()) {
            page.append("\n## Notes\n\n").append(notes).append('\n');
        }
        page.append("\n## " + DETAILS + "\n\n");
        conditions.forEach((name, value) -> page.append("- " + Markup.markdown(name + ": " + value) + "\n"));
        return page.toString();
    }

    /** Returns the page as HTML with inline charts and styles. */
    public String html() {
        StringBuilder page = new StringBuilder(Markup.paragraph("<p class=\"lead\">", finding));
        page.append(Markup.paragraph("<p class=\"note\">", text));
        tables.forEach(table -> page.append(table.html()));
        if (!notes.isEmpty()) {
            page.append("<h2>Notes</h2>\n").append(notesHtml());
        }
        page.append("<h2>" + DETAILS + "</h2>\n<dl class=\"facts\">\n");
        conditions.forEach((name, value) ->
                page.append("<dt>" + Html.escape(name) + "</dt><dd>" + Markup.inline(value) + "</dd>\n"));
        return Html.page(title, page.append("</dl>").toString());
    }

    private String notesHtml() {
        return HtmlRenderer.builder()
                .extensions(TABLES)
                .escapeHtml(true)
                .sanitizeUrls(true)
                .build()
                .render(Parser.builder().extensions(TABLES).build().parse(notes))
                .replaceAll("<a ([^>]*href=\"[\\w-]+)\\.md\"", "<a $1.html\"") // links to other reports
                .replace("<table>", "<div class=\"scroll\"><table class=\"results notes\">")
                .replace("</table>", "</table></div>");
    }
}
