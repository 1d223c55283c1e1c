package org.ftqueue.it.source;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ftqueue.Slow;
import org.junit.jupiter.api.Test;

/** The folders of commands know what all commands are made of, and few of each other. */
@Slow
class ShellArchitectureTest {
    private static final String ROOT = "org.ftqueue.shell.";

    /** What all commands are made of. */
    private static final List<String> BASE =
            List.of("environment", "health", "render", "repl", "local", "interactive", "invocation", "targets");

    /** Rows of the table: a package, and which others of the shell it may import. */
    private static final Map<String, List<String>> MAY_IMPORT = new TreeMap<>(Map.ofEntries(
            Map.entry("environment", List.of()),
            Map.entry("health", List.of("environment")),
            Map.entry("render", List.of()),
            Map.entry("repl", List.of("environment", "render")),
            Map.entry("local", List.of("environment")),
            Map.entry("interactive", List.of("environment", "health", "render", "repl", "targets")),
            Map.entry("load", List.of("environment")),
            Map.entry("invocation", List.of("environment", "render", "local", "load", "app")),
            Map.entry("app", List.of("environment", "local")),
            Map.entry("jobfile", List.of("environment", "render", "invocation")),
            Map.entry("recording", List.of("environment", "render", "repl", "app", "invocation")),
            Map.entry("restore", List.of("environment", "render")),
            Map.entry("targets", List.of("environment", "health", "render", "local", "invocation")),
            commands("access", "command.cert"),
            commands("app", "app"),
            commands("backup", "jobfile", "restore"),
            commands("batch", "command.queue"),
            commands("bench", "load"),
            commands("cert"),
            commands("chaos", "app", "command.local"),
            commands("chat"),
            commands("cluster"),
            commands("completion"),
            commands("definitions", "command.definitions.file", "command.queue"),
            commands("definitions.file", "command.queue"),
            commands("doctor", "command.outbox"),
            commands("group", "command.queue"),
            commands("install", "command.cert"),
            commands("labs"),
            commands("labs.causal", "command.labs.causal.client", "command.local"),
            commands("labs.causal.client"),
            commands("labs.clocks"),
            commands("labs.report", "command.test", "recording"),
            commands("labs.sequencer", "command.cluster", "command.doctor", "command.local"),
            commands("load", "load"),
            commands("local", "app", "command.cert", "command.cluster", "restore"),
            commands("node", "command.install"),
            commands("outbox"),
            commands("queue", "app", "command.queue.load", "command.queue.repair", "jobfile"),
            commands("queue.load", "command.queue.repair", "jobfile"),
            commands("queue.repair"),
            commands("schedule", "command.queue"),
            commands("session"),
            commands("sqs"),
            commands("support", "command.cluster", "command.doctor"),
            commands("test", "recording"),
            commands("top"),
            commands("work", "command.work.route"),
            commands("work.route"),
            commands("worker")));

    /** The types of the labs, and the client's transport to a sequencer group. */
    private static final Pattern LAB =
            Pattern.compile("org\\.ftqueue\\.(lab|internal\\.udp|internal\\.wire\\.datagram)\\..*");

    private static final JavaClasses SHELL = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("org.ftqueue.shell");

    /** A folder of commands, and what it may import beside the base. */
    private static Map.Entry<String, List<String>> commands(String folder, String... others) {
        List<String> all = new ArrayList<>(BASE);
        all.addAll(Arrays.asList(others));
        return Map.entry("command." + folder, all);
    }

    /** The root of the tree, {@code command}, knows every folder; {@code packaging} and {@code training} use all of it. */
    private static boolean isRoot(String packageName) {
        return packageName.equals(ROOT + "command")
                || packageName.equals(ROOT + "packaging")
                || packageName.equals(ROOT + "training")
                || (packageName + ".").equals(ROOT);
    }

    @Test
    void everyPackageImportsOnlyWhatItsRowAllows() {
        List<String> violations = new ArrayList<>();
        for (JavaClass type : SHELL) {
            if (isRoot(type.getPackageName())) {
                continue;
            }
            String from = type.getPackageName().substring(ROOT.length());
            type.getDirectDependenciesFromSelf().stream()
                    .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                    .filter(target -> target.getName().startsWith(ROOT))
                    .map(JavaClass::getPackageName)
                    .filter(target -> isRoot(target) || !allowed(from, target.substring(ROOT.length())))
                    .forEach(target -> violations.add(type.getName() + " may not import " + target));
        }
        assertThat(violations).isEmpty();
    }

