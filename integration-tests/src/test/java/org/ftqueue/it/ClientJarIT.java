package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.tier.Smoke;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application needs the client jar and Netty, nothing else. */
@Smoke
class ClientJarIT {
    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.THREE_NODES);

    @Test
    void anApplicationRunsOnTheClientJarAndNetty() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        List<Path> classPath = new ArrayList<>(Distribution.ofSystemProperty().jars("netty-"));
        classPath.addAll(Distribution.ofSystemProperty().jars("ftqueue-client-"));
        classPath.add(Path.of("target", "test-classes").toAbsolutePath());
        String nodes = cluster.addresses().stream().map(Object::toString).collect(Collectors.joining(","));

        Process application = new ProcessBuilder(
                        Distribution.javaExecutable().toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        classPath.stream().map(Path::toString).collect(Collectors.joining(":")),
                        "org.ftqueue.it.application.PushAndPop",
                        nodes)
                // Netty warns there of a machine without a network card.
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(application.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(application.waitFor()).as(output).isZero();
        assertThat(output.lines()).containsExactly("top 42 size 2 id -1", "popped 42 -1", "destroyed 0");
        SCENARIO.conclude();
    }
}
