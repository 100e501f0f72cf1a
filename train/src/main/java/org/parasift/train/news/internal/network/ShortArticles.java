package org.parasift.train.news.internal.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.train.news.internal.examples.Kinds;
import org.parasift.train.news.internal.examples.Phrases;
import org.parasift.train.news.internal.examples.Prose;
import org.parasift.train.news.internal.examples.SyntheticParagraph;
import org.parasift.train.news.internal.network.NetworkData.Story;

/**
 * Generates articles of a few short paragraphs with plain boilerplate between them. Labelled articles are much longer, and
 * a short one offers little context, so that the wording of a line has to decide.
 */
final class ShortArticles {
    private static final int MIN_STORY_LINES = 3;
    private static final int MAX_STORY_LINES = 7;
    private static final int MAX_NOTICE = 120;

    /** In other languages, shorter boilerplate could be a sub-heading without its context. */
    private static final int MIN_NOTICE = 25;

    /** The inserted lines count this much more than the story around them. */
    private static final double BOILERPLATE_WEIGHT = 2;

    private static final Set<String> NOTICE_KINDS = Set.of(Kinds.PROMO, Kinds.FURNITURE);

    /** Sites and authors decorate any line with these, so they say little about it. */
    private static final List<String> SYMBOLS = List.of("👉", "📩", "🔴", "⚡", "▶", "✅", "🔔", "❗", "🌍", "★");

    private final List<LabelledText> english;
    private final List<LabelledText> others;
    private final Map<String, List<SyntheticParagraph>> notices;
    private final List<String> headlines;
    private final ShortLines shortLines;
    private final SplittableRandom random;

    /** Collects the stories of labelled texts, their notices and those of synthetic texts, and English headlines. */
    ShortArticles(
            List<LabelledText> labelled, List<LabelledText> synthetic, List<Story> stories, SplittableRandom random) {
        Map<Boolean, List<LabelledText>> hosts = labelled.stream()
                .filter(text -> text.story().size() >= MIN_STORY_LINES)
                .collect(Collectors.partitioningBy(text -> text.language().equals("en")));
        this.english = hosts.getOrDefault(true, List.of());
        this.others = hosts.getOrDefault(false, List.of());
        this.notices = new TreeMap<>();
        for (List<LabelledText> texts : List.of(labelled, synthetic)) {
            texts.forEach(text -> text.lines().stream()
                    .filter(ShortArticles::isNotice)
                    .forEach(notices.computeIfAbsent(text.language(), language -> new ArrayList<>())::add));
        }
        notices.replaceAll((language, own) -> own.stream().distinct().toList());
        this.headlines = stories.stream()
                .filter(story -> story.language().equals("en") && !story.title().isEmpty())
                .map(Story::title)
                .toList();
        this.shortLines = new ShortLines(random);
        this.random = random;
    }

    private static boolean isNotice(SyntheticParagraph line) {
        int length = line.text().length();
        return line.spam()
                && line.sure()
                && NOTICE_KINDS.contains(line.kind())
                && length >= MIN_NOTICE
                && length <= MAX_NOTICE;
    }

    /** Generates texts in English or in other languages, or none if there are no stories for them. */
    List<LabelledText> make(int count, boolean isEnglish) {
        List<LabelledText> hosts = isEnglish ? english : others;
        List<LabelledText> texts = new ArrayList<>();
        while (!hosts.isEmpty() && texts.size() < count) {
            texts.add(article(pick(hosts), isEnglish));
        }
        return texts;
    }

    private LabelledText article(LabelledText host, boolean isEnglish) {
        boolean hasOnlySentences = isEnglish && random.nextBoolean();
        List<SyntheticParagraph> lines = new ArrayList<>();
        for (SyntheticParagraph line : host.story().stream()
                .limit(random.nextInt(MIN_STORY_LINES, MAX_STORY_LINES + 1))
                .toList()) {
            String sentence = Prose.sentences(line.text()).get(0);
            lines.add(hasOnlySentences && Prose.isProse(sentence, 8) ? SyntheticParagraph.own(sentence) : line);
        }
        // Short lines of the story keep the network from going by length alone.
        if (random.nextBoolean()) {
            shortLines.addSubheadings(lines);
        }
        for (int left = random.nextInt(isEnglish ? 4 : 2); left > 0; left--) {
            int at = random.nextInt(isEnglish ? 3 : 1) == 0 ? lines.size() : random.nextInt(1, lines.size());
            lines.addAll(at, boilerplate(host.language()));
        }
        if (random.nextInt(5) == 0) {
            lines.replaceAll(line -> random.nextBoolean() ? decorated(line) : line);
        }
        List<Double> weights =
                lines.stream().map(line -> line.spam() ? BOILERPLATE_WEIGHT : 1).toList();
        return new LabelledText(host.site(), host.language(), lines, weights);
    }

    /** Returns one line, or none if the language has no examples. */
    private List<SyntheticParagraph> boilerplate(String language) {
        int kind = language.equals("en") ? random.nextInt(4) : 0;
        if (kind % 2 == 1) {
            return List.of(SyntheticParagraph.spam(Phrases.draw("prompts", random), Kinds.PROMO));
        }
        if (kind == 2 && !headlines.isEmpty()) {
            String teaser = Phrases.draw("pointers", random) + " " + pick(headlines);
            return List.of(SyntheticParagraph.spam(teaser, Kinds.TEASER));
        }
        List<SyntheticParagraph> own = notices.getOrDefault(language, List.of());
        return own.isEmpty() ? List.of() : List.of(pick(own));
    }

    private SyntheticParagraph decorated(SyntheticParagraph line) {
        String symbols = pick(SYMBOLS).repeat(1 + random.nextInt(2));
        String text = pick(List.of(symbols + " ", symbols + " ", "")) + line.text() + pick(List.of(" " + symbols, ""));
        return new SyntheticParagraph(text, line.spam(), line.kind(), line.sure());
    }

    private <T> T pick(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }
}
