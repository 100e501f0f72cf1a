package org.parasift.train.internal.labelling;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.internal.text.export.ArticleIds;
import org.parasift.text.Article;
import org.parasift.train.corpus.Corpus;
import org.parasift.train.corpus.Example;
import org.parasift.train.corpus.Sure;
import org.parasift.train.internal.data.ArticleLabels;
import org.parasift.train.internal.text.Sketches;

/**
 * The articles being labelled and their labels. Every change is saved to the {@link LabelFile} before the method
 * returns. Thread-safe.
 */
public final class Labelling {
    /** An input article with its site and title, each of which is empty if unknown. */
    public record Source(Article article, String site, String title) {}

    /** An undoable step: the article's previous rows and the paragraph that was selected. */
    private record Step(int article, int paragraph, List<Example> before) {}

    /** What the user meant to drop: single paragraphs, or the article as a whole, or most of it at once. */
    private enum Scope {
        PARAGRAPH,
        ARTICLE
    }

    private static final String SPAM = "spam";

    private final LabelFile file;
    private final List<List<Example>> articles = new ArrayList<>();
    private final Map<String, Integer> numbers = new HashMap<>();
    private final Map<List<String>, Integer> byText = new HashMap<>();
    private final Deque<Step> steps = new ArrayDeque<>();

    /** The label file does not record the scope. Undoing a step brings back the same rows, and so their scopes. */
    private final IdentityHashMap<Example, Scope> scopes = new IdentityHashMap<>();

    private final int replaced;

    /**
     * Combines the articles of the label file with those of the input. An article is recognized by its text, because an
     * ID may be only a row number. If the input has an edited copy under the same ID, the label file's text is used,
     * because the labels belong to it. A different article with that ID gets another.
     */
    public Labelling(LabelFile file, Collection<Source> crawl) {
        this.file = file;
        file.rows().values().forEach(this::add);
        int inFile = articles.size();
        int edited = 0;
        for (Source source : crawl) {
            Integer known = byText.get(texts(source.article));
            if (known != null && known < inFile) {
                if (title(known).isEmpty()) { // older label files have no titles
                    articles.set(known, withTitle(articles.get(known), source.title));
                }
            } else if (isEditedCopy(source.article)) {
                edited++;
            } else {
                add(unlabelled(withFreeId(source.article), source));
            }
        }
        this.replaced = edited;
    }

    private boolean isEditedCopy(Article article) {
        return ArticleIds.selecting(article.id())
                .flatMap(id -> Stream.ofNullable(file.rows().get(id)))
                .anyMatch(rows -> !Sketches.of(List.of(rows.getFirst().article()))
                        .copies(List.of(article))
                        .isEmpty());
    }

    private Article withFreeId(Article article) {
        String id = article.id();
        for (int copy = 2; numbers.containsKey(id); copy++) {
            id = article.id() + " (" + copy + ")";
        }
        return new Article(id, article.text(), article.paragraphs());
    }

    private void add(List<Example> rows) {
        numbers.put(rows.getFirst().article().id(), articles.size());
        byText.putIfAbsent(texts(rows.getFirst().article()), articles.size());
        articles.add(rows);
    }

    private static List<Example> unlabelled(Article article, Source source) {
        List<Example> rows = article.paragraphs().stream()
                .map(paragraph -> new Example(article, paragraph.index(), "", "", Sure.NO, source.site, 0))
                .toList();
        return withTitle(rows, source.title);
    }

    private static List<Example> withTitle(List<Example> rows, String title) {
        return rows.stream()
                .map(row -> row.withMetadata(
                        new Example.Metadata(title, "", row.metadata().accepted())))
                .toList();
    }

    private static List<String> texts(Article article) {
        return article.paragraphs().stream().map(article::text).toList();
    }

    /** Returns the number of input articles that are edited copies of one in the label file. */
    public int replaced() {
        return replaced;
    }

    /** Returns the number of articles, which are identified by zero-based index. */
    public int size() {
        return articles.size();
    }

    /** Returns all articles in index order, with their titles and sites. */
    synchronized List<ArticleInput> inputs() {
        return articles.stream().map(rows -> rows.getFirst().input()).toList();
    }

    /** Returns the index of the article with this text, or -1. Among copies, it prefers the one with this ID. */
    synchronized int numberOf(String id, Article article) {
        List<String> texts = texts(article);
        Integer named = numbers.get(id);
        return named != null && texts(articles.get(named).getFirst().article()).equals(texts)
                ? named
                : byText.getOrDefault(texts, -1);
    }

    /** Returns one row per paragraph. Unlabelled paragraphs have an empty label. */
    public synchronized List<Example> rows(int article) {
        return articles.get(article);
    }

    /** Returns the title, or an empty string. */
    synchronized String title(int article) {
        return articles.get(article).getFirst().metadata().title();
    }

    /** Returns whether every paragraph of an article has a label. */
    public synchronized boolean isDone(int article) {
        return articles.get(article).stream().noneMatch(row -> row.label().isEmpty());
    }

    /** Returns whether an article is partly labelled. */
    public synchronized boolean isBegun(int article) {
        return !isDone(article)
                && articles.get(article).stream().anyMatch(row -> !row.label().isEmpty());
    }

    public synchronized int done() {
        return (int) IntStream.range(0, articles.size()).filter(this::isDone).count();
    }

