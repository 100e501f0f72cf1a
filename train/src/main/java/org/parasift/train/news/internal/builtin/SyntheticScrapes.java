package org.parasift.train.news.internal.builtin;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.parasift.text.ParagraphSplitter;
import org.parasift.train.internal.settings.Settings;
import org.parasift.train.news.internal.examples.SyntheticParagraph;

/**
 * Generates training articles in other languages by adding written lines or a list to the story of a labelled one. Each
 * language is used equally often, because the labelled boilerplate is mostly in a few.
 */
public final class SyntheticScrapes {
    private static final int MAX_HOST_LINES = 15;
    private static final int MIN_HOST_LINES = 3;
    private static final int REPEAT_INTERVAL = 10;

    private final Settings settings;
    private final SplittableRandom random;
    private final Map<String, List<String>> sentences;
    private final Map<String, List<LanguageText>> hosts = new TreeMap<>();
    private final Map<Pool, List<WrittenLine>> written = new HashMap<>();

    /** A story only gets lines of its own fold, which its wording score has not seen either. */
    private record Pool(String language, int fold) {}

    public SyntheticScrapes(OtherLanguageData data, Settings settings) {
        this.settings = settings;
        this.sentences = data.otherSentences();
        this.random = new SplittableRandom(settings.seed());
        for (LanguageText text : data.texts()) {
            if (!text.isPage() && story(text).size() >= MIN_HOST_LINES) {
                hosts.computeIfAbsent(text.language(), key -> new ArrayList<>()).add(text);
            }
        }
        for (WrittenLine line : data.written()) {
            Pool pool = new Pool(line.language(), WordingTraining.fold(line.text(), settings));
            written.computeIfAbsent(pool, key -> new ArrayList<>()).add(line);
        }
    }

    /** Generates articles with written lines. */
    public List<LanguageText> withWrittenLines(int perLanguage) {
        List<LanguageText> texts = new ArrayList<>();
        hosts.forEach((language, own) -> {
            for (int i = 0; i < perLanguage; i++) {
                LanguageText host = pick(own);
                List<WrittenLine> lines = written.get(new Pool(language, WordingTraining.fold(host.site(), settings)));
                if (lines != null) {
                    texts.add(withWrittenLines(host, lines));
                }
            }
        });
        return texts;
    }

    private LanguageText withWrittenLines(LanguageText host, List<WrittenLine> lines) {
        List<SyntheticParagraph> parts = beginning(host);
        addRepeats(parts);
        List<SyntheticParagraph> top = new ArrayList<>();
        List<SyntheticParagraph> end = new ArrayList<>();
        for (int count = 1 + random.nextInt(5); count > 0; count--) {
            WrittenLine line = pick(lines);
            switch (place(line.kind())) {
                case TOP -> top.add(line.paragraph());
                case MIDDLE -> parts.add(1 + random.nextInt(parts.size() - 1), line.paragraph());
                case END -> (line.kind().spam ? end : parts).add(line.paragraph());
            }
        }
        parts.addAll(random.nextInt(2), top);
        parts.addAll(end);
        return host.with(parts);
    }

    /** Sometimes repeats the first line near the top, or the start of the story after itself, as scrapers do. */
    private void addRepeats(List<SyntheticParagraph> parts) {
        int draw = random.nextInt(REPEAT_INTERVAL);
        if (draw == 0) {
            parts.add(1 + random.nextInt(2), copy(parts.get(0)));
        } else if (draw == 1) {
            int length = 2 + random.nextInt(parts.size() - 1);
            parts.addAll(
                    length,
                    parts.subList(0, length).stream()
                            .map(SyntheticScrapes::copy)
                            .toList());
        }
    }

    private static SyntheticParagraph copy(SyntheticParagraph original) {
        return SyntheticParagraph.spam(original.text(), "repeat");
    }

    private enum Place {
        TOP,
        MIDDLE,
        END
    }

    private Place place(WrittenLine.Kind kind) {
        return pick(
                switch (kind) {
                    case BYLINE -> List.of(Place.TOP, Place.END, Place.END);
                    case FURNITURE, SHORT, CAPTION -> List.of(Place.TOP, Place.MIDDLE, Place.END);
                    case PROMO -> List.of(Place.MIDDLE, Place.END, Place.END);
                    case TEASER, ITEM -> List.of(Place.MIDDLE, Place.MIDDLE, Place.END);
                    case HEADING -> List.of(Place.TOP, Place.MIDDLE, Place.MIDDLE, Place.MIDDLE);
                });
    }

    /** Generates articles with a list or table, which often ends the story. The host's boilerplate may follow it. */
    public List<LanguageText> withLists(int perLanguage) {
        List<LanguageText> texts = new ArrayList<>();
        for (List<LanguageText> own : hosts.values()) {
            for (int i = 0; i < perLanguage; i++) {
                LanguageText host = pick(own);
                List<SyntheticParagraph> parts = beginning(host);
                String story =
                        story(host).stream().map(SyntheticParagraph::text).collect(Collectors.joining(" "));
                List<SyntheticParagraph> list = SyntheticLists.from(story, random).stream()
                        .map(SyntheticParagraph::own)
                        .toList();
                parts.addAll(random.nextInt(3) > 0 ? parts.size() : 1 + random.nextInt(parts.size()), list);
                parts.addAll(random.nextBoolean() ? footer(host) : List.of());
                texts.add(host.with(parts));
            }
        }
        return texts;
    }

    /**
     * Generates stories with a sub-heading and no boilerplate in about 200 languages. Otherwise prose in a script without spaces or full
     * stops, such as Tibetan, would look like nothing but a list of links.
     */
    public List<LanguageText> fromSentences(int perLanguage) {
        List<LanguageText> texts = new ArrayList<>();
        sentences.forEach((language, own) -> {
            for (int i = 0; i < perLanguage; i++) {
                List<SyntheticParagraph> parts = new ArrayList<>();
                int start = random.nextInt(own.size());
                int end = Math.min(own.size(), start + MIN_HOST_LINES + random.nextInt(MAX_HOST_LINES));
                for (String sentence : own.subList(start, end)) {
                    parts.add(SyntheticParagraph.own(ParagraphSplitter.trim(sentence)));
                }
                SyntheticLists.heading(String.join(" ", own.subList(start, end)), random)
                        .ifPresent(heading -> parts.add(
                                1 + random.nextInt(Math.max(1, parts.size() - 1)), SyntheticParagraph.own(heading)));
                texts.add(new LanguageText(language, false, SyntheticParagraph.rows(language + i, parts, language)));
            }
        });
        return texts;
    }

    private List<SyntheticParagraph> beginning(LanguageText host) {
        List<SyntheticParagraph> story = story(host);
        int length = MIN_HOST_LINES + random.nextInt(MAX_HOST_LINES - MIN_HOST_LINES);
        return new ArrayList<>(story.subList(0, Math.min(story.size(), length)));
    }

    private static List<SyntheticParagraph> story(LanguageText text) {
        return SyntheticParagraph.of(text.rows()).stream()
                .filter(part -> part.sure() && !part.spam())
                .toList();
    }

    private static List<SyntheticParagraph> footer(LanguageText text) {
        List<SyntheticParagraph> parts = SyntheticParagraph.of(text.rows());
        int start = parts.size();
        while (start > 0 && parts.get(start - 1).spam()) {
            start--;
        }
        return parts.subList(start, parts.size());
    }

    private <T> T pick(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }
}
