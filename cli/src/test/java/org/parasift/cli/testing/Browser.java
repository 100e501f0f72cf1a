package org.parasift.cli.testing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/** Drives a page in headless Chromium through the DevTools protocol, with real key presses and clicks. */
public final class Browser implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long TIMEOUT_SECONDS = 60;

    /** If Chromium opens a local file while it is still starting, it sometimes loses the file's storage on reloading. */
    private static final int START_UP_MILLIS = 1000;

    private final Process process;
    private final WebSocket socket;
    private final BlockingQueue<JsonNode> answers = new LinkedBlockingQueue<>();
    private final List<String> complaints = new ArrayList<>();
    private int asked;
    private String session = "";

    private Browser(Process process, URI devTools) {
        this.process = process;
        this.socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(devTools, new Listener())
                .join();
    }

    /** Finds the browser. Without one, skips the test, or fails it if the variable {@code CI} is set. */
    private static Path program() {
        for (String folder :
                Optional.ofNullable(System.getenv("PATH")).orElse("").split(File.pathSeparator, -1)) {
            for (String name : List.of("chromium", "chromium-browser", "google-chrome")) {
                Path file = Path.of(folder, name);
                if (!folder.isEmpty() && Files.isExecutable(file)) {
                    return file;
                }
            }
        }
        if (System.getenv("CI") != null) {
            throw new AssertionError("no chromium on the PATH");
        }
        return Assumptions.abort("no chromium on the PATH");
    }

    /** Starts the browser with a profile in a folder and opens a page. */
    public static Browser open(Path folder, String address, int width, int height)
            throws IOException, InterruptedException {
        Path profile = Files.createDirectories(folder.resolve("profile"));
        Process process = new ProcessBuilder(
                        program().toString(),
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-quic",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--no-first-run",
                        "--no-proxy-server",
                        "--user-data-dir=" + profile,
                        "--remote-debugging-port=0",
                        "about:blank")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        Path port = profile.resolve("DevToolsActivePort");
        for (int i = 0; i < TIMEOUT_SECONDS * 10 && (!Files.exists(port) || Files.size(port) == 0); i++) {
            Thread.sleep(100);
        }
        List<String> lines = Files.readAllLines(port);
        Browser browser = new Browser(process, URI.create("ws://127.0.0.1:" + lines.get(0) + lines.get(1)));
        browser.attach(width, height);
        if (address.startsWith("file:")) {
            Thread.sleep(START_UP_MILLIS);
        }
        browser.go(address);
        return browser;
    }

    private void attach(int width, int height) throws InterruptedException {
        JsonNode targets = call("Target.getTargets", JSON.createObjectNode()).path("targetInfos");
        String page = "";
        for (JsonNode target : targets) {
            page = target.path("type").asText().equals("page")
                    ? target.path("targetId").asText()
                    : page;
        }
        session = call(
                        "Target.attachToTarget",
                        JSON.createObjectNode().put("targetId", page).put("flatten", true))
                .path("sessionId")
                .asText();
        call("Runtime.enable", JSON.createObjectNode());
        call("Log.enable", JSON.createObjectNode());
        call("Page.enable", JSON.createObjectNode());
        size(width, height);
    }

    public void size(int width, int height) throws InterruptedException {
        call(
                "Emulation.setDeviceMetricsOverride",
                JSON.createObjectNode()
                        .put("width", width)
                        .put("height", height)
                        .put("deviceScaleFactor", 1)
                        .put("mobile", false));
    }

    private void go(String address) throws InterruptedException {
        call("Page.navigate", JSON.createObjectNode().put("url", address));
    }

    /** Reloads the page and waits until it is complete. */
    public void reload() throws InterruptedException {
        value("window.stale = true");
        call("Page.reload", JSON.createObjectNode());
        awaitNewPage();
    }

    /** Enters an address in the open tab, and waits until a new page has replaced the old one. */
    public void load(String address) throws InterruptedException {
        value("window.stale = true");
        go(address);
        awaitNewPage();
    }

    private void awaitNewPage() throws InterruptedException {
        String loaded = "!window.stale && document.readyState === 'complete'";
        try {
            await(loaded);
        } catch (AssertionError e) {
            // The browser cancels an evaluation that is under way when it replaces the page.
            if (!String.valueOf(e.getMessage()).contains("Inspected target navigated")) {
                throw e;
            }
            await(loaded);
        }
    }

    /** Prefers dark or light colours. */
    public void dark(boolean dark) throws InterruptedException {
        ObjectNode media = JSON.createObjectNode();
        media.putArray("features")
                .addObject()
                .put("name", "prefers-color-scheme")
                .put("value", dark ? "dark" : "light");
        call("Emulation.setEmulatedMedia", media);
    }

    /** Presses a key: a letter, a digit, or a name such as {@code Enter}. */
    public void press(String key) throws InterruptedException {
        Map<String, Integer> codes = Map.of("Enter", 13, "ArrowDown", 40, "ArrowUp", 38, "Tab", 9);
        ObjectNode event = JSON.createObjectNode().put("type", "keyDown").put("key", key);
        event.put("windowsVirtualKeyCode", codes.getOrDefault(key, (int) Character.toUpperCase(key.charAt(0))));
        if (key.length() == 1) {
            event.put("text", key);
        } else if (key.equals("Enter")) {
            event.put("text", "\r");
        }
        call("Input.dispatchKeyEvent", event);
        call("Input.dispatchKeyEvent", event.deepCopy().put("type", "keyUp").without("text"));
    }

    /** Scrolls to an element and clicks its centre with the mouse. */
    public void click(String selector) throws InterruptedException {
        click(selector, 1);
    }

    /** Clicks an element as one of a series: the second click of a double click has the count 2. */
    public void click(String selector, int count) throws InterruptedException {
        String element = "document.querySelector(" + JSON.getNodeFactory().textNode(selector) + ")";
        value(element + ".scrollIntoView({block: 'center'})");
        String box = element + ".getBoundingClientRect()";
        ObjectNode event = JSON.createObjectNode()
                .put("x", Double.parseDouble(value(box + ".x + " + box + ".width / 2")))
                .put("y", Double.parseDouble(value(box + ".y + " + box + ".height / 2")))
                .put("button", "left")
                .put("clickCount", count);
        call("Input.dispatchMouseEvent", event.deepCopy().put("type", "mousePressed"));
        call("Input.dispatchMouseEvent", event.put("type", "mouseReleased"));
    }

    /** Types text into the focused field. */
    public void type(String text) throws InterruptedException {
        call("Input.insertText", JSON.createObjectNode().put("text", text));
    }

    /** Clicks an element and waits until the browser has saved the given file. */
    public void download(String selector, Path file) throws InterruptedException {
        call(
                "Page.setDownloadBehavior",
                JSON.createObjectNode().put("behavior", "allow").put("downloadPath", String.valueOf(file.getParent())));
        click(selector);
        for (int i = 0; i < TIMEOUT_SECONDS * 20 && file.toFile().length() == 0; i++) {
            Thread.sleep(50);
        }
    }

    /** Evaluates an expression on the page and returns it as text. */
    public String value(String expression) throws InterruptedException {
        JsonNode answer = call(
                "Runtime.evaluate",
                JSON.createObjectNode()
                        .put("expression", "String(" + expression + ")")
                        .put("awaitPromise", true));
        if (answer.has("exceptionDetails")) {
            throw new AssertionError(expression + ": " + answer.get("exceptionDetails"));
        }
        return answer.path("result").path("value").asText();
    }

    /** Waits until an expression on the page is true. */
    public void await(String condition) throws InterruptedException {
        for (int i = 0; i < TIMEOUT_SECONDS * 20; i++) {
            if (value(condition).equals("true")) {
                return;
            }
            Thread.sleep(50);
        }
        throw new AssertionError("never true: " + condition + "; the page shows " + value("document.body.innerText"));
    }

    public void screenshot(Path file) throws IOException, InterruptedException {
        String data = call("Page.captureScreenshot", JSON.createObjectNode().put("format", "png"))
                .path("data")
                .asText();
        Files.write(file, Base64.getDecoder().decode(data));
    }

    /** Returns the script errors and Content-Security-Policy violations so far. */
    public List<String> complaints() {
        return complaints;
    }

    private JsonNode call(String method, JsonNode parameters) throws InterruptedException {
        int number = ++asked;
        ObjectNode question = JSON.createObjectNode().put("id", number).put("method", method);
        question.set("params", parameters);
        if (!session.isEmpty()) {
            question.put("sessionId", session);
        }
        socket.sendText(question.toString(), true).join();
        while (true) {
            @Nullable JsonNode answer = answers.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (answer == null) {
                throw new AssertionError("the browser does not answer " + method);
            }
            String event = answer.path("method").asText();
            if (event.equals("Runtime.exceptionThrown") || event.equals("Log.entryAdded")) {
                complaints.add(answer.path("params").toString());
            }
            if (answer.path("id").asInt() == number) {
                if (answer.has("error")) {
                    throw new AssertionError(method + ": " + answer.get("error"));
                }
                return answer.path("result");
            }
        }
    }

    private final class Listener implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
                try {
                    answers.add(JSON.readTree(text.toString()));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                text.setLength(0);
            }
            from.request(1);
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        socket.sendText("{\"id\":0,\"method\":\"Browser.close\"}", true).join();
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        socket.abort();
    }
}