    private static boolean allowed(String from, String target) {
        return target.equals(from) || MAY_IMPORT.getOrDefault(from, List.of()).contains(target);
    }

    @Test
    void onlyTheCommandsOfTheLabsImportALab() {
        assertThat(SHELL.stream()
                        .filter(type -> !type.getName().startsWith(ROOT + "command.labs."))
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(dependency -> LAB.matcher(dependency
                                        .getTargetClass()
                                        .getBaseComponentType()
                                        .getName())
                                .matches())
                        .map(Dependency::getDescription))
                .isEmpty();
    }

    /** After Ctrl-C the methods of {@link Runtime} throw, which the shell would report as a bug. */
    @Test
    void onlyOneClassAddsAndRemovesShutdownHooks() {
        assertThat(SHELL.stream()
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(call -> call.getName().matches("(add|remove)ShutdownHook"))
                        .map(call -> call.getOriginOwner().getSimpleName()))
                .containsOnly("ShutdownHook");
    }

    /** A second reader of the limit or of the peers' silences would be a second rule for "cut off". */
    @Test
    void onlyNodeHealthDecidesThatAMemberIsCutOff() {
        // Doctor passes the timeout on, ClusterView looks a silence up, and HealthChecks prints it.
        assertThat(callersOf("ClusterView", "electionTimeout")).containsOnly("NodeHealth", "ClusterView", "Doctor");
        assertThat(callersOf("Peer", "lastHeardMillis")).containsOnly("NodeHealth", "ClusterView", "HealthChecks");
        // NodeTable prints the silence, and NodeRoles chooses a follower by it.
        assertThat(callersOf("ClusterView", "lastHeardMillis")).containsOnly("NodeHealth", "NodeTable", "NodeRoles");
    }

    @Test
    void everyInterfaceShowsTheFindingsOfOneFunction() {
        assertThat(callersOf("Health", "of"))
                .contains("StatusCommand", "ClusterHealth", "Doctor", "Overview", "ClusterSnapshot");
        assertThat(callersOf("Health", "<init>")).containsOnly("Health");
        assertThat(callersOf("NodeHealth", "<init>")).containsOnly("NodeHealth");
    }

    private static List<String> callersOf(String type, String member) {
        return SHELL.stream()
                .flatMap(caller -> caller.getAccessesFromSelf().stream())
                .filter(access -> access.getTargetOwner().getSimpleName().equals(type)
                        && access.getName().equals(member))
                .map(access -> access.getOriginOwner().getSimpleName())
                .toList();
    }

    /** {@code top} also needs the range of ids that a page covers. */
    @Test
    void oneClassPagesThroughQueues() {
        assertThat(SHELL.stream()
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(call -> call.getName().equals("lastId"))
                        .filter(call -> call.getTargetOwner().getPackageName().equals("org.ftqueue.api"))
                        .map(call -> call.getOriginOwner().getSimpleName()))
                .containsOnly("QueuePages", "ListedQueues");
    }

    /** A command declares what it is, as a {@code ReadingCommand} or with a {@code Trait}. */
    @Test
    void scriptsAndCompletionAskNoCommandForItsName() {
        assertThat(SHELL.stream()
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(call ->
                                call.getTargetOwner().getName().matches("picocli.CommandLine(.Model.CommandSpec)?"))
                        .filter(call -> call.getName().matches("name|qualifiedName|getCommandName"))
                        .map(call -> call.getOriginOwner().getPackageName()))
                .doesNotContain(ROOT + "repl", ROOT + "interactive");
    }

    @Test
    void everyPackageHasItsRow() {
        assertThat(SHELL.stream()
                        .map(JavaClass::getPackageName)
                        .filter(name -> !isRoot(name))
                        .map(name -> name.substring(ROOT.length()))
                        .collect(Collectors.toSet()))
                .isEqualTo(MAY_IMPORT.keySet());
    }

    @Test
    void packagesDoNotKnowEachOtherInCircles() {
        SlicesRuleDefinition.slices()
                .matching("org.ftqueue.(**)")
                .should()
                .beFreeOfCycles()
                .check(SHELL);
    }
}
