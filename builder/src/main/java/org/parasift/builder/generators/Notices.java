package org.parasift.builder.generators;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.parasift.builder.examples.Kinds;
import org.parasift.builder.examples.Phrases;
import org.parasift.builder.examples.Prose;
import org.parasift.builder.examples.SyntheticParagraph;
import org.parasift.builder.examples.WrittenTexts;
import org.parasift.classify.internal.parts.language.LanguageDetector;

/** Puts prompts, bylines and other notices anywhere in a story, so that their wording counts in every position. */
final class Notices {
    /** A shorter line could be a refrain or an answer. */
    private static final int MIN_REPEAT = 70;

    /** A language with fewer stories also uses ordinary sentences. */
    private static final int FEW_HOSTS = 30;

    private Notices() {}

    /** Inserts model-written lines, which include story text that resembles a notice. */
    static List<GeneratedText> written(Pools pools, int count, Draws draws) {
        return inserting(pools.written.all().toList(), pools, count, draws);
    }

    /** Inserts the notices of labelled texts. */
    static List<GeneratedText> moved(Pools pools, int count, Draws draws) {
        return inserting(Pools.noticesIn(pools.sources.labelled()), pools, count, draws);
    }

    /** Inserts the notices of unlabelled articles. */
    static List<GeneratedText> harvested(Pools pools, int count, Draws draws) {
        return inserting(Pools.noticesIn(pools.sources.harvested()), pools, count, draws);
    }

    /** Inserts English prompts from templates, and the model-written English notices and their lookalikes. */
    static List<GeneratedText> english(Pools pools, int count, Draws draws) {
        Stream<String> written = WrittenTexts.in(
                        pools.sources.english().pages(),
                        WrittenTexts.PROMPTS,
                        WrittenTexts.APPEALS,
                        WrittenTexts.ABOUT,
                        WrittenTexts.BIOGRAPHIES)
                .stream()
                .map(template -> Phrases.fill(template, draws.random()));
        Stream<Pools.Line> notices = Stream.concat(
                        written, Stream.generate(() -> draws.phrase("prompts")).limit(count / 8))
                .map(text -> new Pools.Line(LanguageDetector.ENGLISH, SyntheticParagraph.spam(text, Kinds.PROMO)));
        List<String> lookalikes = WrittenTexts.in(
                pools.sources.english().pages(), WrittenTexts.COLUMNS, WrittenTexts.LOOKALIKES, WrittenTexts.ENDINGS);
        Stream<Pools.Line> story = Stream.concat(
                        lookalikes.stream(), Collections.nCopies(count / 30, "{replies}").stream())
                .map(template -> SyntheticParagraph.own(Phrases.fill(template, draws.random())))
                .map(line -> new Pools.Line(LanguageDetector.ENGLISH, line));
        List<Pools.Line> lines = Stream.concat(
                        Stream.concat(notices, story), pools.written.in(LanguageDetector.ENGLISH).stream())
                .toList();
        return inserting(lines, pools, count, draws);
    }

    /** Inserts a pointer such as "Read also:" before a headline, or before words of the story itself. */
    static void pointer(Draft draft) {
        Draws draws = draft.draws;
        List<Pools.Line> pointers = draft.pools.pointers.in(draft.language());
        List<Story> stories = draft.pools.stories.in(draft.language());
        List<String> teasers = new ArrayList<>();
        for (int left = pointers.isEmpty() ? 0 : draws.between(1, 2); left > 0; left--) {
            String pointer = draft.isEnglish() && draws.oneIn(2)
                    ? draws.phrase("pointers") + " "
                    : draws.pick(pointers).paragraph().text() + draws.pick(List.of(": ", ": ", ": ", " : ", " "));
            String headline = stories.isEmpty() || draws.oneIn(4)
                    ? ShortLines.excerpt(draws.pick(draft.host.story()).text(), draws.between(6, 12), draws)
                    : draws.pick(stories).title();
            teasers.add((draws.oneIn(6) ? pointer.toUpperCase(Locale.ROOT) : pointer) + headline);
        }
        insert(
                teasers.stream()
                        .map(text -> SyntheticParagraph.spam(text, Kinds.TEASER))
                        .toList(),
                draft);
    }

