package org.parasift.io.internal.document;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.CleanedArticle;
import org.parasift.classify.WebPage;
import org.parasift.classify.internal.cleaning.CleaningResult;
import org.parasift.io.document.Format;
import org.parasift.io.internal.ids.QualifiedId;
import org.parasift.io.internal.markup.HtmlText;
import org.parasift.io.internal.problem.Phrase;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.Wording;
import org.parasift.io.internal.stream.Notices;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/** One input record: an article, or the reason why it could not be read. */
public sealed interface InputDocument {
    /** {@return the record's name in every output} */
    String id();

    /** {@return the id as the input has it, which other records may have too} */
    default String ownId() {
        return origin().qualifiedId().map(QualifiedId::own).orElse(id());
    }

    /** {@return where the record comes from} */
    Origin origin();

    /**
     * Creates a record from a text.
     *
     * @param id the record's name
     * @param text the text
     * @param whole whether the text is one paragraph, including its line breaks
     * @param where the file and line, for the error message
     * @param origin the source of the record
     * @return an article, or a failure if the text is blank
     */
    static InputDocument of(String id, String text, boolean whole, Phrase where, Origin origin) {
        String trimmed = whole ? ParagraphSplitter.trim(text) : text;
        Article article =
                whole && !trimmed.isEmpty() ? Article.of(id, List.of(trimmed)) : ParagraphSplitter.split(id, text);
        if (!article.paragraphs().isEmpty()) {
            if (origin.isHtmlExport() && !origin.hasPageOf(whole ? ParagraphSplitter.split(id, text) : article)) {
                return new Text(id, article, origin.withExportedPage(id, text));
            }
            return new Text(id, article, origin.page().isPresent() ? origin : origin.withPageIn(id, origin.value()));
        }
        List<String> remarks = new ArrayList<>();
        if (HtmlText.isPage(origin.value())) {
            HtmlText.page(id, origin.value(), remarks::add);
        }
        Problem problem = remarks.isEmpty()
                ? Problem.of("no paragraph", "a line that is not blank")
                : Problem.of("no paragraph").withDetail(": " + remarks.getFirst());
        return new Failed(id, problem.at(where));
    }

    /**
     * Creates a record from a web page, optionally with the structure that Markdown output requires.
     *
     * @param id the record's name
     * @param html the markup
     * @param whole whether the page's text is one paragraph
     * @param where the file and address, for messages
     * @param origin the source of the record
     * @param notices receives the warnings
     * @param markdown whether to keep the page's structure
     * @return an article, or a failure if the page shows no text
     */
    static InputDocument ofPage(
            String id, String html, boolean whole, Phrase where, Origin origin, Notices notices, boolean markdown) {
        List<String> remarks = new ArrayList<>();
        HtmlText.Parsed parsed = HtmlText.parsePage(id, html, remarks::add, markdown);
        WebPage page = parsed.page();
        if (page.article().paragraphs().isEmpty() && !remarks.isEmpty()) {
            return new Failed(
                    id,
                    Problem.of("no paragraph")
                            .withDetail(": " + remarks.getFirst())
                            .at(where));
        }
        remarks.forEach(remark -> notices.add(remark, where));
        return whole || page.article().paragraphs().isEmpty()
                ? of(id, page.article().text(), whole, where, origin.withPage(parsed))
                : new Text(id, page.article(), origin.withPage(parsed));
    }

    /** An article with its source. */
    record Text(String id, Article article, Origin origin) implements InputDocument {
        /** {@return the article's site, or an empty string if it is unknown} */
        public String site() {
            return lookup().site();
        }

        /** {@return the site under which templates are learned and applied} */
        public String templateSite() {
            return lookup().templateSite();
        }

        /** {@return a supplier that looks up {@link #templateSite()} when it is called} */
        public Supplier<String> templateSiteSupplier() {
            return lookup().templateSiteSupplier();
        }

        /** {@return the site by which labelled data is split} */
        public String labelledSite() {
            return lookup().labelledSite();
        }

        /** {@return the article's address, or an empty string if it is unknown} */
        public String url() {
            return lookup().url();
        }

        /** {@return the record's title or headline, or an empty string} */
        public String title() {
            return lookup().title();
        }

        /** Returns the article with the record's site, title and markup, for a classifier. */
        public ArticleInput input() {
            return new ClassifierSetup(ownId(), article, origin).input();
        }

        /** Cleans the article, using the record's site, title and markup. */
        public CleanedArticle clean(ArticleCleaner cleaner) {
            return cleaner.clean(input());
        }

        /** Returns the result of {@link #clean} as it is written: Markdown if the record was read for it, or else text. */
        public String cleanedText(CleanedArticle result) {
            return origin.structure()
                    .map(structure -> structure.toMarkdown(result, lookup().address()))
                    .orElseGet(CleaningResult.of(result)::textWithKeptFields);
        }

        /** Returns the failure of this article, with the source that writers pass through. */
        public Failed failed(Problem problem) {
            boolean isUsualLine =
                    origin.format() == Format.LINES && origin.line().isEmpty();
            return new Failed(
                    id,
                    problem,
                    isUsualLine ? origin.withBytes((article.text() + "\n").getBytes(StandardCharsets.UTF_8)) : origin);
        }

        private DocumentFields lookup() {
            return new DocumentFields(ownId(), origin);
        }
    }

    /**
     * A record that could not be processed.
     *
     * @param id the best available name
     * @param problem the cause, with the file name and the line or byte
     * @param origin as much of the record as could be read
     */
    record Failed(String id, Problem problem, Origin origin) implements InputDocument {
        /** Creates a failure without its source. */
        public Failed(String id, Problem problem) {
            this(id, problem, Origin.NONE);
        }

        /** {@return the problem as it is written to outputs} */
        public String reason() {
            return problem.toString();
        }

        /** Returns a copy whose {@link #reason} is that of a front end. */
        public Failed in(Wording wording) {
            return new Failed(id, problem.fixedTo(wording), origin);
        }
    }
}
