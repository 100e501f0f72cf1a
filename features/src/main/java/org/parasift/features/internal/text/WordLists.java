package org.parasift.features.internal.text;

import java.util.List;
import org.parasift.features.internal.hash.DistinctKeys;
import org.parasift.token.Tokenizer;

/** Fixed lists of English words. One lookup returns a bit for each list that contains a word. */
public final class WordLists {
    /** The bit of stop words, which carry no information about the topic. */
    public static final int STOP = 1;

    /** The bit of words that address the reader. */
    public static final int YOU = 2;

    /** The bit of words in picture credits. */
    public static final int CREDIT = 4;

    /** The bit of verbs of speech. */
    public static final int SPEECH = 8;

    /** The bit position of the first of the {@link #CUE_GROUPS}. */
    public static final int CUES = 4;

    /** The groups of cue words, which are typical of boilerplate. */
    public static final List<String> CUE_GROUPS = List.of("promo", "watch", "more", "credit", "author", "notice");

    private static final String[] LISTS = {
        // stop words
        """
        a about above after again against all also am an and any are as at be because been before being below
        between both but by can could did do does doing down during each even few for from further had has have
        having he her here hers him his how i if in into is it its it's just like may me might more most much must
        my no nor not now of off on once one only or other our out over own said same say says she should so some
        still such than that the their them then there these they this those through to too told two under until up
        us very was we were what when where which while who whom why will with would you your new first last year
        years""",
        // words that address the reader
        "you your yours yourself",
        // words in picture credits
        "photo photos credit credits image images getty reuters afp ap",
        // verbs of speech
        """
        said says told tells added adds wrote writes argued argues noted notes explained explains warned warns recalled
        recalls testified tweeted insisted continued claimed claims suggested replied asked""",
        // promo
        """
        subscribe subscriber subscribers subscription newsletter newsletters inbox email emails signup sign donate
        donation support follow facebook twitter instagram join download app free join member membership share comment
        comments click register login account offer trial delivered daily alerts""",
        // watch
        """
        watch watched video videos replay play playback media player listen podcast audio gallery slideshow photos live
        stream clip loading embed transcript expand close""",
        // more
        """
        read more related also see here story stories article articles continue continued below next previous
        recommended trending popular latest top click link links full""",
        // credit
        """
        photo photos photograph photographs photographer image images picture credit courtesy getty reuters afp ap file
        via illustration graphic caption source shutterstock epa upi""",
        // author
        """
        author writer editor reporter correspondent columnist contributor contributed contributing fellow professor
        writes written reporting edited editing book host staff follow teaches director by""",
        // notice
        """
        advertisement ad ads sponsored copyright rights reserved updated update published posted corrected correction
        corrections editor's note version earlier terms privacy policy cookies reprinted permission republished
        originally appeared opinions expressed views disclosure pm am est et gmt""",
    };

    private static final DistinctKeys WORDS = new DistinctKeys();
    /** The bits of each of the {@link #WORDS}. */
    private static final short[] BITS = new short[1024];

    static {
        for (int list = 0; list < LISTS.length; list++) {
            for (String word : LISTS[list].split("\\s+", -1)) {
                BITS[WORDS.number(Tokenizer.hash(word))] |= (short) (1 << list);
            }
        }
    }

    private WordLists() {}

    /** Returns the English stop words. */
    public static List<String> stopWords() {
        return List.of(LISTS[0].split("\\s+", -1));
    }

    /** Returns the bits of the lists that contain the word with this hash. */
    public static int of(long hash) {
        int number = WORDS.find(hash);
        return number < 0 ? 0 : BITS[number];
    }
}
