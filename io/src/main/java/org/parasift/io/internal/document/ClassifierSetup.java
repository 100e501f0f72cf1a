package org.parasift.io.internal.document;

import java.util.List;
import java.util.Map;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.classifier.ArticleContext;
import org.parasift.io.document.Format;
import org.parasift.io.internal.press.PressExports;
import org.parasift.io.internal.record.RecordCells;
import org.parasift.text.Article;
import org.parasift.text.Paragraph;
import org.parasift.text.ParagraphSplitter;

/** Collects a record's site, title and markup for a classifier, and the body and subheadings of an exported article. */
record ClassifierSetup(String id, Article article, Origin origin) {
    ArticleContext input() {
        DocumentFields fields = new DocumentFields(id, origin);
        ArticleContext own = ArticleContext.of(article)
                .withTitle(fields::title)
                .withSite(fields::site)
                .withColumns(() -> origin.first().map(RecordCells::of).orElse(Map.of()))
                .withTemplateSite(fields.templateSiteSupplier());
        if (origin.format() == Format.LINES && isPartOfLine()) {
            return own.withExportedBody(article.paragraphs()); // the layout rules must not see the labels either
        }
        if (origin.isExport() && origin.hasPageOf(article)) {
            List<Paragraph> body = isFromTextExport() ? linesForModel() : article.paragraphs();
            return own.withExportedPage(origin.page().orElseThrow(), body);
        }
        if (origin.isExport() && origin.format() != Format.TEXT && origin.page().isPresent()) {
            // The article is divided in another way, so the page supplies only the header for phrase rules.
            WebPage page = origin.page().get();
            return own.withExportedPage(page, page.article().paragraphs());
        }
        return isFromTextExport()
                ? own.withExportedBody(linesForModel())
                : origin.markup().map(own::withPage).orElse(own);
    }

    /** Returns whether the only paragraph is less than the text, as in a line with fastText's labels. */
    private boolean isPartOfLine() {
        return article.paragraphs().size() == 1
                && article.paragraphs().getFirst().length() < article.text().length();
    }

    /** The only article of a file has no number in its id. It is cleaned like any text, so it keeps its headline. */
    private List<Paragraph> linesForModel() {
        return id.matches("(?s).*:\\d+") ? PressExports.bodyIn(article.text()) : PressExports.storyIn(article.text());
    }

    /** Such an article still has the database's fields. A caller may have divided it into other paragraphs. */
    private boolean isFromTextExport() {
        return origin.format() == Format.TEXT
                && origin.isExport()
                && article.equals(ParagraphSplitter.split(article.id(), origin.value()));
    }
}
