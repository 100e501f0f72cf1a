package org.parasift.classify.internal.parts.markup;

import java.util.Arrays;
import java.util.List;

/** Describes the characters and words of each block, without a dictionary of its language. */
final class BlockText {
    /** Phrases of boilerplate in widely used languages. An indented line continues its group. */
    static final Keywords CUES = new Keywords("""
            more: _read_more _read_also _also_read _read_next _see_also _related _more_from _more_on_ _recommended
              _you_may_also _you_might _don_t_miss _must_read _most_read _most_popular _trending _continue_reading
              _further_reading _up_next _lesen_sie _auch_interessant _mehr_zum _lire_aussi _lee_también _lea_también
              _leia_também _leia_mais _leggi_anche _lees_ook _les_også _läs_ _czytaj _baca_juga _читайте 関連 相关 관련
            subscribe: _subscri _sign_up _signup _newsletter _inbox _log_in _sign_in _register _donat _membership
              _abonn _suscr _assine _подпис 구독
            social: _follow_us _follow_him _follow_her _follow_me _share_ _facebook _twitter _instagram _whatsapp
              _linkedin _telegram _pinterest _tiktok _youtube _teilen _folgen_sie _partager _compart
            advert: _advertis _sponsor _affiliate _commission_ _continues_below _anzeige _werbung _publicid _publicit
              _pubblicit _annons _reklam _реклама 広告 广告 광고
            credit: _photo_ _photograph_ _image_ _credit_ _getty _courtesy _shutterstock _illustration_ _foto_ _bild_
              _source_ _quelle_ _фото 写真 사진
            legal: _copyright _rights_reserved _cookie _privacy _terms_of _disclaimer _disclosure _views_expressed
              _opinions_expressed _republish _originally_ _datenschutz _javascript _browser 무단
            author: _contributed_ _reporting_by _editing_by _written_by _is_a_senior _is_a_staff _is_a_freelance
              _reporter_ _editor_ _writer_ _journalist_ _correspondent_ _author_ _reached_at _redakt _autor 기자
            date: _updated_ _published_ _posted_ _min_read _minute_read _ago_ _aktualisiert _uhr_
            comment: _comment_ _comments_ _reply_ _replies_ _kommentar _commentaire _comentario _коммент 评论 댓글
            action: _click_ _tap_ _download _watch_ _listen_ _contact_ _email_ _learn_more _check_out _visit_ _here_
              _hier_
            address: _http _www_ _com_
            we: _we_ _our_ _us_ _wir_ _unser
            you: _you_ _your_
            said: _said_ _says_ _told_ _according_to _sagte_ _sagt_
            """);

    static final List<String> SIGNS =
            List.of("digits", "commas", "periods", "quotes", "symbols", "colons", "brackets", "marks", "capitals");

    private static final List<String> SIGN_CHARS =
            List.of("", ",、，،", ".。।۔", "\"“”„«»「", "|/©@•>→»#", ":：", "([（【", "!?！？؟");
    private static final int CAPITAL = SIGNS.size() - 1;
    private static final int LETTER = CAPITAL + 1;
    /** A character of a script that has no spaces between words. */
    private static final int SYLLABLE = LETTER + 1;

    private static final int OTHER = SYLLABLE + 1;
    private static final byte[] KINDS = kinds();

    /** Letters of a word that are compared, which ignores most inflection. */
    private static final int STEM = 6;

    private static final int CUE_CHARS = 300;

    /** The length of each block, weighted so that it is comparable between scripts. */
    final float[] size;

    final float[][] signs;
    final long[] cues;
    final boolean[] sentence;
    /** The first block with the same text. */
    final int[] original;

    private final int[] firstWord;
    private int[] words = new int[1024];
    private int wordCount;

    BlockText(List<PageTree.Block> blocks) {
        int n = blocks.size();
        size = new float[n];
        signs = new float[SIGNS.size()][n];
        cues = new long[n];
        sentence = new boolean[n];
        firstWord = new int[n + 1];
        int[] hashes = new int[n];
        int[] kinds = new int[OTHER + 1];
        for (int i = 0; i < n; i++) {
            String text = blocks.get(i).text();
            Arrays.fill(kinds, 0);
            scan(text, kinds);
            firstWord[i + 1] = wordCount;
            size[i] = Math.max(1, text.length() + 1.5f * kinds[SYLLABLE]);
            for (int sign = 0; sign < signs.length; sign++) {
                signs[sign][i] = kinds[sign] / size[i];
            }
            cues[i] = CUES.find(text, CUE_CHARS);
            sentence[i] = PlaceColumns.endsSentence(text);
            hashes[i] = text.hashCode();
        }
        original = Counts.groups(hashes);
    }

