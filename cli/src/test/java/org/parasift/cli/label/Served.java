package org.parasift.cli.label;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.parasift.classify.ArticleCleaner;
import org.parasift.classify.ParagraphClassifier;
import org.parasift.io.internal.document.InputDocument;
import org.parasift.io.internal.document.Origin;
import org.parasift.text.Article;
import org.parasift.train.internal.labelling.ComparedInput;
import org.parasift.train.internal.labelling.LabelApi;
import org.parasift.train.internal.labelling.LabelFile;
import org.parasift.train.internal.labelling.Labelling;
import org.parasift.train.internal.labelling.ModelSaving;

/** A labelling server over a few articles, and a raw HTTP client for it. */
final class Served implements AutoCloseable {
    /** An expression that is true once the page shows an article and lets the user accept it. */
    static final String ACCEPTS =
            "document.querySelector('.paragraph') !== null && !document.querySelector('[data-key=Enter]').ariaDisabled";

    /** An expression that is true once the panel has described a model, whether it was saved or not. */
    static final String TRIED = "document.querySelector('#tried .totals') !== null";

    private static final ObjectMapper JSON = new ObjectMapper();

    final LabelServer server;
    final LabelApi api;
    /** The number of labelled paragraphs in each saved model. */
    final List<String> models;

    private Served(LabelServer server, LabelApi api, List<String> models) {
        this.server = server;
        this.api = api;
        this.models = models;
    }

    /** An HTTP response. */
    record Reply(int status, String head, String body) {
        JsonNode json() throws IOException {
            return JSON.readTree(body);
        }
    }

    /** Starts a server with the built-in model. */
    static Served start(Path labels, List<Article> articles) throws IOException {
        return start(labels, articles, false);
    }

    static Served start(Path labels, List<Article> articles, boolean blind) throws IOException {
        return start(labels, articles, blind, ParagraphClassifier.builtIn());
    }

    static Served start(Path labels, List<Article> articles, boolean blind, ParagraphClassifier classifier)
            throws IOException {
        return start(labels, articles, blind, classifier, 0);
    }

    /** Starts a server with the built-in model on a given port. */
    static Served startOn(int port, Path labels, List<Article> articles) throws IOException {
        return start(labels, articles, false, ParagraphClassifier.builtIn(), port);
    }

    private static Served start(
            Path labels, List<Article> articles, boolean blind, ParagraphClassifier classifier, int port)
            throws IOException {
        Labelling labelling = new Labelling(
                LabelFile.open(labels),
                articles.stream()
                        .map(article ->
                                new Labelling.Source(article, "news.example", "<i>Title</i> of " + article.id()))
                        .toList());
        List<String> written = new ArrayList<>();
        ModelSaving.Output output = new ModelSaving.Output(
                Path.of("site.psm"),
                "parasift clean -m site.psm crawl/",
                model -> written.add(model.manifest().getOrDefault("adapted.labelled", "")));
        List<InputDocument.Text> documents = articles.stream()
                .map(article -> new InputDocument.Text(article.id(), article, Origin.NONE))
                .toList();
        ModelSaving saving = new ModelSaving(
                output,
                ArticleCleaner.of(classifier),
                model -> ArticleCleaner.of(ParagraphClassifier.of(model)),
                new ComparedInput(documents, documents.size(), Optional.empty()));
        LabelApi api = new LabelApi(labelling, classifier, labels, saving, blind);
        return new Served(LabelServer.start(api, port), api, written);
    }

    int port() {
        return URI.create(server.address()).getPort();
    }

    String token() {
        return URI.create(server.addressWithToken()).getFragment();
    }

    /** Exchanges the token for a key. */
    String key() throws IOException {
        return post("key", "", "{\"token\":\"" + token() + "\"}")
                .json()
                .path("key")
                .asText();
    }

    /** Sends a request as the page does. */
    Reply post(String question, String key, String body) throws IOException {
        return send("POST /api/" + question, headers(key), body);
    }

    Map<String, String> headers(String key) {
        Map<String, String> headers = new TreeMap<>();
        headers.put("Host", "127.0.0.1:" + port());
        headers.put("Origin", "http://127.0.0.1:" + port());
        headers.put("Authorization", "Bearer " + key);
        return headers;
    }

    /** Sends any request. */
    Reply send(String line, Map<String, String> headers, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        StringBuilder head = new StringBuilder(line + " HTTP/1.1\r\n");
        headers.forEach(
                (name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
        head.append("Connection: close\r\nContent-Length: ")
                .append(bytes.length)
                .append("\r\n\r\n");
        try (Socket socket = new Socket(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port())) {
            socket.getOutputStream().write(head.toString().getBytes(StandardCharsets.UTF_8));
            socket.getOutputStream().write(bytes);
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int end = answer.indexOf("\r\n\r\n");
            return new Reply(
                    Integer.parseInt(answer.substring(9, 12)), answer.substring(0, end), answer.substring(end + 4));
        }
    }

    @Override
    public void close() {
        server.close();
        api.close();
    }
}
