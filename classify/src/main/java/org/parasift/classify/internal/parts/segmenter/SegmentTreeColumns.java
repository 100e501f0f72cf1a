package org.parasift.classify.internal.parts.segmenter;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Names the columns of {@link Segmenter#segmentTrees}. Every segment section has them, but only old tree models compute them. */
public final class SegmentTreeColumns {
    /** The numbers of neighbours on each side that are summarized. */
    public static final List<Integer> WINDOWS = List.of(3, 10, 40);

    /** The names, in order. They are part of the model format. */
    public static final List<String> NAMES = names();

    private SegmentTreeColumns() {}

    private static List<String> names() {
        List<String> names = new ArrayList<>(List.of("""
                score:own score:previous score:next score:second-previous score:second-next \
                before:break before:opens before:closes inside:break inside:opens inside:closes \
                after:break after:opens after:closes before:spaces after:spaces \
                piece:length piece:terminated piece:ellipsis piece:starts-lower-case \
                piece:capitals piece:capitalized-words piece:digits piece:quotes piece:commas piece:symbols \
                piece:copies piece:copies-before piece:shared-words \
                previous:length previous:terminated next:length next:terminated next:starts-lower-case \
                paragraph:merged paragraph:length paragraph:chars-before paragraph:chars-after paragraph:story \
                paragraph:story-elsewhere article:other-language article:story article:prose \
                article:story-before article:story-after article:position \
                range:length range:chars-before range:chars-after""".split(" ", -1)));
        for (int window : WINDOWS) {
            for (String side : List.of("previous-", "next-")) {
                Stream.of("story", "prose", "length", "shared-words")
                        .forEach(name -> names.add(side + window + ":" + name));
            }
        }
        return List.copyOf(names);
    }
}