    /**
     * Labels the paragraphs from {@code first} to {@code last}, inclusive, in one undoable step. The kind may be empty. Unsure
     * labels are excluded from training and scoring.
     */
    synchronized void label(int article, int first, int last, String label, String kind, Sure sure) throws IOException {
        int count = last - first + 1;
        int size = articles.get(article).size();
        boolean isBulk = count == size || (kind.isEmpty() && count > 1 && 2 * count >= size);
        Scope scope = isBulk ? Scope.ARTICLE : Scope.PARAGRAPH;
        change(
                article,
                first,
                row -> row.paragraph() >= first && row.paragraph() <= last
                        ? scoped(labelled(row, label, kind, sure, false), scope)
                        : row);
    }

    /** Completes an article with the displayed labels, and records whether a model suggested them. */
    synchronized void finish(int article, int paragraph, List<String> shown, boolean suggested) throws IOException {
        fill(article, paragraph, row -> row.label().isEmpty(), shown, suggested);
        if (shown.stream().allMatch(SPAM::equals)) {
            articles.get(article).forEach(row -> scopes.putIfAbsent(row, Scope.ARTICLE));
        }
    }

    /** Gives every paragraph of an article the same label in one undoable step. Kinds are kept if the label is unchanged. */
    synchronized void labelAll(int article, int paragraph, String label) throws IOException {
        change(article, paragraph, row -> {
            String kind = row.label().equals(label) ? row.kind() : "";
            return scoped(
                    labelled(row, label, kind, Sure.YES, false), kind.isEmpty() ? Scope.ARTICLE : Scope.PARAGRAPH);
        });
    }

    /** Labels every paragraph as spam of the kind {@code off-topic}, in one undoable step. */
    synchronized void markOffTopic(int article, int paragraph) throws IOException {
        change(article, paragraph, row -> labelled(row, SPAM, ArticleLabels.OFF_TOPIC, Sure.YES, false));
    }

    /** Returns whether the labels are those of {@link #markOffTopic}. */
    public synchronized boolean isOffTopic(int article) {
        return articles.get(article).stream()
                .allMatch(row -> row.isCounted() && row.kind().equals(ArticleLabels.OFF_TOPIC));
    }

    /**
     * Keeps the story of a relevant article, in one undoable step. Each paragraph gets its label from {@code story} if it has
     * none, or was dropped with the whole article. Those that the user dropped individually stay so, unless no story would
     * remain. {@code suggested} records whether a model chose these labels.
     */
    synchronized void keepStory(int article, int paragraph, List<String> story, boolean suggested) throws IOException {
        List<Example> rows = articles.get(article);
        Predicate<Example> isStory = row -> !story.get(row.paragraph()).equals(SPAM);
        List<Example> storyRows = rows.stream().filter(isStory).toList();
        boolean isMostlyDropped =
                2 * storyRows.stream().filter(Labelling::isDropped).count() >= storyRows.size();
        Predicate<Example> isOpen =
                row -> row.label().isEmpty() || (isDropped(row) && wasDroppedWithArticle(row, isMostlyDropped));
        boolean storyRemains = storyRows.stream().anyMatch(isOpen)
                || rows.stream().anyMatch(row -> row.isCounted() && !isDropped(row));
        fill(article, paragraph, storyRemains ? isOpen : isOpen.or(isStory), story, suggested);
    }

    private static boolean isDropped(Example row) {
        return row.label().equals(SPAM);
    }

    /** Without a known scope, as after a restart, the kind and the other labels of the story decide. */
    private boolean wasDroppedWithArticle(Example row, boolean isStoryMostlyDropped) {
        Scope scope = scopes.get(row);
        if (scope != null) {
            return scope == Scope.ARTICLE;
        }
        return row.kind().equals(ArticleLabels.OFF_TOPIC) || (row.kind().isEmpty() && isStoryMostlyDropped);
    }

    private Example scoped(Example row, Scope scope) {
        scopes.put(row, scope);
        return row;
    }

    private void fill(int article, int paragraph, Predicate<Example> which, List<String> labels, boolean accepted)
            throws IOException {
        UnaryOperator<Example> accept = row -> labelled(row, labels.get(row.paragraph()), "", Sure.YES, accepted);
        change(article, paragraph, row -> which.test(row) ? accept.apply(row) : row);
    }

    private static Example labelled(Example row, String label, String kind, Sure sure, boolean accepted) {
        return row.withLabel(label, kind, sure).withMetadata(row.metadata().accepted(accepted));
    }

    private void change(int article, int paragraph, UnaryOperator<Example> edit) throws IOException {
        List<Example> before = articles.get(article);
        List<Example> rows = before.stream().map(edit).toList();
        file.put(List.of(rows));
        articles.set(article, rows);
        steps.push(new Step(article, paragraph, before));
    }

    /** Undoes the last step, if any, and returns its article and paragraph. */
    public synchronized Optional<int[]> undo() throws IOException {
        Step last = steps.peek();
        if (last == null) {
            return Optional.empty();
        }
        file.put(List.of(last.before));
        articles.set(last.article, last.before);
        steps.pop();
        return Optional.of(new int[] {last.article, last.paragraph});
    }

    /** Returns the labelled data, in file order. As for the commands that read the file, unfinished articles count. */
    public synchronized Corpus corpus(String name) throws IOException {
        List<List<Example>> counted = labelled().stream()
                .map(this::rows)
                .filter(rows -> rows.stream().anyMatch(Example::isCounted))
                .toList();
        List<Article> own =
                counted.stream().map(rows -> rows.getFirst().article()).toList();
        List<Example> examples = counted.stream().flatMap(List::stream).toList();
        return new Corpus(name, name, false, own, examples, file.hash(), 0);
    }

    /** Returns the indexes of the articles that have any label, in file order. */
    public synchronized List<Integer> labelled() {
        return file.rows().keySet().stream()
                .map(id -> numbers.getOrDefault(id, -1))
                .filter(article -> article >= 0 && (isDone(article) || isBegun(article)))
                .toList();
    }
}
