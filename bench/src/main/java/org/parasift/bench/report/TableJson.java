package org.parasift.bench.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import org.parasift.bench.report.TableValue.Estimate;
import org.parasift.train.internal.html.BarChart;

/**
 * Converts a {@link Table} to and from JSON. {@code rows} holds the values by column name. {@code display} lists only the
 * cells whose appearance cannot be inferred from their value.
 */
final class TableJson {
    private static final ObjectMapper JSON = new ObjectMapper();

    private TableJson() {}

    static ObjectNode write(Table table) {
        ObjectNode json = JSON.createObjectNode().put("title", table.title());
        ArrayNode rows = json.putArray("rows");
        ObjectNode display = JSON.createObjectNode();
        for (List<TableValue> row : table.rows()) {
            ObjectNode values = JSON.createObjectNode();
            for (int column = 0; column < row.size(); column++) {
                TableValue cell = row.get(column);
                JsonNode value = JSON.valueToTree(cell.json());
                values.set(table.head().get(column), value);
                TableValue inferred = infer(value);
                if (!inferred.text().equals(cell.text()) || inferred.isNumber() != cell.isNumber() || cell.isStrong()) {
                    display.putObject(rows.size() + "," + column)
                            .put("text", cell.text())
                            .put("number", cell.isNumber())
                            .put("bold", cell.isStrong());
                }
            }
            rows.add(values);
        }
        json.put("text", table.text());
        table.head().forEach(json.putArray("columns")::add);
        json.set("display", display);
        table.chart().ifPresent(chart -> json.set("chart", JSON.valueToTree(chart)));
        return json;
    }

    static Table read(JsonNode json) {
        List<String> head = new ArrayList<>();
        json.path("columns").forEach(name -> head.add(name.asText()));
        if (head.isEmpty()) {
            json.path("rows").path(0).fieldNames().forEachRemaining(head::add);
        }
        List<List<TableValue>> rows = new ArrayList<>();
        for (JsonNode values : json.path("rows")) {
            List<TableValue> row = new ArrayList<>();
            for (String column : head) {
                TableValue cell = infer(values.path(column));
                JsonNode display = json.path("display").path(rows.size() + "," + row.size());
                row.add(new TableValue(
                        display.path("text").asText(cell.text()),
                        cell.json(),
                        display.path("number").asBoolean(cell.isNumber()),
                        display.path("bold").asBoolean()));
            }
            rows.add(row);
        }
        Table table = new Table(json.path("title").asText(), json.path("text").asText(), head, rows);
        return json.hasNonNull("chart") ? table.withChart(JSON.convertValue(json.get("chart"), BarChart.class)) : table;
    }

    private static TableValue infer(JsonNode value) {
        if (value.isObject()) {
            return TableValue.of(JSON.convertValue(value, Estimate.class));
        }
        if (value.isIntegralNumber()) {
            return TableValue.of(value.asLong());
        }
        if (value.isNumber()) {
            return TableValue.of(value.asDouble());
        }
        TableValue text = TableValue.of(value.asText());
        return text.estimate().isPresent() ? TableValue.formatted(text.text()) : text;
    }
}
