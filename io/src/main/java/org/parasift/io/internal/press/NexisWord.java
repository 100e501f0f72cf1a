package org.parasift.io.internal.press;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.parasift.io.internal.binary.WordParagraph;

/**
 * Reads Nexis Uni's Word files. An article starts at a bookmark and has a header, sections such as "Body" and
 * "Classification", and the line "End of Document". The bookmarks, and the lines that are drawn at each heading and at
 * the end, identify these in any language. The English words do so in a file that has lost its formatting.
 */
final class NexisWord {
    private static final Pattern START = Pattern.compile("Bookmark_\\d+");
    private static final Pattern END = Pattern.compile(ExportLines.END_OF_DOCUMENT);
    private static final Pattern HEADING = Pattern.compile("(?:Body|Graphic|Classification)(?:_\\d+)?");
    private static final Pattern INDEX = Pattern.compile("Classification(?:_\\d+)?");

    /** The job number, "Documents (25)" and the first result. */
    private static final Pattern COVER =
            Pattern.compile("(?:.*+\n\n){0,3}\\D{1,40}[:：]\\h*+\\d++\n\n\\D{1,30}\\(\\d+\\)\n\n1\\.");

    private static final Pattern RESULT = Pattern.compile("\\d+\\.");

    /** The header's lines that may end as a sentence does: the author's biography and the rest of the copyright. */
    private static final Pattern CREDIT =
            Pattern.compile("(?i)(?:byline|aut(?:h?or|eur|ore)|作者|署名|저자)\\h?[:：]|all rights|alle rechte|tous droits");

    private static final int MAX_HEADER_PARAGRAPHS = 8;
    private static final int MAX_LABEL_LENGTH = 40;
    private static final int MAX_RESULT_LENGTH = 300;

    private NexisWord() {}

    static List<PressArticle> articles(List<WordParagraph> paragraphs, Consumer<String> warnings) {
        if (paragraphs.stream()
                .noneMatch(paragraph -> hasBookmark(paragraph, START)
                        || END.matcher(paragraph.text()).matches())) {
            return List.of();
        }
        List<PressArticle> articles = new ArrayList<>();
        List<String> outside = new ArrayList<>();
        boolean recognized = false;
        for (List<WordParagraph> article : split(paragraphs, outside)) {
            List<List<WordParagraph>> sections = sections(article);
            PressArticle read = read(sections, outside);
            recognized |= sections.size() > 1 && !read.date().isEmpty();
            articles.add(read);
        }
        if (recognized
                && outside.stream()
                        .anyMatch(line -> isStory(line) && !RESULT.matcher(line).lookingAt())) {
            warnings.accept("text outside the Nexis articles was not read; to include it, save it as a separate file");
        }
        return recognized ? List.copyOf(articles) : List.of();
    }

    static boolean isResultList(List<WordParagraph> paragraphs) {
        return texts(paragraphs).stream()
                        .allMatch(text -> text.length() <= MAX_RESULT_LENGTH || !ExportLines.isSentence(text))
                && COVER.matcher(WordParagraph.join(paragraphs)).lookingAt();
    }

    /** Returns the paragraphs of each article, without its last line. Text between articles is added to {@code outside}. */
    private static List<List<WordParagraph>> split(List<WordParagraph> paragraphs, List<String> outside) {
        List<List<WordParagraph>> articles = new ArrayList<>();
        int start = 0;
        boolean inArticle = false;
        for (int i = 0; i < paragraphs.size(); i++) {
            WordParagraph paragraph = paragraphs.get(i);
            boolean ends =
                    END.matcher(paragraph.text()).matches() || (inArticle && paragraph.ruled() && isLabel(paragraph));
            if (ends || (hasBookmark(paragraph, START) && (!inArticle || isHeader(paragraphs, i)))) {
                if (ends || inArticle) {
                    articles.add(paragraphs.subList(start, i));
                } else {
                    outside.addAll(texts(paragraphs.subList(start, i)));
                }
                start = ends ? i + 1 : i;
                inArticle = !ends;
            } else {
                inArticle |= isHeading(paragraphs, i);
            }
        }
        articles.add(paragraphs.subList(start, paragraphs.size()));
        articles.removeIf(article -> texts(article).isEmpty());
        return articles;
    }

    /** A bookmark may also be the target of a link within the story. */
    private static boolean isHeader(List<WordParagraph> paragraphs, int index) {
        List<String> lines =
                texts(paragraphs.subList(index, Math.min(paragraphs.size(), index + MAX_HEADER_PARAGRAPHS)));
        return PressDate.isDateLine(ExportLines.at(lines, 2)) && !ExportLines.isSentence(lines.get(2));
    }

