package org.parasift.io.internal.word;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import org.parasift.io.internal.binary.OfficePart;
import org.parasift.io.internal.word.RunFormat.Position;

/** The properties that a run, a style or the defaults of a Word file set and that affect the text (ECMA-376, 17.3.2). */
record RunProperties(Map<Property, String> values) {
    static final RunProperties NONE = new RunProperties(Map.of());

    private static final String ON = "1";
    private static final String OFF = "0";
    private static final List<Property> TOGGLES = List.of(Property.HIDDEN, Property.STRUCK);

    /** A distance in half-points, or with a unit as in Strict OOXML. */
    private static final Pattern DISTANCE = Pattern.compile("([-+]?\\d{1,9}(?:\\.\\d{1,9})?)(pt|pc|pi|in|cm|mm)?");

    private static final Map<String, Double> HALF_POINTS =
            Map.of("pt", 2.0, "pc", 24.0, "pi", 24.0, "in", 144.0, "cm", 144 / 2.54, "mm", 144 / 25.4);

    enum Property {
        STYLE,
        HIDDEN,
        STRUCK,
        DOUBLY_STRUCK,
        SCRIPT,
        OFFSET,
        ASCII_FONT,
        OTHER_FONT,
        /** Only a paragraph mark is deleted by a property. */
        DELETED
    }

    /** Reads the current {@code rPr} element. */
    static RunProperties read(OfficePart part) throws XMLStreamException {
        Map<Property, String> values = new EnumMap<>(Property.class);
        for (String name = part.next("rPr"); !name.isEmpty(); name = part.next("rPr")) {
            switch (name) {
                case "rStyle" -> values.put(Property.STYLE, part.attribute("val"));
                case "vanish" -> values.put(Property.HIDDEN, onOrOff(part));
                case "strike" -> values.put(Property.STRUCK, onOrOff(part));
                case "dstrike" -> values.put(Property.DOUBLY_STRUCK, onOrOff(part));
                case "vertAlign" -> values.put(Property.SCRIPT, part.attribute("val"));
                case "position" -> values.put(Property.OFFSET, part.attribute("val"));
                case "del", "moveFrom" -> values.put(Property.DELETED, ON);
                case "rFonts" -> {
                    readFont(part, "ascii", Property.ASCII_FONT, values);
                    readFont(part, "hAnsi", Property.OTHER_FONT, values);
                }
                default -> {}
            }
            part.skipElement();
        }
        return new RunProperties(values);
    }

    private static String onOrOff(OfficePart part) {
        return List.of(OFF, "false", "off").contains(part.attribute("val")) ? OFF : ON;
    }

    /** A theme's font takes precedence, and is never a symbol font. */
    private static void readFont(OfficePart part, String attribute, Property font, Map<Property, String> values) {
        if (!part.attribute(attribute + "Theme").isEmpty()) {
            values.put(font, "");
        } else if (!part.attribute(attribute).isEmpty()) {
            values.put(font, part.attribute(attribute));
        }
    }

    /** Returns these properties, and those of {@code base} that they do not set. */
    RunProperties over(RunProperties base) {
        if (base.values.isEmpty() || values.isEmpty()) {
            return values.isEmpty() ? base : this;
        }
        Map<Property, String> merged = new EnumMap<>(base.values);
        merged.putAll(values);
        return new RunProperties(merged);
    }

    /** Combines the styles of a run. A toggle that both styles turn on is off, unless it is the default (17.7.3). */
    static RunProperties ofStyles(RunProperties defaults, RunProperties paragraph, RunProperties character) {
        Map<Property, String> values = new EnumMap<>(Property.class);
        values.putAll(character.over(paragraph).over(defaults).values);
        for (Property toggle : TOGGLES) {
            values.put(toggle, defaults.isOn(toggle) || paragraph.isOn(toggle) != character.isOn(toggle) ? ON : OFF);
        }
        return new RunProperties(values);
    }

    String get(Property property) {
        return values.getOrDefault(property, "");
    }

    boolean isOn(Property property) {
        return get(property).equals(ON);
    }

    /** Returns the format of the run. A drop cap is moved down only to fit its frame. */
    RunFormat format(boolean dropCap) {
        Position position = switch (get(Property.SCRIPT)) {
            case "superscript" -> Position.SUPERSCRIPT;
            case "subscript" -> Position.SUBSCRIPT;
            default -> dropCap ? Position.BASELINE : Position.ofOffset(offset());
        };
        return new RunFormat(position, isOn(Property.STRUCK) || isOn(Property.DOUBLY_STRUCK));
    }

    /** Returns the symbol font of the run's ASCII characters, or of its other characters. */
    Optional<SymbolFont> symbolFont(boolean ascii) {
        boolean useAscii = ascii || get(Property.OTHER_FONT).isEmpty();
        return SymbolFont.named(get(useAscii ? Property.ASCII_FONT : Property.OTHER_FONT));
    }

    private double offset() {
        Matcher distance = DISTANCE.matcher(get(Property.OFFSET));
        if (!distance.matches()) {
            return 0;
        }
        double unit = distance.group(2) == null ? 1 : HALF_POINTS.getOrDefault(distance.group(2), 1.0);
        return Double.parseDouble(distance.group(1)) * unit;
    }
}
