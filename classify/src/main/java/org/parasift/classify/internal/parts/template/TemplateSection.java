package org.parasift.classify.internal.parts.template;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.parasift.classify.Template;
import org.parasift.classify.internal.format.ModelReader;
import org.parasift.classify.internal.format.ModelWriter;

/** Reads and writes the section {@code TMPL}. */
public final class TemplateSection {
    /** The size of a template with an empty site and line. */
    private static final int MIN_BYTES = 34;

    private TemplateSection() {}

    @SuppressWarnings("EnumOrdinal") // the order of the constants is part of the format
    public static void write(List<Template> templates, ModelWriter to) throws IOException {
        to.writeAll(templates, template -> {
            to.writeText(template.site());
            to.writeText(template.line());
            to.writeByte(template.match().ordinal());
            to.writeByte(template.action().ordinal());
            to.writeInt(template.articles());
            to.writeInt(template.siteArticles());
            to.writeDouble(template.probability());
            to.writeDouble(template.minScore());
        });
    }

    public static List<Template> read(ModelReader from) {
        int count = from.readCount(MIN_BYTES, "templates");
        List<Template> templates = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            templates.add(new Template(
                    from.readText("site"),
                    from.readText("line"),
                    Template.Match.values()[from.readChoice(Template.Match.values().length, "match")],
                    Template.Action.values()[from.readChoice(Template.Action.values().length, "action")],
                    from.readInt("articles"),
                    from.readInt("articles of the site"),
                    from.readDouble("probability"),
                    from.readDouble("minimum score")));
        }
        return templates;
    }
}
