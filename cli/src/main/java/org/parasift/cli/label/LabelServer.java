package org.parasift.cli.label;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.Resources;
import org.parasift.train.internal.labelling.LabelApi;

/**
 * Serves the labelling page and its API on the loopback address only.
 *
 * <p>The printed address contains a single-use token, which the page exchanges for the key that every request must
 * carry. The {@code Host} header must name this machine, which prevents DNS rebinding, and {@code Origin} must be the
 * page itself. The Content-Security-Policy allows only the page's own files and forbids turning text into
 * markup.
 *
 * <p>The key is not stored in a cookie, because browsers would send that to every port on the machine.
 */
public final class LabelServer implements AutoCloseable {
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
            + " img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'; trusted-types 'none'";

    private static final Map<String, String> FILES = Map.of(
            "/", "text/html; charset=utf-8",
            "/label.css", "text/css; charset=utf-8",
            "/label.js", "text/javascript; charset=utf-8",
            "/panel.js", "text/javascript; charset=utf-8");

    /** The port is not checked, because a forwarded one may have any number. */
    private static final Pattern THIS_MACHINE = Pattern.compile("(127\\.0\\.0\\.1|localhost|\\[::1])(:[0-9]{1,5})?");

    private static final int MAX_REQUEST_BYTES = 1 << 20;
    private static final int THREADS = 4;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpServer server;
    private final ExecutorService threads;
    private final LabelApi api;
    private final String token = secret();
    private final String key = secret();
    private boolean tokenIsUsed;

    private LabelServer(HttpServer server, LabelApi api) {
        this.server = server;
        this.api = api;
        this.threads = Executors.newFixedThreadPool(
                THREADS, Thread.ofPlatform().daemon().name("labelling").factory());
    }

    /** Starts the server. Port 0 selects a free port. */
    public static LabelServer start(LabelApi api, int port) throws IOException {
        HttpServer http;
        try {
            http = HttpServer.create(
                    new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 0);
        } catch (BindException e) {
            throw new IOException("port " + port + ": " + e.getMessage() + " (choose another with --port)", e);
        }
        LabelServer server = new LabelServer(http, api);
        http.createContext("/", server::handle);
        http.setExecutor(server.threads);
        http.start();
        return server;
    }

    /** Returns the address of the page. */
    public String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    /** Returns the address with the token as its fragment, which browsers do not send. */
    public String addressWithToken() {
        return address() + "#" + token;
    }

    InetSocketAddress bound() {
        return server.getAddress();
    }

    private static String secret() {
        byte[] bytes = new byte[24];
        new SecureRandom().nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @SuppressWarnings("ArrayRecordComponent") // replies are not compared
    private record Reply(int status, String type, byte[] body) {
        static Reply json(int status, JsonNode node) {
            return new Reply(status, "application/json", node.toString().getBytes(StandardCharsets.UTF_8));
        }

        static Reply refused(int status, String why) {
            return json(status, JSON.createObjectNode().put("error", why));
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Reply reply = reply(exchange);
            Headers headers = exchange.getResponseHeaders();
            headers.set("Content-Type", reply.type);
            headers.set("Content-Security-Policy", POLICY);
            headers.set("X-Content-Type-Options", "nosniff");
            headers.set("Referrer-Policy", "no-referrer");
            headers.set("Cross-Origin-Resource-Policy", "same-origin");
            headers.set("Cross-Origin-Opener-Policy", "same-origin");
            headers.set("Cache-Control", "no-store");
            exchange.sendResponseHeaders(reply.status, reply.body.length);
            exchange.getResponseBody().write(reply.body);
        }
    }

    private Reply reply(HttpExchange exchange) throws IOException {
        Headers headers = exchange.getRequestHeaders();
        String path = exchange.getRequestURI().getPath();
        String host = one(headers, "Host");
        if (!THIS_MACHINE.matcher(host).matches()) {
            return Reply.refused(403, "invalid Host header");
        }
        if (exchange.getRequestMethod().equals("GET")) {
            String type = FILES.get(path);
            return type == null ? Reply.refused(404, "not found") : new Reply(200, type, file(path));
        }
        if (!exchange.getRequestMethod().equals("POST") || !path.startsWith("/api/")) {
            return Reply.refused(405, "method not allowed");
        }
        if (!one(headers, "Origin").equals("http://" + host)) {
            return Reply.refused(403, "invalid Origin header");
        }
        byte[] body = exchange.getRequestBody().readNBytes(MAX_REQUEST_BYTES + 1);
        if (body.length > MAX_REQUEST_BYTES) {
            return Reply.refused(413, "request too large");
        }
        return answer(path.substring("/api/".length()), one(headers, "Authorization"), body);
    }

    private Reply answer(String endpoint, String authorization, byte[] body) {
        try {
            JsonNode request = JSON.readTree(body);
            if (endpoint.equals("key")) {
                return exchangeToken(request.path("token").asText());
            }
            if (!isSame(authorization, "Bearer " + key)) {
                return Reply.refused(
                        401, "This page is not connected. Open the link that parasift label printed last.");
            }
            JsonNode answer = api.answer(endpoint, request);
            return answer == null ? Reply.refused(404, "unknown endpoint") : Reply.json(200, answer);
        } catch (JsonProcessingException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Reply.refused(400, "invalid request: " + e.getMessage());
        } catch (IOException e) {
            return Reply.refused(500, IoMessages.problemOf(e).toString());
        }
    }

    /** Exchanges the token for the key, once. */
    private synchronized Reply exchangeToken(String offered) {
        if (!isSame(offered, token)) {
            return Reply.refused(
                    401, "This link is incomplete or from an earlier run. Open the link that was printed last.");
        }
        if (tokenIsUsed) {
            return Reply.refused(
                    401, "This link has been opened in another browser. For a new one, restart parasift label.");
        }
        tokenIsUsed = true;
        return Reply.json(200, JSON.createObjectNode().put("key", key));
    }

    /** Compares in constant time. */
    private static boolean isSame(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the value of a header that appears exactly once, or an empty string. */
    private static String one(Headers headers, String name) {
        @Nullable List<String> values = headers.get(name);
        return values == null || values.size() != 1 ? "" : values.getFirst();
    }

    private static byte[] file(String path) {
        String name = path.equals("/") ? "label.html" : path.substring(1);
        return Resources.text(LabelServer.class, name).getBytes(StandardCharsets.UTF_8);
    }

    /** Stops immediately. Every acknowledged label is already on disk. */
    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
