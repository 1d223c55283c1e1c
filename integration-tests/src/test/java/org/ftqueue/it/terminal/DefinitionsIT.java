package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ftqueue.Dice;
import org.ftqueue.Tier;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ftq definitions} on a node with access control. Each test has labels of its own. */
class DefinitionsIT {
    @TempDir
    private static Path home;

    private static TestCluster cluster;
    private static InProcessFtq ftq;

    @BeforeAll
    static void start() {
        cluster = TestCluster.start(
                Distribution.ofSystemProperty(), ClusterSpec.inThisJvm(1).with(ClusterSpec.Own.CERTIFICATE));
        ftq = new InProcessFtq(user().with("FTQ_CERTIFICATE", certificate().toString()));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Path certificate() {
        return cluster.directory().resolve("certs/tester.pem");
    }

    private static UserEnvironment user() {
        return UserEnvironment.at(home).with("FTQ_CONNECT", NodeAddress.join(cluster.addresses()));
    }

    /** Returns the shell of a client with an access key. */
    private static InProcessFtq as(String client) throws IOException {
        String pem = Files.readString(certificate());
        return new InProcessFtq(user().with("FTQ_CERTIFICATE", file(pem.substring(pem.lastIndexOf("-----BEGIN"))))
                .with("FTQ_ACCESS_KEY", done("access key " + client).strip()));
    }

    private static String done(String line) {
        return ftq.done(line.split(" "));
    }

    private static String file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(home, "", ".yaml"), text).toString();
    }

    private static Ended run(InProcessFtq caller, String command, String yaml) throws IOException {
        return caller.run(Stream.concat(Stream.of(("definitions " + command).split(" ")), Stream.of(file(yaml)))
                .toList());
    }

    private static String done(String command, String yaml) throws IOException {
        Ended ended = run(ftq, command, yaml);
        assertThat(ended.code()).as("%s%s", yaml, ended).isZero();
        return ended.out();
    }

    private static String prune(String yaml) throws IOException {
        return done("apply --prune --yes", yaml);
    }

    private static void refused(InProcessFtq caller, String command, String yaml, int code, String why)
            throws IOException {
        String before = done("definitions export");
        Ended ended = run(caller, command, yaml);
        assertThat(ended.err()).contains(why);
        assertThat(ended.code()).isEqualTo(code);
        assertThat(done("definitions export")).isEqualTo(before);
    }

    private static void refused(String yaml, String why) throws IOException {
        refused(ftq, "apply --prune --yes", yaml, 1, why);
    }

    @Test
    void aQueueThatSqsHasCreatedSkipsDeadLettersUntilAFileSaysOtherwise() throws IOException {
        try (FtqClient client = FtqClient.connect(ClientOptions.of(cluster.addresses()))) {
            client.submit(new SqsCommands.SqsSetQueue(
                            Label.of("amazon.fifo"), "", true, Map.of(), Optional.empty(), Map.of(), List.of()))
                    .join();
        }
        done("queue create amazon.own");
        done("queue set amazon.own --skip-dead on");
        String yaml = "{scope: [amazon.*], queues: {amazon.own: {}, amazon.fifo: {%s}}}";

        assertThat(prune(yaml.formatted(""))).contains("queue 'amazon.fifo' keeps 'skipDead: true', since SQS");
        assertThat(done("definitions export amazon.*")).containsOnlyOnce("skipDead: true");
        assertThat(done("queue show amazon.fifo -o json")).contains("\"skipDead\":true");
        prune(yaml.formatted("skipDead: false"));
        assertThat(done("definitions export amazon.*")).doesNotContain("skipDead");
    }

    @Test
    void freeingHeldGroupsNeedsForce() throws IOException {
        String id = done("queue create holding").strip();
        done("queue push holding 0 1 --group ann");
        done("queue take holding");
        done("queue reject holding " + id + "-0-1");
        String yaml = "{scope: [holding], queues: {holding: {skipDead: true}}}";

        refused(yaml, "the held groups of queue 'holding' skip their dead letters");
        done("apply --yes --force", yaml);
        assertThat(done("queue pop holding")).isEqualTo("1\n");
    }

    static LongStream seeds() {
        return LongStream.of(Tier.seeds(Tier.sized(6, 60)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anyTwoFilesLeaveTheSecondAndEveryJob(long seed) throws IOException {
        Dice dice = new Dice(seed);
        String prefix = "r" + seed + ".";
        RandomDefinitions first = RandomDefinitions.draw(prefix, dice);
        RandomDefinitions second = RandomDefinitions.draw(prefix, dice);
        RandomDefinitions expected = second.after(first);
        prune(first.yaml());
        assertThat(done("definitions export " + prefix + "*")).isEqualTo(first.yaml());
        try (FtqClient client = FtqClient.connect(ClientOptions.of(cluster.addresses()))) {
            // Fairness ends only in an empty queue.
            List<QueueRef> filled = first.queues().keySet().stream()
                    .filter(label -> !first.isFair(label) || expected.isFair(label))
                    .<QueueRef>map(label -> QueueRef.of(Label.of(label)))
                    .toList();
            for (QueueRef queue : filled) {
                client.push(queue, List.of(Item.of("leased"), Item.of("ready"))).join();
                client.call(DeliveryOps.TAKE, new QueueCommand.Take(List.of(queue), 1, 3_600_000))
                        .join();
            }
            done("apply --prune --force --yes", second.yaml());
            assertThat(done("definitions export " + prefix + "*")).isEqualTo(expected.yaml());
            assertThat(prune(second.yaml())).startsWith("No changes.");
            for (QueueRef queue : filled) {
                assertThat(client.query(ItemOps.ITEMS, new Query.Items(queue, ItemFilter.ALL, Optional.empty(), 9, 9))
                                .join()
                                .items())
                        .extracting(item -> item.state().word() + " " + Item.text(item.body()))
                        .containsExactlyInAnyOrder("leased leased", "ready ready");
            }
        }
    }

    @Test
    void theExampleOfTheManualPrintsItsPlan() throws IOException {
        Path root = Path.of(System.getProperty("ftq.repository"));
        String page = Files.readString(root.resolve("ratis-node/docs/operating/definitions.md"));
        String yaml = Files.readString(root.resolve("conf/definitions/shop.yaml"));
        assertThat(done("check -o json", yaml)).isEqualTo("{\"queues\":1,\"schedules\":1,\"grants\":1}\n");
        prune(yaml.replace("nightly", "daily").replace("[push]", "[push, take]"));
        done("queue set shop.mail --rate 1/s");
        Ended diff = run(ftq, "diff --exit-code", yaml);
        assertThat(diff.code()).isEqualTo(1);
        assertThat(page).contains(yaml.substring(yaml.indexOf("scope")), "queues.yaml\n" + diff.out() + "```");
        assertThat(done("diff -o json", yaml))
                .contains(
                        "{\"action\":\"change\",\"kind\":\"queue\",\"name\":\"shop.mail\",\"values\":[{\"key\":\"rate\",\"from\":\"1/s\",\"to\":\"100/s\"}]}",
                        "\"refusals\":[]");

        refused(ftq, "apply", yaml, 2, "add --yes");
        refused(ftq, "apply --yes", yaml.replace("0 3", "0 25"), 7, ":6: cron: ");
        refused(ftq, "apply --prune --yes", yaml.replace("scope", "#"), 2, "--prune needs a scope");
        done("queue set shop.mail --max-leased 3");
        assertThat(done("apply --yes", yaml))
                .contains(
                        "keeps 'maxLeased: 3'",
                        "'shop.daily' is not in the file",
                        "keeps take on 'shop.mail'",
                        "will both push");
        assertThat(prune(yaml)).contains("Plan: 0 to add, 2 to change, 1 to remove.");
        assertThat(done("diff --exit-code", yaml)).isEqualTo("No changes.\n");
    }

    @Test
    void itLeavesAloneWhatItDoesNotOwn() throws IOException {
        String yaml = "scope: own.*\nqueues: {own.a: {fair: true}}\n";
        prune(yaml);
        prune("scope: other\nqueues: {other: {rate: 1/s}}\nschedules: {others: {every: 366d, queue: other, item: x}}");
        List.of(
                        "queue create own.left",
                        "queue pause own.a",
                        "group set own.a acme --max-leased 7",
                        "access grant wide push own*",
                        "schedule add spring --every 366d own.a x",
                        "schedule add django --every 366d own.a x --attr ftqueue.declared=1")
                .forEach(DefinitionsIT::done);
        assertThat(prune(yaml))
                .startsWith("No changes.")
                .contains("queue 'own.left' is not in the file", "no file has declared it");
        prune(yaml.replace("true", "true, groupMaxLeased: 1"));
        assertThat(done("queue show own.a -o json")).contains("\"paused\":true");
        assertThat(done("group list own.a")).contains("acme");
        assertThat(done("definitions export")).contains("spring:").doesNotContain("django", "admin");
        assertThat(done("diff", "scope: '*'\ngrants: {}"))
                .contains("- grant wide")
                .doesNotContain("admin", "- schedule spring");

        String schedule = yaml + "schedules: {NAME: {every: 366d, queue: own.a, item: y}}";
        refused(schedule.replace("NAME", "others"), "outside the scope");
        refused(schedule.replace("NAME", "django"), "periodic task");
        refused(schedule.replace("NAME", "spring"), "add --force");
        refused(yaml.replace("true", "false"), "removes the overrides");
        Ended export = ftq.run("definitions", "export", "own.*", "-o", "json");
        assertThat(export.err()).contains("should own: spring", "always YAML");
        done("diff --exit-code", export.out());
        assertThat(prune(export.out().replaceAll("(?m)^#", ""))).contains("~ schedule spring (belongs to the file");
        done("schedule add spring --every 365d own.a x --replace");
        assertThat(prune(yaml)).contains("- schedule spring");
    }

    @Test
    void aLossNeedsForceAndDeadLettersStay() throws IOException {
        String yaml = "scope: loss*\nqueues: {loss: {keepDone: 1h}}";
        prune(yaml);
        done("queue push loss a b c");
        done("queue import loss --key first " + Files.writeString(home.resolve("jobs.jsonl"), "{\"item\":\"d\"}\n"));
        done("queue ack loss " + done("queue take loss").split("\t")[0]);
        done("queue reject loss " + done("queue take loss").split("\t")[0]);
        assertThat(prune(yaml)).isEqualTo("No changes.\n");
        assertThat(prune(yaml.replace("}}", "}, loss.dead: {}}"))).isEqualTo("No changes.\n");
        done("queue set loss --max-leased 1");
        assertThat(prune(yaml.replace("1h", "1h, maxItems: 9"))).contains("--prune resets maxLeased of queue 'loss'");
        refused(yaml.replace("keepDone: 1h", ""), "drops results of queue 'loss'; add --force");
        refused(yaml.replace("1h", "1h, fair: true"), "strict order ends");
        assertThat(done("apply --yes --force", yaml.replace("1h", "1h, fair: true, deadLetters: all.dead")))
                .contains("(1) stay in queue 'loss.dead'", "Forced: strict order");
        refused(ftq, "apply --prune --yes --force", yaml, 1, "fairness ends only while it is empty");
    }

    @Test
    void aRightThatAScheduleOrBatchNeedsStays() throws IOException {
        String yaml = "scope: need*\nqueues: {need: {}}\n";
        prune(yaml + "grants: {app: {need: [push, manage]}}");
        InProcessFtq app = as("app");
        app.done("schedule", "add", "needy", "--every", "366d", "need", "x");
        app.done("batch", "open", "needy", "--then", "need", "x");
        prune(yaml + "grants: {app: {need*: [push, manage]}}");
        assertThat(prune(yaml)).startsWith("No changes.").contains("rights stay");
        refused(yaml + "grants: {}", "schedule 'needy' needs the right 'push' of client 'app'");
        done("schedule remove needy --yes");
        refused(yaml + "grants: {}", "batch 'needy' needs the right 'push'");
        refused(yaml + "grants: {app: {need*: push}}", "batch 'needy' needs the right 'declare'");
        app.done("batch", "close", "needy");
        assertThat(prune(yaml + "grants: {}")).contains("- grant app");
    }

    @Test
    void aTeamAppliesItsFileWithoutAdminAndKeepsItsOwnRights() throws IOException {
        done("access grant team read,declare team.*");
        InProcessFtq team = as("team");
        String yaml = "scope: team.*\nqueues: {team.a: {maxDeliveries: 3}}\n";
        String apply = "apply --prune --yes";
        refused(
                team,
                apply,
                yaml + "schedules: {t: {every: 1d, queue: team.a, item: x}}",
                1,
                "you need the right 'push'");
        refused(team, apply, yaml.replace("maxDeliveries: 3", "dropExpired: true"), 1, "you need the right 'manage'");
        refused(team, apply, yaml + "grants: {team: {team.*: read}}", 1, "only an admin");
        refused(team, apply, yaml.replace("team.*", "t*"), 1, "on the whole scope");
        assertThat(run(team, apply, yaml).out()).contains("rights are not compared", "Applied 1 change.");
        assertThat(run(team, "diff", yaml + "grants: {team: {team.*: read}}").out())
                .startsWith("No plan.");
    }

    @Test
    void theLimitOfQueuesRefusesAnApplyOrStopsItBeforeAnyRemoval() throws IOException {
        prune("scope: stop.*\nqueues: {stop.old: {}}\nschedules: {former: {every: 366d, queue: stop.old, item: x}}");
        done("queue create unseen");
        done("access grant stopper read,manage stop*");
        InProcessFtq seesFewer = as("stopper");
        String yaml = "scope: stop.*\nqueues: {stop.a: {rate: 1/s}, stop.b: {}}";
        done("queue limits --max-queues " + (done("queue list").lines().count() + 1));
        try {
            refused(yaml, "queues, and the limit is");
            assertThat(run(seesFewer, "apply --prune --yes", yaml).err())
                    .contains("queue stop.b: ", "2 of 4 requests were applied; run the command again");
        } finally {
            done("queue limits --max-queues 100000");
        }
        assertThat(prune(yaml)).contains("Plan: 1 to add, 0 to change, 1 to remove.");
        done("diff --exit-code", yaml);
    }

    @Test
    void theDeadLetterQueueOfAFairQueueIsFair() throws IOException {
        String yaml = "scope: fair*\nqueues:\n fair: {fair: true}\n";
        prune(yaml);
        done("queue push fair a");
        done("queue reject fair " + done("queue take fair").split("\t")[0]);
        assertThat(prune(yaml)).isEqualTo("No changes.\n");
        prune(yaml + " fair.dead: {maxItems: 9}\n fair2: {fair: true}\n fair2.dead: {}");
        assertThat(done("queue show fair2.dead -o json")).contains("\"fair\":true");

        done("queue set fair.dead --max-deliveries 3 --group-max-leased 1");
        done("queue set fair2.dead --fair off");
        assertThat(prune(done("definitions export fair*"))).isEqualTo("No changes.\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aScheduleOfTheFileOutlivesTheRightsOfItsCreator(boolean revokedBefore) throws IOException {
        String name = "ci" + revokedBefore;
        String yaml = "scope: @\nqueues: {@: {}}\nschedules: {@: {every: 366d, queue: @, item: x}}".replace("@", name);
        done("access grant " + name + " read,push,manage " + name);
        assertThat(run(as(name), "apply --yes", yaml).code()).isZero();
        assertThat(done("apply --yes", yaml)).startsWith("No changes.");
        if (revokedBefore) {
            done("access revoke " + name + " push " + name);
        }

        assertThat(prune(yaml + "\ngrants: {}")).contains("~ creator: " + name + " -> (you)");
        assertThat(prune(yaml)).isEqualTo("No changes.\n");
    }

    @Test
    void aNewGrantThatMatchesNoQueueGetsAWarning() throws IOException {
        done("queue create till.manual");
        String yaml =
                "scope: till.*\nqueues: {till.receipts: {}, till.b: {deadLetters: till.failed}}\ngrants: {biller: {@: push}}";
        for (String known : List.of("till.receipts", "till.*s", "till.manual", "till.receipts.dead", "till.failed")) {
            assertThat(done("diff", yaml.replace("@", known))).doesNotContain("Warning");
        }
        assertThat(done("diff", yaml.replace("@", "till.reciepts*"))).contains("did you mean 'till.receipts*'?");

        String mistyped = yaml.replace("@", "till.reciepts");
        assertThat(prune(mistyped))
                .contains(
                        "Warning: the new grant of client 'biller' on 'till.reciepts' matches no queue",
                        "did you mean 'till.receipts'?");
        assertThat(prune(mistyped)).doesNotContain("Warning");
    }

    @Test
    void aPatternAsALabelGetsAWarning() throws IOException {
        assertThat(done("diff", "queues: {m.*: {}}")).contains("Warning: this creates one queue named 'm.*'");
    }

    @Test
    void anApplyGrantsFirstAndOutlivesTheLeader() throws Exception {
        String rest = "}\nscope: q*\nschedules: {@: {every: 366d, queue: q, item: x}}\ngrants: {@: {q: push}}";
        String yaml = LongStream.range(100, 400)
                .mapToObj(number -> ", q" + number + ": {rate: 1/s}")
                .collect(Collectors.joining("", "queues: {q: {}", rest.replace("@", "next")));
        try (TestCluster three = TestCluster.start(Distribution.ofSystemProperty(), ClusterSpec.inThisJvm(3));
                FtqClient client = FtqClient.connect(ClientOptions.of(three.addresses()))) {
            var leader = three.awaitLeader();
            InProcessFtq shell =
                    new InProcessFtq(UserEnvironment.at(home).with("FTQ_CONNECT", NodeAddress.join(three.addresses())));
            assertThat(run(shell, "apply --yes", "queues: {q: {}" + rest.replace("@", "former"))
                            .out())
                    .contains("access control is off", "Applied 3 changes.");
            FutureTask<Ended> apply = new FutureTask<>(() -> run(shell, "apply --prune --yes --deadline 60s", yaml));
            new Thread(apply).start();
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> apply.isDone()
                            || client.read(new SqsCommands.SqsDescribe(Label.of("q100")))
                                            .join()
                                            .outcome()
                                    instanceof Outcome.Applied);
            assertThat(shell.done("definitions", "export", "q"))
                    .as("granted, and not yet revoked")
                    .contains("former:\n    q: [push]", "next:\n    q: [push]");
            assertThat(apply.isDone()).isFalse();
            three.terminate(leader);

            Ended ended = apply.get();
            assertThat(ended.code()).as(ended.err()).isZero();
            assertThat(ended.out()).contains("- schedule former", "- grant former");
            assertThat(run(shell, "diff", yaml).out()).startsWith("No changes.");
        }
    }

    @Test
    void aPlanWarnsOfHarmAndIsAppliedAllTheSame() throws IOException {
        String old = "scope: harm.*\nqueues: {harm.old: {}}\ngrants: {harmed: {harm.old: take}}\n";
        String schedule = "schedules: {harm: {every: 366d, queue: harm.old, item: x}}";
        String renamed = old.replace(".old", ".new");
        assertThat(prune(old + schedule)).doesNotContain("Warning");
        done("queue push harm.old a b --delay 1h");

        assertThat(done("apply --yes", renamed))
                .contains("with its jobs (2 unfinished, 0 dead)")
                .doesNotContain("Warning");
        assertThat(done("diff", renamed.replace("new: take", "*: take"))).doesNotContain("revokes");
        assertThat(prune(renamed))
                .contains(
                        "Warning: --prune removes schedule 'harm' of queue 'harm.old', which the file does not list",
                        "Warning: --prune revokes a right of client 'harmed' on queue 'harm.old', which the file does not list",
                        "Warning: --prune revokes take of client 'harmed' while jobs wait in queue 'harm.old' (2)",
                        "Applied 2 changes.");

        done("queue pause harm.new");
        assertThat(done("diff", renamed)).doesNotContain("Warning");
        for (String changed : List.of(
                renamed.replace("{}", "{rate: 1/s}"),
                renamed.replace("take", "[take, push]"),
                renamed + schedule.replace(".old", ".new"))) {
            assertThat(done("diff", changed)).containsOnlyOnce("Warning: queue 'harm.new' is paused");
        }
        assertThat(done("diff", "queues: {'${ENV}': {}, x-usual: {}}"))
                .contains("'${ENV}' is used as written", "belongs at the top level");
    }
}
