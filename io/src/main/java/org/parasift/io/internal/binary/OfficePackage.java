package org.parasift.io.internal.binary;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.parasift.io.internal.problem.Problem;
import org.parasift.io.internal.problem.ProblemException;

/** The ZIP container of an Excel or Word file (ECMA-376, part 2). Parts are named in lower case. */
public final class OfficePackage implements Closeable {
    private final ZipFile zip;
    private final String kind;
    private final RowSource.Limits limits;
    private final Map<String, ZipArchiveEntry> entries = new HashMap<>();
    private final Map<String, Map<String, String>> relations = new HashMap<>();

    /** Opens a file and takes over the channel. Messages call it a {@code kind}, such as "workbook". */
    public OfficePackage(FileChannel file, String kind, RowSource.Limits limits) throws IOException {
        this.kind = kind;
        this.limits = limits;
        try {
            this.zip = ZipFile.builder().setSeekableByteChannel(file).get();
        } catch (IOException e) {
            file.close();
            throw new ProblemException(Problem.of("a truncated or damaged " + kind, "a ZIP directory at its end"), e);
        }
        try {
            listParts();
        } catch (IOException | RuntimeException e) {
            close();
            throw RowSource.damaged(kind, "", e);
        }
    }

    /** Checks the declared sizes, which {@link OfficePart} enforces, so that a bomb is refused before it is expanded. */
    private void listParts() throws IOException {
        long total = 0;
        for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
            entries.put(entry.getName().toLowerCase(Locale.ROOT), entry);
            total = Math.addExact(total, Math.max(0, entry.getSize()));
            limits.check(0, total);
        }
    }

    /** Returns whether a part exists and has not been opened. */
    public boolean has(String name) {
        return entries.containsKey(name);
    }

    /** Returns the name of the main part, or {@code fallback} if the package declares none. */
    public String mainPart(String fallback) throws IOException, XMLStreamException {
        return related("", "officeDocument", fallback);
    }

    /** Returns the name of the part of this type that a part refers to, or {@code fallback} if there is none. */
    public String related(String source, String type, String fallback) throws IOException, XMLStreamException {
        if (has(relationsOf(source))) {
            relations.put(source, relations(source));
        }
        return relations.getOrDefault(source, Map.of()).getOrDefault(type, fallback);
    }

    /** Returns the parts that a part refers to, both by the last word of their type and by {@code #id}. */
    Map<String, String> relations(String source) throws IOException, XMLStreamException {
        String folder = source.substring(0, source.lastIndexOf('/') + 1);
        Map<String, String> parts = new HashMap<>();
        try (OfficePart part = open(relationsOf(source))) {
            while (part.find("Relationship", "")) {
                String target = part.attribute("Target").toLowerCase(Locale.ROOT);
                String name = target.startsWith("/") ? target.substring(1) : folder + target;
                name = name.replaceFirst("(?<![^/])([^/]++/\\.)?\\./", "");
                String type = part.attribute("Type");
                parts.put(type.substring(type.lastIndexOf('/') + 1), name);
                parts.put("#" + part.attribute("Id"), name);
            }
        }
        return parts;
    }

    private static String relationsOf(String source) {
        int name = source.lastIndexOf('/') + 1;
        return source.substring(0, name) + "_rels/" + source.substring(name) + ".rels";
    }

    /** Opens each part at most once, so that the declared sizes bound the work. */
    public OfficePart open(String name) throws IOException, XMLStreamException {
        ZipArchiveEntry entry = entries.remove(name);
        if (entry == null) {
            throw new ProblemException(Problem.of("a damaged " + kind).because("no part " + name));
        }
        return new OfficePart(zip, entry, kind, limits);
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
