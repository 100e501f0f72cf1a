package org.parasift.io.internal.word;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLStreamException;
import org.parasift.io.internal.binary.OfficePackage;
import org.parasift.io.internal.binary.OfficePart;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;

/** The styles of a Word file (ECMA-376, 17.7), which can hide, raise or strike out a run, or set a symbol font. */
final class WordStyles {
    /** Ends the search in a file whose styles are based on each other. */
    private static final int MAX_INHERITANCE = 32;

    /** Word itself allows about 4,000. */
    private static final int MAX_STYLES = 50_000;

    private record Style(String basedOn, RunProperties properties, String dropCap) {}

    private final Map<String, Style> styles = new HashMap<>();
    private RunProperties defaults = RunProperties.NONE;
    private String defaultParagraphStyle = "";

    /** Reads the styles of the document in the part {@code main}. A file need not have any. */
    static WordStyles read(OfficePackage zip, String main) throws IOException, XMLStreamException {
        WordStyles styles = new WordStyles();
        String name = zip.related(main, "styles", "word/styles.xml");
        if (zip.has(name)) {
            try (OfficePart part = zip.open(name)) {
                styles.readAll(part);
                part.finish();
            }
        }
        styles.inherit();
        return styles;
    }

    /** Returns the properties of a run with all that it inherits. An empty name means the default paragraph style. */
    RunProperties resolve(RunProperties direct, String paragraphStyle) {
        RunProperties character = style(direct.get(RunProperties.Property.STYLE)).properties;
        return direct.over(RunProperties.ofStyles(defaults, paragraphStyle(paragraphStyle).properties, character));
    }

    /** Returns the kind of drop cap that a paragraph style sets, or an empty string. */
    String dropCap(String paragraphStyle) {
        return paragraphStyle(paragraphStyle).dropCap;
    }

    private Style paragraphStyle(String id) {
        return style(styles.containsKey(id) ? id : defaultParagraphStyle);
    }

    private Style style(String id) {
        return styles.getOrDefault(id, new Style("", RunProperties.NONE, ""));
    }

    private void readAll(OfficePart part) throws IOException, XMLStreamException {
        for (String name = part.next(""); !name.isEmpty(); name = part.next("")) {
            if (name.equals("rPrDefault") && part.find("rPr", "rPrDefault")) {
                defaults = RunProperties.read(part);
            } else if (name.equals("style")) {
                readStyle(part);
            }
            if (styles.size() > MAX_STYLES) {
                throw new ProblemException(
                        Problem.of("a damaged Word file").because("more than " + MAX_STYLES + " styles"));
            }
        }
    }

    private void readStyle(OfficePart part) throws XMLStreamException {
        String id = part.attribute("styleId");
        if (part.attribute("type").equals("paragraph")
                && List.of("1", "true", "on").contains(part.attribute("default"))) {
            defaultParagraphStyle = id;
        }
        String basedOn = "";
        String dropCap = "";
        RunProperties properties = RunProperties.NONE;
        for (String name = part.next("style"); !name.isEmpty(); name = part.next("style")) {
            switch (name) {
                case "basedOn" -> basedOn = part.attribute("val");
                case "framePr" -> dropCap = part.attribute("dropCap");
                case "rPr" -> properties = RunProperties.read(part);
                case "tblStylePr", "pPrChange" -> part.skipElement();
                default -> {}
            }
        }
        if (!id.isEmpty()) {
            styles.put(id, new Style(basedOn, properties, dropCap));
        }
    }

    /** Adds to each style what it inherits from those that it is based on. */
    private void inherit() {
        Map<String, Style> declared = new HashMap<>(styles);
        styles.replaceAll((id, own) -> {
            Style merged = own;
            Style base = declared.get(own.basedOn);
            for (int depth = 0; base != null && depth < MAX_INHERITANCE; depth++) {
                String dropCap = merged.dropCap.isEmpty() ? base.dropCap : merged.dropCap;
                merged = new Style("", merged.properties.over(base.properties), dropCap);
                base = declared.get(base.basedOn);
            }
            return merged;
        });
    }
}
