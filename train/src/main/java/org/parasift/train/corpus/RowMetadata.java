package org.parasift.train.corpus;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.parasift.classify.internal.text.site.ArticleSite;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.io.internal.field.Site;
import org.parasift.io.internal.field.Title;
import org.parasift.io.internal.json.NestedFields;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.record.SourceRecord;
import org.parasift.io.internal.record.TableRow;
import org.parasift.text.Article;
import org.parasift.text.ParagraphSplitter;

/**
 * Finds the title and site of a file's records with the code that cleaning uses. That takes longer than parsing a record, so it
 * runs only if a field can hold them. Not thread-safe.
 */
final class RowMetadata {
    private static final Article NO_TEXT = ParagraphSplitter.split("", "");

    private final String file;

    /** The field names of the last record, which the next one usually has too. */
    private List<String> names = List.of();

    private boolean mayHaveTitle;
    private boolean mayHaveSite;

    RowMetadata(String file) {
        this.file = file;
    }

    /** Returns the metadata of a record. Its id may be a URL. */
    Example.Metadata of(String id, Optional<SourceRecord> source) {
        Origin empty = new Origin(file, "", Format.CSV, false, "");
        Origin origin = source.map(empty::withRecord).orElse(empty);
        Optional<JsonNode> object = origin.json().map(JsonObject::metadata);
        examine(names(origin.row(), object));
        boolean isNested = object.isPresent() && !NestedFields.isFlat(object.get());
        boolean withTitle = isNested || mayHaveTitle;
        boolean withSite = isNested || mayHaveSite || (!id.isEmpty() && Site.isUrl(id));
        if (!withTitle && !withSite) {
            return Example.Metadata.NONE;
        }
        InputDocument.Text document = new InputDocument.Text(id, NO_TEXT, origin);
        return new Example.Metadata(
                withTitle ? document.title() : "",
                withSite ? ArticleSite.of(document.templateSiteSupplier()).format() : "");
    }

    private static List<String> names(Optional<TableRow> row, Optional<JsonNode> json) {
        List<String> members = new ArrayList<>();
        json.ifPresent(object -> object.fieldNames().forEachRemaining(members::add));
        return row.isPresent() ? row.get().header().names() : members;
    }

    private void examine(List<String> fields) {
        if (!fields.equals(names)) {
            names = fields;
            boolean mayNest = fields.stream().anyMatch(NestedFields::mayNest);
            mayHaveTitle = mayNest || fields.stream().anyMatch(Title::mayBeIn);
            mayHaveSite = mayNest || fields.stream().anyMatch(Site::mayBeIn);
        }
    }
}
