package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.protocol.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The state directory, contexts and bundles of a release lead this version to the same clusters, with the same rights. */
@Tag("data")
class RecordedHomeIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path files;

    static Stream<Path> releases() {
        return RecordedHome.releases();
    }

    private String file(String name) {
        return files.resolve(name).toString();
    }

    private static String pop(UserEnvironment user) {
        try (FtqClient client = FtqClient.connect(
                ClientOptions.fromEnvironment(user.variables()).withDeadline(Waits.TIMEOUT))) {
            return Item.text(
                    client.pop(QueueRef.of(Label.of("shop.mail")), 1).join().get(0));
        }
    }

    private static String popInPython(UserEnvironment user) throws Exception {
        ProcessBuilder program = Python.withSources()
                .command("-c", "import ftqueue; print(ftqueue.connect().pop('shop.mail'))")
                .redirectErrorStream(true);
        program.environment().putAll(user.variables());
        return new String(program.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theShellAndTheLibrariesFindTheLocalCluster(Path release) throws Exception {
        try (RecordedHome home = new RecordedHome(release, files)) {
            home.start(RecordedHome.LOCAL);

            assertThat(home.ftq().done("use")).containsSubsequence("prod\tno", "prod-shop\tno", "local\tyes");
            assertThat(home.user().state().toFile().list()).contains("recent").doesNotContain("clusters", "resolved");

            assertThat(pop(home.user())).isEqualTo("local");
            home.ftq().done("queue", "push", "shop.mail", "for Python");
            assertThat(popInPython(home.user())).contains("for Python");
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void eachContextHasItsRole(Path release) throws Exception {
        try (RecordedHome home = new RecordedHome(release, files)) {
            home.start(RecordedHome.INSTALLED);
            InProcessFtq ftq = home.ftq();

            assertThat(pop(home.user().with("FTQ_CONTEXT", file("shop.context"))))
                    .isEqualTo("installed");
            ftq.done("--context=prod-shop", "queue", "push", "shop.mail", "for Python");
            assertThat(popInPython(home.user().with("FTQ_CONTEXT", "prod-shop")))
                    .contains("for Python");
            assertThat(ftq.run("--context=prod-shop", "queue", "create", "other")
                            .err())
                    .contains("ACCESS_DENIED");
            ftq.done("--context", file("archive.context"), "backup", "create", file("new.ftqb"));
            ftq.done("backup", "verify", file("installed.ftqb"));
            assertThat(ftq.done("--context=prod", "access", "show"))
                    .contains("shop", "declare", "archive", "backup", "prometheus", "monitor");
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aBundleFoundsItsClusterOnlyOnANewMachine(Path release) throws Exception {
        try (RecordedHome home = new RecordedHome(release, files)) {
            assertThat(install(home, "new")).isEqualTo("founds");
            assertThat(install(home, RecordedHome.INSTALLED)).isEqualTo("continues");

            Files.move(files.resolve("node/data"), files.resolve("lost"));
            assertThat(install(home, RecordedHome.INSTALLED)).isEqualTo("joins");
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void initRenewsTheBundleOfTheRunningCluster(Path release) throws Exception {
        try (RecordedHome home = new RecordedHome(release, files)) {
            home.ftq().done("init", "prod", "--out", file("prod"));
            assertThat(install(home, RecordedHome.INSTALLED)).isEqualTo("continues");
            home.start(RecordedHome.INSTALLED);

            assertThat(pop(home.user().with("FTQ_CONTEXT", "prod"))).isEqualTo("installed");
        }
    }

    /** Returns what the node will do at its start. */
    private Object install(RecordedHome home, String directory) {
        return Json.object(home.ftq()
                        .done("node", "install", file("prod/n1.bundle"), "--dir", file(directory), "-o", "json"))
                .get("start");
    }
}
