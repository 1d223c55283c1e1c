package org.ftqueue.it.halt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.it.NewMachines.succeed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.ftqueue.NeedsRoot;
import org.ftqueue.it.NewMachines;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.process.Distribution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The blocks of the page about halts bring a cluster of a {@link FaultyBuild} back. Only the options of the halt are filled in. */
@NeedsRoot
@Tag("hunt")
class HaltStepsIT {
    private static final String ON_SYSTEMD = """
            ftq queue create jobs
            seq 100 | ftq queue push jobs --file -
            ftq cluster transfer n1
            ftq queue push jobs bad-command --deadline 5s || true
            until [ -e /var/lib/ftqueue/n1/halt.txt ]; do sleep 1; done
            options=$(grep -o -- '--before .*' /var/lib/ftqueue/n1/halt.txt)
            %s
            %s
            for node in n2 n3; do
              until ssh $node journalctl -u ftq@$node | grep 'to be added'; do sleep 1; done
            done
            %s
            ftq cluster verify
            echo "jobs: $(ftq queue size jobs)"
            """;

    /** The nodes start again and halt again for a while, and a client waits outside the pods meanwhile. */
    private static final String ON_STAND_IN = """
            cd "$1"
            export STAND_IN=$1/state JAVA_HOME=$2 PATH=$1/ftqueue/bin:$PATH FTQ_CDS=off XDG_STATE_HOME=$1
            script=$3
            kubectl() { /usr/bin/python3 "$script" "$@"; }
            on_n1() { kubectl exec -i ftqueue-n1-0 -- "$@"; }
            mkdir state
            kubectl begin "$1/ftqueue"
            cp ftqueue/conf/kubernetes/*.yaml .
            %s
            %s
            %s
            ftq queue create shop.jobs --context state/objects/shop/shop.context
            on_n1 ftq access grant backup push jobs
            on_n1 ftq queue create jobs
            seq 100 | on_n1 ftq queue push jobs --file -
            on_n1 ftq -e 'queue create bad-timer; queue push bad-timer a b c; cluster transfer n1; queue take bad-timer --lease 1s'
            until kubectl logs ftqueue-n1-0 | grep -q 'ended with 74'; do sleep 1; done
            ftq queue push jobs late --deadline 10m --connect ftqueue-n1-0.ftqueue:7201 --certificate certs/backup.pem &
            client=$!
            until [ $(kubectl logs ftqueue-n1-0 | grep -c 'ended with 74') -ge 3 ]; do sleep 1; done
            options=$(kubectl logs ftqueue-n1-0 | grep -o -- '--before .*' | head -n 1)
            %s
            { %s } 2>&1 | tee report
            test "${PIPESTATUS[0]}" = 0
            for node in n2 n3; do
              until kubectl logs ftqueue-$node-0 | grep 'to be added'; do sleep 1; done
            done
            %s
            wait $client
            on_n1 bash -ec "$(grep '^  ftq queue import' report)"
            on_n1 ftq -e 'queue resume bad-timer; cluster members; cluster verify'
            echo "jobs: $(on_n1 ftq queue size jobs) and $(on_n1 ftq queue size bad-timer)"
            """;

    /** A worker that knows the nodes by their addresses runs through the halt and the recovery. */
    private static final String WITH_FTQ_LOCAL = """
            cd "$1"
            export JAVA_HOME=$2 PATH=$1/ftqueue/bin:$PATH FTQ_CDS=off XDG_STATE_HOME=$1/state
            ip link set lo up
            ftq local start
            cd state/ftqueue
            ftq -e 'queue create jobs; queue create suspect; queue push jobs before'
            nodes=$(grep -o 'binary: [0-9]*' local/cluster.yaml | sed 's/binary: /127.0.0.1:/' | paste -sd,)
            ftq work jobs --connect $nodes --count 2 -- cat >worker 2>&1 &
            worker=$!
            until [ "$(ftq queue size jobs)" = 0 ] && grep -q before worker; do sleep 1; done
            ftq queue push suspect bad-command --deadline 5s || true
            until [ -n "$(compgen -G 'local/data/*/halt.txt')" ]; do sleep 1; done
            ftq local stop
            ftq local start || echo "halted again: $?"
            ftq local stop
            options=$(grep -ho -- '--before .*' local/data/*/halt.txt | head -n 1)
            first=$(dirname $(grep -l 'ordered by this node: yes' local/data/*/halt.txt))
            others=$(ls -d local/data/* | grep -vx $first)
            ftq recover $first $others $options --apply --yes
            if ftq local start; then exit 1; fi
            mv $others .
            ftq local start || echo "two are empty: $?"
            for node in $others; do ftq local add; ftq local remove ${node##*/} --yes; done
            ftq queue push jobs after
            wait $worker
            cat worker
            ftq cluster verify
            ftq local stop
            """;

