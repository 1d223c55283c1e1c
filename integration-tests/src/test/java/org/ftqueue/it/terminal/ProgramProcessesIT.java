package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.it.release.JsonNames;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.local.LocalDirectory;
import org.ftqueue.shell.local.NewCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Signals reach all processes of a program, and none is left, however its script ends. The nodes of the cluster do not run. */
class ProgramProcessesIT {
    /**
     * A program with a child, a grandchild that only its parent tells, an orphan that only its session tells, and an orphan that only its
     * mark tells. All add their pid to the file in $1, and note SIGTERM beside it.
     */
    private static final String FAMILY = """
            case $2 in
              '')
                [ -e "$1.pipe" ] || mkfifo "$1.pipe"
                sh "$0" "$1" child &
                (env -i sh "$0" "$1" orphan &)
                (setsid sh "$0" "$1" orphan &) ;;
              child) env -i setsid sh "$0" "$1" grandchild & ;;
            esac
            trap 'echo term >> "$1.terms"; exit' TERM
            echo $$ >> "$1"
            read -r never <> "$1.pipe"
            """;

    private static final int MEMBERS = 5;

    private final Path home;
    private final Path temporary;
    private final String cluster;
    private final UserEnvironment user;

    ProgramProcessesIT(@TempDir Path home) throws IOException {
        this.home = home.toRealPath();
        temporary = Files.createDirectory(this.home.resolve("tmp"));
        user = UserEnvironment.at(this.home).with("TMPDIR", temporary.toString());
        LocalDirectory directory = LocalDirectory.create(this.home.resolve("cluster"));
        new NewCluster("local", 1).writeTo(directory);
        Files.createFile(directory.root().resolve(ClusterChoice.FOUNDED_FILE));
        cluster = directory.root().toString();
        Files.writeString(home.resolve("family.sh"), FAMILY);
        Files.writeString(home.resolve("states.sh"), """
                for pid in $(cat "$1"); do
                  cut -d' ' -f3 "/proc/$pid/stat" 2>/dev/null | tr -d 'Z\\n' | tr RD S
                done
                """);
    }

    @AfterEach
    void killWhatIsLeft() throws IOException {
        left().forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void eachSignalReachesTheWholeFamily() throws IOException {
        Ended ended = run(
                start("one"),
                "app pause one; expect TTTTT -- run -- sh ./states.sh ./one.pids",
                "app resume one; expect SSSSS -- run -- sh ./states.sh ./one.pids",
                "app pause one; app stop one --deadline 60s; expect '' -- run -- sh ./states.sh ./one.pids",
                "expect 5 -- run -- grep -c . ./one.pids.terms",
                "app restart one; expect --within 60s SSSSS -- run -- sh ./states.sh ./one.pids",
                "app kill one; expect '' -- run -- sh ./states.sh ./one.pids",
                "expect 5 -- run -- grep -c . ./one.pids.terms",
                "app status -o json");

        assertThat(ended.code()).as(ended.err()).isZero();
        JsonNames.check("app status", ended.out().substring(ended.out().indexOf('{')));
    }

    @ParameterizedTest
    @CsvSource({"echo, 0", "expect 1 -- echo 2, 1"})
    void theEndOfAScriptLeavesNoProcess(String last, int code) throws IOException {
        Ended ended = run(start("one"), start("two"), "app pause two", last);

        assertThat(ended.code()).as(ended.err()).isEqualTo(code);
        assertThat(pids()).hasSize(2 * MEMBERS);
        assertThat(left()).isEmpty();
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void controlCLeavesNoProcess() throws Exception {
        Process test = startWithThreeFamilies();
        List<ProcessHandle> children = test.children().toList();
        assertThat(new ProcessBuilder("sh", "-c", "kill -s INT " + test.pid())
                        .start()
                        .waitFor())
                .isZero();
        await().until(() -> !test.isAlive());

        assertThat(test.exitValue()).isEqualTo(130);
        assertThat(left()).isEmpty();
        assertThat(children).noneMatch(ProgramProcessesIT::runs);
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void aKillOfFtqLeavesNoProcessAndTheNextProgramRemovesTheFiles() throws Exception {
        Process test = startWithThreeFamilies();
        List<ProcessHandle> children = test.children().toList();
        test.destroyForcibly().waitFor();

        await().until(() -> left().isEmpty() && children.stream().noneMatch(ProgramProcessesIT::runs));
        assertThat(run("run -- true").code()).isZero();
        assertThat(temporary).isEmptyDirectory();
    }

    /** One runs in the background, one is paused, and the script waits for the third. */
    private Process startWithThreeFamilies() throws IOException {
        String script =
                script(start("one"), start("two"), "app pause two", "run --deadline 5m -- sh ./family.sh ./three.pids");
        ProcessBuilder command = new ProcessBuilder(
                        "env",
                        "--default-signal=INT",
                        FtqCommand.in(user).program().toString(),
                        "test",
                        script,
                        "--dir",
                        cluster)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("output").toFile());
        user.applyTo(command.environment());
        Process test = command.start();
        await().failFast(() -> !test.isAlive()).until(() -> pids().size() == 3 * MEMBERS);
        return test;
    }

    private static String start(String name) {
        return "app start " + name + " -- sh ./family.sh ./" + name + ".pids; expect --within 60s " + MEMBERS
                + " -- run -- grep -c . ./" + name + ".pids";
    }

    private Ended run(String... lines) throws IOException {
        return new InProcessFtq(user).run("--dir", cluster, "-f", script(lines));
    }

    private String script(String... lines) throws IOException {
        return Files.write(home.resolve("test.ftq"), List.of(lines)).toString();
    }

    private List<String> pids() throws IOException {
        StringBuilder all = new StringBuilder();
        for (String name : List.of("one", "two", "three")) {
            Path file = home.resolve(name + ".pids");
            all.append(Files.exists(file) ? Files.readString(file) : "");
        }
        return all.toString().lines().toList();
    }

    /** Goes by the arguments too, since a pid may have been reused. */
    private List<ProcessHandle> left() throws IOException {
        return pids().stream()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                .filter(process -> process.info().commandLine().orElse("").contains(home.toString()))
                .toList();
    }

    /** A process that has exited has no command, even if nobody has collected it. */
    private static boolean runs(ProcessHandle process) {
        return process.isAlive() && process.info().command().isPresent();
    }
}
