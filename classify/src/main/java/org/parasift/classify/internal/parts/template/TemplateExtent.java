package org.parasift.classify.internal.parts.template;

import java.util.List;
import java.util.stream.IntStream;
import org.parasift.classify.Template;
import org.parasift.classify.Template.Match;
import org.parasift.classify.internal.parts.segmenter.SentenceBoundaries;
import org.parasift.classify.internal.parts.segmenter.Words;
import org.parasift.features.internal.text.Chars;
import org.parasift.token.Tokens;

/**
 * Tests whether a template accounts for all of a text that it matches. A prefix shows where boilerplate starts, but not where
 * it ends: {@code Also read: Ten beaches in Portugal Soldiers closed the crossing.} Owned by one thread.
 */
@SuppressWarnings("missing-explicit-ctor") // exported only for Parasift's other jars
public final class TemplateExtent {
    /** The evidence that a paragraph ends with a text. */
    public enum End {
        /** A line break in an article of several lines. */
        LINE,
        /** The end of a segment, or of an article without line breaks. */
        SEGMENT,
        /** A gap that may lie inside a sentence. */
        DOUBTFUL
    }

    /** A text resembles the template's example up to this multiple of its length. */
    private static final double SIMILAR_LENGTH = 1.5;

    /** A longer segment may hold a sentence even without punctuation, as in Thai or in a truncated article. */
    private static final int LONGEST_TEASER = 120;

    /** A longer line has room for a teaser and a sentence, however long the example is. */
    private static final int SHORT_LINE = 60;

    private final TemplateKeys example = new TemplateKeys();

    /** Returns false if story text may follow the boilerplate in the open text. */
    public boolean covers(Template template, TemplateKeys text, End end) {
        if (template.match() == Match.WORDS) {
            return true;
        }
        example.open(template.line());
        if (example.key(Match.WORDS) == text.key(Match.WORDS)) {
            return true;
        }
        if (template.match() == Match.NAMES) {
            // The last name may run into the sentence: By Ann Lee President | Arce said
            return end != End.DOUBTFUL
                    || text.tokens().size() <= example.tokens().size();
        }
        boolean isLonger =
                text.end() - text.start() > SIMILAR_LENGTH * template.line().length();
        boolean isTooLong = isLonger && text.end() - text.start() > LONGEST_TEASER;
        boolean hasRoom = isLonger || text.end() - text.start() > SHORT_LINE;
        return switch (end) {
            case LINE ->
                (!isLonger && isVariantOfExample(text))
                        || !(hasRoom ? mayEndWithSentence(text) : hasStatement(text, secondSentence(text) + 1));
            case SEGMENT -> !isTooLong && !mayEndWithSentence(text);
            case DOUBTFUL -> false;
        };
    }

    /** A notice such as "Disclaimer: …" has sentences of its own. Its variants share most words, including the last. */
    private boolean isVariantOfExample(TemplateKeys text) {
        List<Long> known = wordsAfterPrefix(example);
        List<Long> words = wordsAfterPrefix(text);
        return 2 * words.stream().filter(known::contains).count() > words.size()
                && words.getLast().equals(known.getLast());
    }

    private static List<Long> wordsAfterPrefix(TemplateKeys text) {
        return IntStream.range(text.prefixEnd(), text.tokens().size())
                .mapToObj(text.tokens()::hash)
                .toList();
    }

    private static boolean mayEndWithSentence(TemplateKeys text) {
        int secondWord = secondSentence(text) + 1;
        return secondWord < text.tokens().size()
                && (hasStatement(text, secondWord)
                        || SentenceBoundaries.isTerminated(text.text(), text.end())
                        || ":：;,".indexOf(text.text().charAt(text.end() - 1)) >= 0);
    }

    /** Returns the first token after the start of the teaser that could begin a sentence, or the number of tokens. */
    private static int secondSentence(TemplateKeys text) {
        Tokens tokens = text.tokens();
        int first = text.prefixEnd();
        boolean usesCapitals = hasCapital(text, text.start(), text.end());
        for (int token = first; token < tokens.size(); token++) {
            int start = tokens.start(token);
            boolean isSmall = usesCapitals && Chars.isLower(text.text().charAt(start));
            // A capital inside a word may show a lost line break: beachesSoldiers
            if ((token > first && !isSmall) || hasCapital(text, start + 1, tokens.end(token))) {
                return token;
            }
        }
        return tokens.size();
    }

    private static boolean hasCapital(TemplateKeys text, int from, int to) {
        return text.text().substring(from, to).chars().anyMatch(Character::isUpperCase);
    }

    /** Tests for a full stop, in any script, after a token or a later one. Headlines have the other marks too. */
    private static boolean hasStatement(TemplateKeys text, int firstToken) {
        Tokens tokens = text.tokens();
        for (int token = firstToken; token < tokens.size(); token++) {
            boolean isLast = token == tokens.size() - 1;
            int from = tokens.end(token);
            String marks = text.text().substring(from, isLast ? text.end() : tokens.start(token + 1));
            for (int i = 0; i < marks.length() && !marks.contains(".."); i++) {
                char mark = marks.charAt(i);
                boolean isFullStop = Words.isTerminator(mark) && "?!…？！؟".indexOf(mark) < 0;
                if (isFullStop && (isLast || SentenceBoundaries.endsSentence(text.text(), from + i + 1))) {
                    return true;
                }
            }
        }
        return false;
    }
}
