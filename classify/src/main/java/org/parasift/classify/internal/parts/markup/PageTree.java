package org.parasift.classify.internal.parts.markup;

import java.util.List;

/**
 * The elements of a page that contain text, and the block of each paragraph.
 *
 * @param elements in document order; the first is the root
 * @param blocks in document order
 * @param titles the titles that the page declares
 * @param description the summary that the page declares, or empty
 * @param body the article text that the page declares, or empty
 */
public record PageTree(
        List<Element> elements, List<Block> blocks, List<String> titles, String description, String body) {
    public PageTree {
        elements = List.copyOf(elements);
        blocks = List.copyOf(blocks);
        titles = List.copyOf(titles);
    }

    /**
     * An element.
     *
     * @param parent the index of its parent; 0 for the root itself
     * @param names its classes, then its id and roles, each after a tab
     * @param block whether it starts a new line
     */
    public record Element(int parent, String tag, String names, boolean block) {}

    /**
     * A line of text.
     *
     * @param element the innermost element around its longest run of text
     * @param link the fraction of the text in links; likewise {@code bold}, {@code italic} and {@code control}
     * @param links the number of links
     * @param edges 1 if it starts with a link, plus 2 if it ends with one
     * @param images the number of images and players since the previous block
     * @param inputs the number of form controls since the previous block
     * @param cited if it is a note, the distance back to the block whose note mark links to it; otherwise 0
     * @param post whether it links to a post on a social network
     */
    public record Block(
            String text,
            int element,
            float link,
            float bold,
            float italic,
            float control,
            int links,
            int edges,
            int images,
            int inputs,
            int cited,
            boolean post) {
        /** Creates a block that is neither a note nor a post. */
        public Block(
                String text,
                int element,
                float link,
                float bold,
                float italic,
                float control,
                int links,
                int edges,
                int images,
                int inputs) {
            this(text, element, link, bold, italic, control, links, edges, images, inputs, 0, false);
        }

        /** Returns a copy with another text. */
        public Block with(String other) {
            return new Block(other, element, link, bold, italic, control, links, edges, images, inputs, cited, post);
        }
    }
}
