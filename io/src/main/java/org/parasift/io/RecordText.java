package org.parasift.io;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ArticleInput;
import org.parasift.classify.CleanedArticle;
import org.parasift.io.document.Document;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.ids.QualifiedId;
import org.parasift.io.internal.json.JsonSyntax;
import org.parasift.io.internal.record.ArticleNames;
import org.parasift.io.internal.record.JsonObject;
import org.parasift.io.internal.record.TableRow;
import org.parasift.text.Article;

/** The supported view of an article that a reader has returned. */
record RecordText(InputDocument.Text source) implements Document.Text {
    @Override
    public String id() {
        return source.id();
    }

    @Override
    public String uniqueId() {
        String position = source.origin().position();
        return position.isEmpty() ? id() : new QualifiedId(ArticleNames.original(id()), position, false).id();
    }

    @Override
    public Article article() {
        return source.article();
    }

    @Override
    public String title() {
        return source.title();
    }

    @Override
    public String url() {
        return source.url();
    }

    @Override
    public String site() {
        return source.site();
    }

    @Override
    public String templateSite() {
        return source.templateSite();
    }

    @Override
    public String file() {
        return source.origin().file();
    }

    @Override
    public Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>();
        Optional<TableRow> row = source.origin().row();
        Optional<JsonObject> json = source.origin().json();
        if (json.isPresent()) {
            for (Map.Entry<String, JsonNode> member :
                    JsonSyntax.exactTree(json.get().withKey(json.get().line())).properties()) {
                JsonNode value = member.getValue();
                if (!value.isNull()) {
                    fields.put(member.getKey(), value.isValueNode() ? value.asText() : value.toString());
                }
            }
        } else if (row.isPresent()) {
            List<String> names = row.get().header().keys();
            for (int i = 0; i < names.size(); i++) {
                fields.put(names.get(i), row.get().cell(i));
            }
        }
        return Collections.unmodifiableMap(fields);
    }

    @Override
    public ArticleInput input() {
        return source.input();
    }

    @Override
    public CleanedArticle clean(ArticleCleaner cleaner) {
        return source.clean(cleaner);
    }

    @Override
    public String cleanedText(CleanedArticle result) {
        return source.cleanedText(result);
    }

    @Override
    public String toString() {
        return "Text[id=" + id() + ", paragraphs=" + article().paragraphs().size() + "]";
    }
}
