package org.ftqueue.shell.command.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.node.FoundingPermit;
import org.ftqueue.shell.environment.TestEnvironment;

/** An operator with the cluster {@code prod}, and machines that are directories. */
record SetUp(Path root) {
    /** Runs a command, in which {@code ~} is the root; returns what it has printed, with {@code ~} again. */
    String ftq(int code, String line) {
        TestEnvironment world = new TestEnvironment(root.resolve("state"));
        int ended = world.run(line.replace("~", root.toString()).split(" ", -1));
        String printed = (world.out() + world.err()).replace(root.toString(), "~");
        assertThat(ended).as(printed).isEqualTo(code);
        assertThat(printed).doesNotContain("PRIVATE KEY");
        return printed;
    }

    String ftq(String line) {
        return ftq(0, line);
    }

    String init(String hosts) {
        return ftq("init prod --out ~/prod --hosts " + hosts);
    }

    String install(String node, String machine) {
        return ftq("node install ~/prod/" + node + ".bundle --dir ~/" + machine);
    }

    Path path(String name) {
        return root.resolve(name);
    }

    Bundle bundle(String node) throws IOException {
        try (InputStream in = Files.newInputStream(path("prod/" + node + ".bundle"))) {
            return Bundle.read(node, in);
        }
    }

    boolean mayFound(String node, String machine) {
        return FoundingPermit.in(path(machine + "/data/" + node)).exists();
    }
}
