package org.parasift.train.internal.labelling;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.parasift.classify.Model;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.files.FileId;
import org.parasift.io.internal.job.IdCheck;
import org.parasift.io.internal.job.JobInput;
import org.parasift.io.internal.template.TemplateSites;
import org.parasift.text.Article;

/** A uniform, deterministic sample of a stream of articles (reservoir sampling). */
public final class ArticleSample {
    private final int limit;
    private final Function<InputDocument.Text, String> site;
    private final SplittableRandom random = new SplittableRandom(1);
    private final List<Numbered> drawn = new ArrayList<>();
    private long seen;

    private record Numbered(long number, InputDocument.Text document) {}

    private ArticleSample(int limit, Function<InputDocument.Text, String> site) {
        this.limit = limit;
        this.site = site;
    }

    /** Samples an input. Its articles get the sites under which a model's templates know them. */
    public static ArticleSample read(JobInput input, int limit, Model model) throws IOException {
        Set<String> named = new TemplateSites(model.templates()).sites();
        ArticleSample sample = new ArticleSample(
                limit,
                model.templates().isEmpty()
                        ? InputDocument.Text::labelledSite
                        : text -> ArticleSite.of(text.templateSiteSupplier()).nameAmong(named));
        input.selectColumns();
        input.qualifyIds(new IdCheck(true));
        input.read(sample::add);
        return sample;
    }

    /** Returns the articles on which two models are compared, given the input of this sample. */
    public ComparedInput comparedIn(JobInput input) {
        return new ComparedInput(
                documents(), seen, input.isRereadable() ? Optional.of(input::readAgain) : Optional.empty());
    }

    private void add(InputDocument.Text document) {
        long place = seen < limit ? seen : random.nextLong(seen + 1);
        if (place < limit) {
            Numbered one = new Numbered(seen, document);
            if (place < drawn.size()) {
                drawn.set((int) place, one);
            } else {
                drawn.add(one);
            }
        }
        seen++;
    }

    public long seen() {
        return seen;
    }

    /** Returns the sampled records in input order. */
    private List<InputDocument.Text> documents() {
        return drawn.stream()
                .sorted(Comparator.comparingLong(Numbered::number))
                .map(Numbered::document)
                .toList();
    }

    /** Returns the sample in input order. Identical copies are merged, and other duplicate IDs are numbered. */
    public Collection<Labelling.Source> sources() {
        Map<String, Labelling.Source> named = new LinkedHashMap<>();
        for (InputDocument.Text document : documents()) {
            Article article = document.article();
            String name = name(document);
            for (int copy = 2; named.containsKey(name); copy++) {
                if (named.get(name).article().text().equals(article.text())) {
                    break;
                }
                name = name(document) + " (" + copy + ")";
            }
            Article unique = new Article(name, article.text(), article.paragraphs());
            named.putIfAbsent(name, new Labelling.Source(unique, site.apply(document), document.title()));
        }
        return named.values();
    }

    /** Returns the name of a record on the page and in the label file, which has its subfolder. */
    static String name(InputDocument.Text document) {
        String id = document.ownId();
        return id.startsWith(FileId.PATH_START)
                ? id.substring(FileId.PATH_START.length())
                : document.origin().folder() + id;
    }
}