    @TempDir
    private Path directory;

    @Test
    void theStepsForSystemdWorkOnNewMachines() throws Exception {
        Path unpacked = directory.resolve("package");
        Path original = NewMachines.debianPackage();
        Path faulty = directory.resolve(original.getFileName());
        succeed("dpkg-deb", "--raw-extract", original.toString(), unpacked.toString());
        plant(unpacked.resolve("usr/share/ftqueue"));
        succeed("dpkg-deb", "-Znone", "--build", unpacked.toString(), faulty.toString());
        List<String> steps = steps();

        List<String> output = NewMachines.run(
                directory,
                faulty,
                NewMachines.install() + ON_SYSTEMD.formatted(steps.get(0), steps.get(1), steps.get(2)));

        assertThatTheClusterIsBack(output, "jobs: 100");
    }

    /** No Kubernetes runs here; {@code kubectl.py} says what it does in its place. */
    @Test
    void theStepsForKubernetesWorkOnAStandIn() throws Exception {
        plantInCopy();
        List<String> steps = steps();
        String firstStart = PageBlocks.with("operating/containers.md", "text", "kubectl apply -f ftqueue.yaml")
                .lines()
                .map(line -> line.substring("$ ".length()))
                .collect(Collectors.joining("\n"));

        List<String> output = runInNamespaces(ON_STAND_IN.formatted(
                PageBlocks.with("operating/containers.md", "bash", "kubectl create secret"),
                firstStart,
                PageBlocks.with("operating/containers.md", "bash", "invite shop"),
                steps.get(3),
                steps.get(4),
                steps.get(5)));

        assertThatTheClusterIsBack(output, "jobs: 101 and 3");
    }

    @Test
    void theStepsWorkWithFtqLocal() throws Exception {
        plantInCopy();

        List<String> output = runInNamespaces(WITH_FTQ_LOCAL);

        System.out.println(String.join("\n", output));
        assertThat(output).contains("halted again: 7", "No confirmed request is lost.", "two are empty: 7");
        assertThat(output).anyMatch(line -> line.matches("ftq: cluster local at .* was restored, recovered .*"));
        assertThat(output).anyMatch(line -> line.equals("after"));
        assertThat(output).anyMatch(line -> line.matches("ftq: n. has halted with code 74; .*halt.txt"));
        assertThat(output).anyMatch(line -> line.startsWith("Restart the workers"));
    }

    private void plantInCopy() throws Exception {
        Path home = directory.resolve("ftqueue");
        succeed("cp", "-a", Distribution.ofSystemProperty().home().toString(), home.toString());
        plant(home);
    }

    /** Every process of the script ends with it. */
    private List<String> runInNamespaces(String script) throws Exception {
        return succeed(
                "unshare",
                "--mount",
                "--net",
                "--pid",
                "--fork",
                "--kill-child",
                "--mount-proc",
                "bash",
                "-ec",
                script,
                "-",
                directory.toString(),
                System.getProperty("java.home"),
                Path.of("src/test/kubernetes/kubectl.py").toAbsolutePath().toString());
    }

    /** Also leaves out the CDS archive, which takes longer to make than it saves here. */
    private void plant(Path home) throws IOException {
        new FaultyBuild(Files.createDirectory(directory.resolve("bugs"))).plantIn(home);
        Files.writeString(home.resolve("lib/make-class-archive"), "#!/bin/sh\n");
    }

    private static List<String> steps() throws IOException {
        List<String> steps = PageBlocks.of("operating/halts.md", "bash");
        assertThat(steps).hasSize(6);
        return steps.stream()
                .map(step -> step.replace("--before 4711", "$options"))
                .toList();
    }

    private static void assertThatTheClusterIsBack(List<String> output, String jobs) {
        System.out.println(String.join("\n", output));
        assertThat(output).contains(jobs);
        assertThat(output).filteredOn("No confirmed request is lost."::equals).hasSize(2);
    }
}