    /** Returns the header, and then each section with its heading first. Empty paragraphs are left out. */
    private static List<List<WordParagraph>> sections(List<WordParagraph> article) {
        List<List<WordParagraph>> sections = new ArrayList<>();
        sections.add(new ArrayList<>());
        for (int i = 0; i < article.size(); i++) {
            if (isHeading(article, i)) {
                sections.add(new ArrayList<>());
            }
            if (!article.get(i).text().isEmpty()) {
                sections.get(sections.size() - 1).add(article.get(i));
            }
        }
        return sections;
    }

    private static boolean isHeading(List<WordParagraph> paragraphs, int index) {
        WordParagraph paragraph = paragraphs.get(index);
        boolean underlined = index + 1 < paragraphs.size()
                && paragraphs.get(index + 1).ruled()
                && paragraphs.get(index + 1).text().isEmpty();
        return isLabel(paragraph) && (underlined || isNamed(paragraph, HEADING));
    }

    /** Reads an article, and adds the lines above its headline to {@code outside}. */
    private static PressArticle read(List<List<WordParagraph>> sections, List<String> outside) {
        List<String> header = texts(sections.get(0));
        int date = NexisUniHeader.dateIndex(header);
        if (date < header.size()) {
            outside.addAll(header.subList(0, Math.max(0, date - 2)));
        }
        List<String> body = new ArrayList<>();
        for (String line : header.subList(date < header.size() ? date + 1 : 0, header.size())) {
            if (ExportLines.isProseField(line) || isLead(line)) {
                body.add(ExportLines.value(line));
            } else if (isStory(line) || (sections.size() == 1 && !isField(line) && !ExportLines.isCopyright(line))) {
                body.add(line);
            }
        }
        for (int i = 1; i < sections.size(); i++) {
            List<String> lines = texts(sections.get(i));
            if (!isIndex(sections.get(i).get(0), lines, i == 1)) {
                body.addAll(lines.subList(1, lines.size()));
            }
        }
        if (!body.isEmpty() && isLoadDate(body.get(body.size() - 1))) {
            body.remove(body.size() - 1);
        }
        return NexisUniHeader.read(header).withText(body.isEmpty() ? "" : String.join("\n\n", body) + "\n");
    }

    /** Returns whether a field of the header holds prose, whatever the language of its label. */
    private static boolean isLead(String line) {
        return isField(line) && line.length() > MAX_LABEL_LENGTH && ExportLines.isProse(line) && !isCredit(line);
    }

    private static boolean isStory(String line) {
        return !isField(line) && ExportLines.isProse(line) && !isCredit(line);
    }

    private static boolean isCredit(String line) {
        return ExportLines.isCopyright(line) || CREDIT.matcher(line).lookingAt();
    }

    private static boolean isIndex(WordParagraph heading, List<String> lines, boolean first) {
        if (isNamed(heading, INDEX)) {
            // The story may have a subheading with this name.
            return ExportLines.isField(ExportLines.at(lines, 1))
                    && lines.stream().noneMatch(line -> !ExportLines.isField(line) && isStory(line));
        }
        return !first && lines.stream().skip(1).allMatch(NexisWord::isField);
    }

    /** Nexis puts a no-break space after a label, unlike a caption such as "Photo: the harbour". */
    private static boolean isField(String line) {
        return ExportLines.isField(line) && (line.contains(":\u00A0") || line.contains("：\u00A0"));
    }

    private static boolean isLoadDate(String line) {
        String value = ExportLines.value(line);
        return line.startsWith("Load-Date:")
                || (isField(line) && value.length() <= MAX_LABEL_LENGTH && PressDate.hasYear(value));
    }

    private static boolean isLabel(WordParagraph paragraph) {
        return !paragraph.text().isEmpty() && paragraph.text().length() <= MAX_LABEL_LENGTH;
    }

    private static boolean isNamed(WordParagraph paragraph, Pattern name) {
        return hasBookmark(paragraph, name) || name.matcher(paragraph.text()).matches();
    }

    private static boolean hasBookmark(WordParagraph paragraph, Pattern name) {
        return paragraph.bookmarks().stream().anyMatch(name.asMatchPredicate());
    }

    private static List<String> texts(List<WordParagraph> paragraphs) {
        return paragraphs.stream()
                .map(WordParagraph::text)
                .filter(text -> !text.isEmpty())
                .toList();
    }
}