    /** Adds the names of the authors without "By", near the start or at the end. */
    static void authors(Draft draft) {
        Draws draws = draft.draws;
        String bullet = draws.pick(List.of("", "", "", "• ", "- ", "— "));
        int at = draws.oneIn(3) ? draws.between(0, 1) : draft.lines.size();
        for (int left = draws.pick(List.of(1, 1, 2, 3)); left > 0; left--) {
            String name = draft.pools.authors.isEmpty() ? draws.phrase("people") : draws.pick(draft.pools.authors);
            draft.lines.add(at, SyntheticParagraph.spam(bullet + name, Kinds.BYLINE));
        }
    }

    /** Repeats a paragraph, once as a pull-quote does or many times as a faulty scraper does. */
    static void repeat(Draft draft) {
        Draws draws = draft.draws;
        int original = draws.oneIn(3) ? draft.lines.size() - 1 : draws.between(0, draft.lines.size() - 1);
        SyntheticParagraph copy =
                SyntheticParagraph.spam(draft.lines.get(original).text(), Kinds.REPEAT);
        if (copy.text().length() >= MIN_REPEAT) {
            int copies = draws.oneIn(2) ? 1 : draws.between(2, 30);
            draft.lines.addAll(draws.between(original + 1, draft.lines.size()), Collections.nCopies(copies, copy));
        }
    }

    /** Uses each line in turn, together with up to three random ones of its language. */
    private static List<GeneratedText> inserting(List<Pools.Line> lines, Pools pools, int count, Draws draws) {
        ByLanguage<Pools.Line> byLanguage = new ByLanguage<>(lines.stream(), Pools.Line::language);
        Map<String, List<String>> sentences = UnknownLanguages.sentencesByCode(pools.sources);
        List<GeneratedText> texts = new ArrayList<>();
        for (long i = 0; i < count && !lines.isEmpty(); i++) {
            Pools.Line first = lines.get((int) (i * lines.size() / count));
            Set<SyntheticParagraph> inserted = new LinkedHashSet<>(List.of(first.paragraph()));
            for (int left = draws.between(0, 3); left > 0; left--) {
                inserted.add(draws.pick(byLanguage.in(first.language())).paragraph());
            }
            List<LabelledText> hosts = pools.hosts.in(first.language());
            List<String> own = sentences.get(first.language());
            if (own != null && draws.between(1, FEW_HOSTS) > hosts.size()) {
                hosts = List.of(UnknownLanguages.passage(first.language(), own, draws));
            }
            if (!hosts.isEmpty()) {
                Draft draft = new Draft(draws.pick(hosts), pools, draws);
                insert(List.copyOf(inserted), draft);
                texts.add(draft.finish());
            }
        }
        return texts;
    }

    private static void insert(List<SyntheticParagraph> inserted, Draft draft) {
        Draws draws = draft.draws;
        if (!draws.oneIn(4)) {
            draft.shorten(draws.between(3, 7));
        }
        // Short lines of the story keep the network from going by length alone.
        if (draws.oneIn(4)) {
            ShortLines.addSubheadings(draft);
        }
        for (SyntheticParagraph line : inserted) {
            int at = draws.oneIn(10) ? 0 : draft.anyPosition();
            boolean needsParagraph = !line.spam() && !Prose.ends(line.text());
            draft.lines.add(needsParagraph ? Math.min(at, draft.lines.size() - 1) : at, line);
        }
        if (draws.oneIn(5)) {
            joinWithSentence(draft);
        }
        if (draws.oneIn(12)) {
            draft.lines.replaceAll(line -> draws.oneIn(2) ? line.withText(Genres.decorated(line.text(), draws)) : line);
        }
        draft.hidesCohesion = !draws.oneIn(3);
    }

    /** Puts the first notice on one line with a sentence of the story. Unless that line is divided, it must stay. */
    private static void joinWithSentence(Draft draft) {
        for (int at = 1; at + 1 < draft.lines.size(); at++) {
            SyntheticParagraph notice = draft.lines.get(at);
            SyntheticParagraph next = draft.lines.get(at + 1);
            if (notice.spam() && next.sure() && !next.spam() && Prose.ends(next.text())) {
                String sentence = Draft.firstSentence(draft.lines.remove(at + 1).text());
                String joined = draft.draws.oneIn(3) ? sentence + " " + notice.text() : notice.text() + " " + sentence;
                draft.lines.set(at, new SyntheticParagraph(joined, false, Kinds.MIXED, true));
                return;
            }
        }
    }
}
