package org.parasift.classify.internal.parts.layout;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.parasift.classify.internal.text.units.SourceRange.Role;

/** Finds the lorem ipsum of paywalls and unfinished templates, which would pass for a story in an unknown language. */
final class FillerText {
    /** The words of the traditional text and of its common generators. Those of one or two letters say nothing. */
    private static final Set<String> WORDS = Set.of("""
            accumsan adipiscing adipisicing aenean aliqua aliquam aliquet aliquip amet anim ante arcu auctor augue \
            aute bibendum blandit cillum commodo condimentum congue consectetur consequat convallis cras culpa \
            cupidatat curabitur cursus dapibus deserunt diam dictum dignissim dolor dolore donec dui duis efficitur \
            egestas eget eiusmod eleifend elementum elit enim erat eros esse est etiam euismod excepteur \
            exercitation facilisis faucibus felis fermentum feugiat finibus fringilla fugiat fusce gravida hendrerit \
            iaculis imperdiet incididunt interdum ipsum irure justo labore laboris laborum lacinia lacus laoreet \
            lectus leo libero ligula lobortis lorem luctus maecenas magna malesuada massa mattis mauris maximus \
            metus minim molestie mollis mollit morbi nam nec neque nibh nisi nisl non nostrud nulla nullam nunc \
            occaecat odio officia orci ornare pariatur pellentesque pharetra phasellus placerat porta porttitor \
            posuere praesent pretium proident proin pulvinar purus quam qui quis quisque reprehenderit rhoncus risus \
            rutrum sagittis sapien scelerisque sed sem semper sint sit sodales sollicitudin sunt suscipit \
            suspendisse tellus tempor tempus tincidunt tortor tristique turpis ullamco ullamcorper ultrices \
            ultricies urna varius vehicula vel velit venenatis veniam vestibulum vitae vivamus viverra voluptate \
            volutpat vulputate""".split(" ", -1));

    private static final Pattern WORD = Pattern.compile("\\p{L}{3,}+");
    private static final int FEWEST_WORDS = 5;

    private FillerText() {}

    /** Marks the paragraphs of filler as unscored, and returns the others. A text of nothing else stays as it is. */
    static List<VisibleParagraph> without(List<VisibleParagraph> paragraphs, String source, UnscoredLines unscored) {
        if (!source.contains("ipsum")) {
            return paragraphs;
        }
        Map<Boolean, List<VisibleParagraph>> byFiller =
                paragraphs.stream().collect(Collectors.partitioningBy(FillerText::isFiller));
        List<VisibleParagraph> others = byFiller.getOrDefault(false, List.of());
        if (others.isEmpty()) {
            return paragraphs;
        }
        for (VisibleParagraph filler : byFiller.getOrDefault(true, List.of())) {
            filler.lines().forEach(line -> unscored.addFixed(line, Role.FILLER));
        }
        return others;
    }

    /** Tests whether nearly all words are filler. A sentence that quotes it has too many others. */
    private static boolean isFiller(VisibleParagraph paragraph) {
        int words = 0;
        int others = 0;
        for (Matcher word = WORD.matcher(paragraph.text()); word.find(); words++) {
            others += WORDS.contains(word.group().toLowerCase(Locale.ROOT)) ? 0 : 1;
        }
        return words >= FEWEST_WORDS && 5 * others <= words;
    }
}
