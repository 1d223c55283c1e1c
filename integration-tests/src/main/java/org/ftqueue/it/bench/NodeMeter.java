package org.ftqueue.it.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;

/** Reads figures of running nodes. Thread-safe; each method blocks. */
public final class NodeMeter {
    private final HttpClient http = HttpClient.newHttpClient();
    private final TestCluster cluster;

    public NodeMeter(TestCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the sum of the samples whose line begins with this text. */
    public double metric(NodeId node, String name) {
        URI uri = URI.create("http://" + cluster.httpAddress(node) + "/metrics");
        try {
            return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                    .body()
                    .lines()
                    .filter(line -> line.startsWith(name))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        } catch (IOException e) {
            throw new IllegalStateException(node + " shows no metrics", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Collects the garbage of a JVM. The last word of the histogram is the sum of the remaining objects. */
    public static long liveHeapBytes(long pid) throws IOException {
        String jcmd = Distribution.javaExecutable().resolveSibling("jcmd").toString();
        Process process = new ProcessBuilder(jcmd, Long.toString(pid), "GC.class_histogram").start();
        String histogram = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    }
}
