package org.ftqueue.it;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.ftqueue.it.process.FileTree;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** One page in a Chromium without a window, driven by scripts that run in it (DevTools protocol). */
public final class Browser implements AutoCloseable {
    private static final String PROGRAM = "chromium";
    private static final String LISTENS = "DevTools listening on ws://";
    private static final int LONGEST_SECONDS = 60;

    private final HttpClient client = HttpClient.newHttpClient();
    private final Path profile;
    private final Process process;
    private final WebSocket page;
    private volatile CompletableFuture<Void> loaded = new CompletableFuture<>();

    /** To the last command; there is one at a time. */
    private volatile CompletableFuture<String> answer;

    /** Whether there is one in the PATH. */
    public static boolean isThere() {
        for (String directory : System.getenv("PATH").split(":")) {
            if (Files.isExecutable(Path.of(directory, PROGRAM))) {
                return true;
            }
        }
        return false;
    }

    /** Starts a browser that runs the script in each page, before the page's own. */
    public Browser(String script) throws Exception {
        profile = Files.createTempDirectory("ftq-browser-");
        List<String> command = new ArrayList<>(List.of(
                PROGRAM,
                "--headless",
                "--disable-gpu",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--no-first-run",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile));
        if (System.getProperty("user.name").equals("root")) {
            // It does not start as root otherwise.
            command.add("--no-sandbox");
        }
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        HttpRequest open = HttpRequest.newBuilder(URI.create("http://" + awaitAddress() + "/json/new"))
                .PUT(HttpRequest.BodyPublishers.noBody())
                .build();
        Map<?, ?> opened =
                json(client.send(open, HttpResponse.BodyHandlers.ofString()).body());
        page = client.newWebSocketBuilder()
                .buildAsync(URI.create((String) opened.get("webSocketDebuggerUrl")), new Listener())
                .join();
        command("Page.enable", "");
        command("Page.addScriptToEvaluateOnNewDocument", "\"source\":\"" + escaped(script) + "\"");
    }

    /** Opens the address as a new page; returns when it is there, with what it loads. */
    public void open(String address) throws Exception {
        // An address that differs only in its fragment would load nothing.
        load("Page.navigate", "\"url\":\"about:blank\"");
        load("Page.navigate", "\"url\":\"" + address + "\"");
    }

    public void reload() throws Exception {
        load("Page.reload", "");
    }

    /** Runs statements that make the browser load a page, and returns when that is there. */
    public void loadBy(String statements) throws Exception {
        load("Runtime.evaluate", "\"expression\":\"" + escaped(statements) + "\"");
    }

    private void load(String method, String parameters) throws Exception {
        loaded = new CompletableFuture<>();
        command(method, parameters);
        loaded.get(LONGEST_SECONDS, TimeUnit.SECONDS);
    }

    /** Sets the width of the window in CSS pixels, and the colour scheme: {@code light} or {@code dark}. */
    public void display(int width, String scheme) throws Exception {
        display(width, 900, scheme);
    }

    /** Also sets the height of the window, in CSS pixels. */
    public void display(int width, int height, String scheme) throws Exception {
        command(
                "Emulation.setDeviceMetricsOverride",
                "\"width\":" + width + ",\"height\":" + height + ",\"deviceScaleFactor\":1,\"mobile\":false");
        command(
                "Emulation.setEmulatedMedia",
                "\"features\":[{\"name\":\"prefers-color-scheme\",\"value\":\"" + scheme + "\"}]");
    }

    /** Sends a mouse event at a point of the window: {@code mouseMoved}, {@code mousePressed} or {@code mouseReleased}. */
    public void mouse(String type, int x, int y) throws Exception {
        String button = type.equals("mouseMoved") ? "" : ",\"button\":\"left\",\"clickCount\":1";
        command("Input.dispatchMouseEvent", "\"type\":\"" + type + "\",\"x\":" + x + ",\"y\":" + y + button);
    }

    /** From now on, accepts the certificates of a test's own CA, and any other. */
    public void acceptAnyCertificate() throws Exception {
        command("Security.setIgnoreCertificateErrors", "\"ignore\":true");
    }

    /** Writes a picture of the window as a PNG file. */
    public void screenshot(Path file) throws Exception {
        Map<?, ?> result =
                (Map<?, ?>) json(command("Page.captureScreenshot", "")).get("result");
        Files.write(file, Base64.getDecoder().decode((String) result.get("data")));
    }

    private String awaitAddress() throws IOException {
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        StringBuilder before = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(LISTENS)) {
                return line.substring(LISTENS.length()).replaceAll("/.*", "");
            }
            before.append(line).append('\n');
        }
        throw new IOException("Chromium has ended: " + before);
    }

    private static Map<?, ?> json(String text) {
        return (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(text);
    }

    /** Puts the parts of a message together, and tells answers from events. */
    private final class Listener implements WebSocket.Listener {
        private final StringBuilder parts = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            parts.append(part);
            if (last) {
                String message = parts.toString();
                parts.setLength(0);
                if (message.startsWith("{\"id\":")) {
                    answer.complete(message);
                } else if (message.startsWith("{\"method\":\"Page.loadEventFired\"")) {
                    loaded.complete(null);
                }
            }
            socket.request(1);
            return null;
        }
    }

    /**
     * What the statements return, which may await something.
     *
     * @throws IllegalStateException if they throw, with what the browser says about it
     */
    public Object run(String statements) throws Exception {
        String script = "(async () => { " + statements + " })()";
        String text = command(
                "Runtime.evaluate",
                "\"awaitPromise\":true,\"returnByValue\":true,\"expression\":\"" + escaped(script) + "\"");
        Map<?, ?> result = (Map<?, ?>) json(text).get("result");
        if (result == null || result.containsKey("exceptionDetails")) {
            throw new IllegalStateException(text);
        }
        return ((Map<?, ?>) result.get("result")).get("value");
    }

    private String command(String method, String parameters) throws Exception {
        answer = new CompletableFuture<>();
        page.sendText("{\"id\":1,\"method\":\"" + method + "\",\"params\":{" + parameters + "}}", true)
                .join();
        return answer.get(LONGEST_SECONDS, TimeUnit.SECONDS);
    }

    /** Returns the text as the inside of a JSON or JavaScript string. */
    public static String escaped(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    @Override
    public void close() throws IOException {
        page.abort();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
        FileTree.delete(profile);
    }
}
