package org.parasift.io.internal.binary;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.codehaus.stax2.XMLStreamReader2;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;

/**
 * Streams the elements of one XML part of an Office file. Namespaces are ignored, so that Transitional and Strict OOXML are
 * read alike. The parser never loads a DTD or an external entity.
 */
public final class OfficePart extends CheckedInputStream {
    private static final int MAX_DEPTH = 10_000;
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

    private final ZipArchiveEntry entry;
    private final String kind;
    private final RowSource.Limits limits;
    private final XMLStreamReader2 xml;
    private long count;
    private long released;

    OfficePart(ZipFile zip, ZipArchiveEntry entry, String kind, RowSource.Limits limits)
            throws IOException, XMLStreamException {
        super(zip.getInputStream(entry), new CRC32());
        this.entry = entry;
        this.kind = kind;
        this.limits = limits;
        XMLInputFactory factory = new InputFactoryImpl();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        this.xml = (XMLStreamReader2) factory.createXMLStreamReader((InputStream) this);
    }

    /** Advances to the next start tag and returns its name, or an empty string at the end tag of {@code parent}. */
    public String next(String parent) throws XMLStreamException {
        while (xml.hasNext()) {
            int event = nextEvent();
            if (event == XMLStreamConstants.START_ELEMENT) {
                return xml.getLocalName();
            }
            if (event == XMLStreamConstants.END_ELEMENT && xml.getLocalName().equals(parent)) {
                break;
            }
        }
        return "";
    }

    /** Advances to the next start or end tag and returns its name, or an empty string at the end of the part. */
    public String nextTag() throws XMLStreamException {
        while (xml.hasNext()) {
            int event = nextEvent();
            if (event == XMLStreamConstants.START_ELEMENT || event == XMLStreamConstants.END_ELEMENT) {
                return xml.getLocalName();
            }
        }
        return "";
    }

    public boolean isAtStartTag() {
        return xml.isStartElement();
    }

    /** The parser keeps every open element in memory. */
    private int nextEvent() throws XMLStreamException {
        int event = xml.next();
        if (xml.getDepth() > MAX_DEPTH) {
            throw new XMLStreamException("elements nested more than " + MAX_DEPTH + " deep");
        }
        return event;
    }

    /** Advances to the next element with this name inside {@code parent}, which is empty for the whole part. */
    public boolean find(String name, String parent) throws XMLStreamException {
        String found;
        do {
            found = next(parent);
        } while (!found.isEmpty() && !found.equals(name));
        return !found.isEmpty();
    }

    /** Advances to the end tag of the current element. */
    public void skipElement() throws XMLStreamException {
        for (int depth = 1; depth > 0; ) {
            int event = nextEvent();
            if (event == XMLStreamConstants.START_ELEMENT) {
                depth++;
            } else if (event == XMLStreamConstants.END_ELEMENT) {
                depth--;
            }
        }
    }

    /** Returns an attribute of the current element, or an empty string. */
    public String attribute(String name) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
    }

    /** Reads the text of the current element as it is written. */
    public String literalText() throws XMLStreamException {
        return xml.getElementText();
    }

    /** Reads the text of the current element. Excel writes control characters as in {@code _x000D_}. */
    String text() throws XMLStreamException {
        String text = literalText();
        return text.contains("_x")
                ? ESCAPE.matcher(text)
                        .replaceAll(code ->
                                Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))))
                : text;
    }

    /** Joins the formatted runs of the current string element, without their phonetic readings. */
    String richText() throws XMLStreamException {
        String element = xml.getLocalName();
        StringBuilder text = new StringBuilder();
        for (String child = next(element); !child.isEmpty(); child = next(element)) {
            if (child.equals("t")) {
                text.append(text());
            } else if (child.equals("rPh")) {
                skipElement();
            }
        }
        return text.toString();
    }

    /** Declares that nothing read so far is held in memory, so that it no longer counts toward the row limit. */
    public void release() {
        released = count;
    }

    /** Skips the rest of the part, verifies its checksum and closes it. */
    public void finish() throws IOException {
        released = Long.MAX_VALUE;
        transferTo(OutputStream.nullOutputStream());
        close();
        if (getChecksum().getValue() != entry.getCrc()) {
            throw new ProblemException(Problem.of("a damaged " + kind).because("wrong checksum of " + entry.getName()));
        }
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        int read = super.read(into, from, length);
        count += Math.max(0, read);
        if (count > entry.getSize()) {
            throw new ProblemException(
                    Problem.of("a damaged " + kind).because(entry.getName() + " is larger than declared"));
        }
        limits.checkRow(count - released);
        return read;
    }
}