    private static byte[] kinds() {
        byte[] kinds = new byte[Character.MAX_VALUE + 1];
        // Ranges rather than Unicode properties, which differ between JDK versions.
        Arrays.fill(kinds, (byte) OTHER);
        for (char c = 0; c < 0x530; c++) {
            if (Character.isLetter(c)) {
                kinds[c] = (byte) (Character.isUpperCase(c) ? CAPITAL : LETTER);
            }
        }
        Arrays.fill(kinds, 0x530, 0x2000, (byte) LETTER);
        Arrays.fill(kinds, 0x3040, 0xD7B0, (byte) SYLLABLE);
        Arrays.fill(kinds, '0', '9' + 1, (byte) 0);
        for (int sign = 0; sign < SIGN_CHARS.size(); sign++) {
            for (char c : SIGN_CHARS.get(sign).toCharArray()) {
                kinds[c] = (byte) sign;
            }
        }
        return kinds;
    }

    /** Counts the kinds of characters and appends the hash of each word. */
    private void scan(String text, int[] kinds) {
        if (words.length < wordCount + text.length() + 1) {
            words = Arrays.copyOf(words, Math.max(2 * words.length, wordCount + text.length() + 1));
        }
        int hash = 0;
        int length = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int kind = KINDS[c];
            kinds[kind]++;
            if (kind == LETTER || kind == CAPITAL || kind == 0) {
                if (length++ < STEM) {
                    hash = 131 * hash + (kind == CAPITAL ? Character.toLowerCase(c) : c);
                }
                continue;
            }
            if (length > 0) {
                words[wordCount++] = hash << 1 | (length > 4 ? 1 : 0);
            }
            if (kind == SYLLABLE) {
                words[wordCount++] =
                        (131 * c + (i > 0 && KINDS[text.charAt(i - 1)] == kind ? text.charAt(i - 1) : 0)) << 1 | 1;
            }
            hash = 0;
            length = 0;
        }
        if (length > 0) {
            words[wordCount++] = hash << 1 | (length > 4 ? 1 : 0);
        }
    }

    /** Classifies a character as 0 for a digit, 1 for a capital, 2 for another letter, or 3. */
    static int kind(char c) {
        int kind = KINDS[c];
        return kind == 0 ? 0 : kind == CAPITAL ? 1 : kind == LETTER || kind == SYLLABLE ? 2 : 3;
    }

    int words(int block) {
        return firstWord[block + 1] - firstWord[block];
    }

    boolean has(int block, long cue) {
        return (cues[block] & cue) != 0;
    }

    static long cue(String name) {
        return 1L << CUES.names().indexOf(name);
    }

    /** Returns for each block the fraction of its word pairs that appear in a text, or -1 if that has none. */
    float[] matches(String text) {
        int from = wordCount;
        scan(text, new int[OTHER + 1]);
        int to = wordCount;
        wordCount = from;
        float[] matches = new float[size.length];
        if (to - from < 2) {
            Arrays.fill(matches, -1);
            return matches;
        }
        Counts pairs = new Counts(4 * (to - from));
        for (int w = from + 1; w < to; w++) {
            pairs.put(pair(w), 1);
        }
        for (int i = 0; i < matches.length; i++) {
            int found = 0;
            for (int w = firstWord[i] + 1; w < firstWord[i + 1]; w++) {
                found += pairs.get(pair(w));
            }
            matches[i] = found / (float) Math.max(1, words(i) - 1);
        }
        return matches;
    }

    /** Returns for each block the fraction of its word pairs that appear in earlier blocks. */
    float[] repeated() {
        Counts seen = new Counts(wordCount);
        float[] repeated = new float[size.length];
        for (int i = 0; i < repeated.length; i++) {
            int found = 0;
            for (int w = firstWord[i] + 1; w < firstWord[i + 1]; w++) {
                int block = seen.put(pair(w), i + 1);
                found += block != 0 && block != i + 1 ? 1 : 0;
            }
            repeated[i] = found / (float) Math.max(1, words(i) - 1);
        }
        return repeated;
    }

    /** Returns for each block the fraction of its long words that another core block has, relative to the core's mean. */
    float[] cohesion(boolean[] core) {
        Counts holders = new Counts(wordCount);
        for (int i = 0; i < core.length; i++) {
            for (int w = firstWord[i]; core[i] && w < firstWord[i + 1]; w++) {
                if ((words[w] & 1) != 0) {
                    int holder = holders.get(words[w]);
                    holders.put(words[w], holder == 0 || holder == i + 1 ? i + 1 : -1);
                }
            }
        }
        float[] cohesion = new float[core.length];
        float sum = 0;
        int count = 0;
        for (int i = 0; i < core.length; i++) {
            int all = 0;
            int shared = 0;
            for (int w = firstWord[i]; w < firstWord[i + 1]; w++) {
                if ((words[w] & 1) != 0) {
                    int holder = holders.get(words[w]);
                    all++;
                    shared += holder != 0 && holder != i + 1 ? 1 : 0;
                }
            }
            cohesion[i] = shared / (float) Math.max(1, all);
            sum += core[i] ? cohesion[i] : 0;
            count += core[i] ? 1 : 0;
        }
        for (int i = 0; i < core.length; i++) {
            cohesion[i] /= sum / Math.max(1, count) + 0.05f;
        }
        return cohesion;
    }

    private int pair(int word) {
        return words[word - 1] * 0x01000193 + words[word];
    }
}
