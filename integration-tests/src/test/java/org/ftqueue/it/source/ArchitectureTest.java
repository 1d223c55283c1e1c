package org.ftqueue.it.source;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import java.io.Serializable;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.ftqueue.Slow;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The package tree is the architecture: who may know whom, and who may touch time, chance, sockets and the disk. */
@Slow
class ArchitectureTest {
    private static final String ROOT = "org.ftqueue.";
    private static final String QUEUE = ROOT + "statemachine.queue";
    private static final int FEWEST_CLASSES = 90;

    /** What the compiler of {@code ftqueue.proto} writes: nobody's work here, and for the gRPC server only. */
    private static final String GENERATED = ROOT + "grpc.v1.";

    /** Rows of the table: a package (and what is below it, unless that has a row of its own) and whom it may import. */
    private static final Map<String, List<String>> MAY_IMPORT = new TreeMap<>(Map.ofEntries(
            Map.entry("api", List.of("text")),
            Map.entry("wire", List.of("api", "text")),
            Map.entry("tls", List.of("text")),
            Map.entry("env", List.of("api", "tls")),
            Map.entry("text", List.of()),
            Map.entry("config", List.of("api", "text", "tls")),
            Map.entry("observe", List.of("api", "text")),
            Map.entry("observe.failure", List.of("api", "wire", "text")),
            Map.entry("ordering", List.of("api")),
            Map.entry("ordering.space", List.of("ordering", "api", "config", "env")),
            Map.entry(
                    "ordering.leader",
                    List.of("ordering", "ordering.space", "schedule", "api", "wire", "config", "env", "observe")),
            Map.entry(
                    "offline",
                    List.of(
                            "node",
                            "edge",
                            "ordering",
                            "ordering.raft",
                            "statemachine",
                            "schedule",
                            "api",
                            "wire",
                            "config",
                            "env",
                            "observe",
                            "text")),
            Map.entry(
                    "ordering.raft",
                    List.of(
                            "ordering",
                            "ordering.leader",
                            "ordering.space",
                            "api",
                            "wire",
                            "config",
                            "env",
                            "observe",
                            "text",
                            "tls")),
            Map.entry("ordering.sequencer", List.of("ordering", "api", "wire", "env", "observe")),
            Map.entry("schedule", List.of("api", "wire")),
            Map.entry("records", List.of("api", "env", "schedule", "text")),
            Map.entry("statemachine", List.of("ordering", "schedule", "api", "wire")),
            Map.entry("edge", List.of("api", "wire", "env", "config", "observe", "ordering", "schedule", "tls")),
            Map.entry("edge.grpc", List.of("edge", "api", "wire", "env", "client", "tls")),
            Map.entry("edge.http", List.of("edge", "api", "wire", "env", "observe", "observe.failure", "text", "tls")),
            Map.entry(
                    "edge.sqs",
                    List.of(
                            "edge",
                            "edge.http",
                            "edge.sqs.action",
                            "edge.sqs.json",
                            "api",
                            "wire",
                            "env",
                            "config",
                            "client",
                            "tls")),
            Map.entry("edge.sqs.action", List.of("api", "wire")),
            Map.entry("edge.sqs.json", List.of("edge.http", "edge.sqs.action", "records", "api", "wire", "text")),
            Map.entry("client", List.of("api", "wire", "config", "env", "text", "tls")),
            Map.entry("certificate", List.of("env")),
            Map.entry("outbox", List.of("api", "wire", "env", "client", "text")),
            Map.entry(
                    "testing", List.of("api", "wire", "env", "client", "edge", "ordering", "schedule", "statemachine")),
            Map.entry(
                    "lab.clock",
                    List.of("lab.spacetime", "lab.page", "api", "wire", "env", "config", "observe", "text")),
            Map.entry("lab.causal", List.of("api")),
            Map.entry("lab.causal.check", List.of("lab.causal")),
            Map.entry("lab.causal.client", List.of("lab.causal", "lab.causal.wire", "api", "wire", "env", "client")),
            Map.entry("lab.causal.log", List.of("lab.causal", "lab.causal.wire", "wire", "env")),
            Map.entry(
                    "lab.causal.node",
                    List.of(
                            "lab.causal",
                            "lab.causal.log",
                            "lab.causal.record",
                            "lab.causal.wire",
                            "api",
                            "wire",
                            "env",
                            "config",
                            "observe")),
            // Judged and drawn from what was written down.
            Map.entry(
                    "lab.causal.record",
                    List.of("lab.causal", "lab.causal.check", "lab.spacetime", "api", "env", "text")),
            Map.entry("lab.causal.wire", List.of("lab.causal", "api", "wire", "config")),
            // What the labs draw their runs with; they may import it.
            Map.entry("lab.spacetime", List.of("api")),
            Map.entry("lab.page", List.of()),
            Map.entry(
                    "node",
                    List.of(
                            "api",
                            "wire",
                            "env",
                            "config",
                            "observe",
                            "ordering",
                            "ordering.leader",
                            "ordering.raft",
                            "ordering.sequencer",
                            "ordering.space",
                            "schedule",
                            "statemachine",
                            "edge",
                            "edge.grpc",
                            "edge.http",
                            "edge.sqs",
                            "edge.sqs.action",
                            "client",
                            "text",
                            "tls"))));

    /** The packages of the queue core, and which of the others each may use. The package above them may use all. */
    private static final Map<String, List<String>> QUEUE_CORE = Map.ofEntries(
            Map.entry("store", List.of()),
            Map.entry("items", List.of("store")),
            Map.entry("state", List.of("store", "items")),
            Map.entry("delivery", List.of("store", "items", "state")),
            Map.entry("command", List.of("store", "items", "state", "delivery")),
            Map.entry("sqs", List.of("store", "items", "state", "delivery", "command")),
            Map.entry("view", List.of("store", "items", "state", "delivery", "command")),
            Map.entry("paging", List.of("store", "items", "state", "delivery")));

    /** Libraries beside the JDK that a row may use. */
    private static final Map<String, List<String>> LIBRARIES = Map.ofEntries(
            Map.entry("tls", List.of("javax.naming.", "javax.net.ssl.", "javax.security.auth.")),
            Map.entry("env", List.of("io.netty.", "javax.crypto.", "javax.net.ssl.")),
            Map.entry("certificate", List.of("javax.security.auth.x500.", "org.bouncycastle.")),
            Map.entry("text", List.of("org.snakeyaml.engine.v2.api.YamlUnicodeReader")),
            Map.entry("ordering.raft", List.of("org.apache.ratis.", "javax.net.ssl.")),
            Map.entry(
                    "edge.grpc",
                    List.of(
                            "io.grpc.",
                            "com.google.protobuf.",
                            "com.google.common.util.concurrent.",
                            "io.netty.",
                            GENERATED)),
            Map.entry("edge.http", List.of("io.netty.", "com.fasterxml.jackson.core.")),
            Map.entry("edge.sqs", List.of("com.fasterxml.jackson.core.", "javax.xml.stream.")),
            Map.entry("edge.sqs.action", List.of("com.fasterxml.jackson.core.")),
            Map.entry("edge.sqs.json", List.of("com.fasterxml.jackson.core.")),
            Map.entry("records", List.of("com.fasterxml.jackson.core.")),
            Map.entry("statemachine", List.of("org.pcollections.", "com.google.re2j.")),
            Map.entry("config", List.of("org.snakeyaml.")),
            Map.entry("outbox", List.of("javax.sql.")),
            Map.entry("testing", List.of("org.junit.jupiter.api.extension.")),
            Map.entry("observe", List.of("org.slf4j.", "io.micrometer.", "io.prometheus.metrics.model.")),
            Map.entry("lab.clock", List.of("org.snakeyaml.")),
            Map.entry("lab.page", List.of("com.fasterxml.jackson.core.")),
            Map.entry("lab.causal.record", List.of("com.fasterxml.jackson.core.")),
            Map.entry("node", List.of("com.sun.management.", "com.fasterxml.jackson.core.")));

    /** Beside the product: generated code, its shell, and these tests. */
    private static final List<String> OTHERS =
            List.of(GENERATED.replace('.', '/'), "org/ftqueue/shell/", "org/ftqueue/it/", "-tests.jar!");

    private static JavaClasses code;

    @BeforeAll
    static void read() {
        code = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(location -> OTHERS.stream().noneMatch(location::contains))
                .importPackages("org.ftqueue");
    }

    @Test
    void everyPackageHasItsRow() {
        assertThat(code.size()).isGreaterThan(FEWEST_CLASSES);
        Set<String> rows = new TreeSet<>();
        code.forEach(type -> rows.add(row(type.getPackageName())));
        assertThat(rows).as("every package has its row, every row its package").isEqualTo(MAY_IMPORT.keySet());
    }

    @Test
    void everyPackageImportsOnlyWhatItsRowAllows() {
        List<String> violations = new ArrayList<>();
        for (JavaClass type : code) {
            String from = row(type.getPackageName());
            type.getDirectDependenciesFromSelf().forEach(dependency -> {
                JavaClass target = dependency.getTargetClass().getBaseComponentType();
                if (!target.isPrimitive() && !allowed(from, target)) {
                    violations.add(from + " may not import " + target.getName() + ": " + dependency.getDescription());
                }
            });
        }
        assertThat(violations).isEmpty();
    }

    private static boolean allowed(String from, JavaClass target) {
        String name = target.getName();
        if (name.startsWith(ROOT) && !name.startsWith(GENERATED)) {
            String to = row(target.getPackageName());
            return to.equals(from) || MAY_IMPORT.get(from).contains(to);
        }
        return name.startsWith("java.")
                || name.startsWith("org.jspecify.")
                || LIBRARIES.getOrDefault(from, List.of()).stream().anyMatch(name::startsWith);
    }

    /** The longest row that the package is in or below. */
    private static String row(String packageName) {
        String inside = packageName.substring(ROOT.length());
        return MAY_IMPORT.keySet().stream()
                .filter(row -> inside.equals(row) || inside.startsWith(row + "."))
                .max(Comparator.comparingInt(String::length))
                .orElse(inside);
    }

    @Test
    void thePackagesOfTheQueueCoreUseOnlyThoseBelowThem() {
        check(classes()
                .that()
                .resideInAPackage(QUEUE + ".*..")
                .should()
                .resideInAnyPackage(inQueueCore(QUEUE_CORE.keySet())));
        QUEUE_CORE.forEach((name, below) -> check(noClasses()
                .that()
                .resideInAPackage(QUEUE + "." + name)
                .should()
                .dependOnClassesThat(JavaClass.Predicates.resideInAPackage(QUEUE + "..")
                        .and(JavaClass.Predicates.resideOutsideOfPackage(QUEUE + "." + name))
                        .and(JavaClass.Predicates.resideOutsideOfPackages(inQueueCore(below))))));
    }

    private static String[] inQueueCore(Collection<String> names) {
        return names.stream().map(name -> QUEUE + "." + name).toArray(String[]::new);
    }

    @Test
    void noCycleOfTheQueueCoreHasMoreThanTenClasses() {
        assertThat(ClassCycles.largest(code, QUEUE)).hasSizeLessThanOrEqualTo(10);
    }

    @Test
    void noTakeOrPopNamesAStorageFormOrALoad() {
        check(noClasses()
                .that()
                .haveNameMatching(QUEUE + "[.]\\w+[.](Takes|Pops|SqsReceives|SqsTasks)([$].*)?")
                .should()
                .accessTargetWhere(isNamed("(?i)" + QUEUE + "[^(]*(fresh|tracked|cold|disk|heap|chunk|load|want).*"))
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching(QUEUE + "[.](items[.](?!TimeOfDay|Deadline).*|store[.]ColdBody)"));
    }

    /** Otherwise a new order of delivery would wait for the disk at each item. */
    @Test
    void readAheadGetsTheOrderOfItemsFromTheCursor() {
        check(noClasses()
                .that()
                .haveNameMatching(QUEUE + "[.]paging[.](BacklogView|Upcoming|GroupLoads)([$].*)?")
                .should()
                .accessTargetWhere(isNamed(".*[.](DELIVERABLE|(firstReady|firstParts|trackedAfter|cold)[(].*)")));
    }

    /** So changing a frozen queue does not compile. */
    @Test
    void aViewOfAQueueLeadsToNothingThatCanBeChanged() {
        assertThat(changeableBehind(QUEUE + ".state.QueueView")).isEmpty();
        assertThat(changeableBehind(QUEUE + ".items.FreshList")).contains("FreshList", "FreshItems");
        check(noClasses()
                .that()
                .resideInAnyPackage(inQueueCore(List.of("view", "paging")))
                .should()
                .dependOnClassesThat(isOneOf(QUEUE + ".state.Queue"))
                .orShould()
                .accessTargetWhere(isNamed(".*QueueTable[.](write|create|destroy|set).*")));
    }

    /** Follows the results of public methods through the queue core. A method without a result that takes no output changes its object. */
    private static List<String> changeableBehind(String name) {
        List<JavaClass> reached = new ArrayList<>(List.of(code.get(name)));
        List<String> changeable = new ArrayList<>();
        for (int i = 0; i < reached.size(); i++) {
            for (JavaMethod method : reached.get(i).getMethods()) {
                if (method.getModifiers().contains(JavaModifier.PUBLIC)) {
                    method.getReturnType().getAllInvolvedRawTypes().stream()
                            .filter(type -> type.getName().startsWith(QUEUE) && !reached.contains(type))
                            .forEach(reached::add);
                    if (method.getRawReturnType().isEquivalentTo(void.class)
                            && !method.getFullName().matches(".*[(].*(DataOutputStream|WireWriter|Consumer).*")) {
                        changeable.add(method.getOwner().getSimpleName());
                    }
                }
            }
        }
        return changeable;
    }

    @Test
    void onlyTheBookkeepingWakesConsumersAndOnlyAQueueRemovesItsItems() {
        check(noClasses()
                .that()
                .doNotHaveSimpleName("Bookkeeping")
                .should()
                .accessTargetWhere(isNamed(".*[.]state[.](QueueChanges[.].*|Timers[.]note[(].*)")));
        check(noClasses()
                .that()
                .haveNameNotMatching(".*[.]state[.](Queue|Ledger|Spills)")
                .should()
                .accessTargetWhere(
                        isNamed(".*[.]state[.](Queue[.](unlink|[a-z]+ToPage)|(Totals|Ledger)[.]depart(All)?)[(].*")));
    }

    private static DescribedPredicate<JavaAccess<?>> isNamed(String pattern) {
        return DescribedPredicate.describe(
                pattern, access -> access.getTarget().getFullName().matches(pattern));
    }

    @Test
    void noCycleOfTheClientHasMoreThanTenClasses() {
        assertThat(ClassCycles.largest(code, ROOT + "client")).hasSizeLessThanOrEqualTo(10);
        assertThat(ClassCycles.largest(code, ROOT + "wire")).hasSizeLessThanOrEqualTo(10);
    }

    @Test
    void onlyTheRaftEngineKnowsRatis() {
        check(noClasses()
                .that()
                .resideOutsideOfPackage("org.ftqueue.ordering.raft..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.ratis.."));
    }

    /** A node checks the members in that class before it starts. */
    @Test
    void onlyOneClassReflectsOnRatis() {
        check(noClasses()
                .that()
                .resideInAPackage("org.ftqueue.ordering.raft..")
                .and()
                .haveNameNotMatching(".*[.]RatisInternals([$].*)?")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("java[.]lang[.]reflect[.].*|.*[.]RaftStorageImpl"));
    }

    /** Replicas with different limits would differ. */
    @Test
    void onlySimulationsLowerAFixedLimit() {
        check(noClasses().should().callMethod(ROOT + "statemachine.Replica", "limitGroupReferences", "long"));
    }

    @Test
    void orderingKnowsNothingOfSqs() {
        check(noClasses()
                .that()
                .resideInAPackage("org.ftqueue.ordering..")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("(?i).*sqs.*")
                .orShould()
                .accessTargetWhere(DescribedPredicate.describe(
                        "names SQS", access -> access.getName().matches("(?i).*sqs.*"))));
    }

    @Test
    void onlyOfflineToolsWriteTheFirstSnapshotOfACluster() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages("org.ftqueue.offline", "org.ftqueue.ordering.raft..")
                .should()
                .dependOnClassesThat(isOneOf(ROOT + "ordering.raft.InitialSnapshot")));
    }

    @Test
    void onlyTheEnvironmentTheGrpcPortsAndTheHttpCodecKnowNetty() {
        check(noClasses()
                .that()
                .resideOutsideOfPackage("org.ftqueue.env..")
                .and()
                .doNotHaveSimpleName("GrpcServer")
                .and()
                .haveNameNotMatching(".*\\.(GrpcPort|GrpcCallers|GrpcClientTls|HttpCodec)(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.netty..", "org.apache.ratis.thirdparty.io.netty.."));
    }

    /** A store on disk cannot give a body while a command runs. */
    @Test
    void onlyRepliesSearchesChunksAndSnapshotsReadTheBodiesOfItems() {
        check(
                noClasses()
                        .that()
                        .resideInAPackage(QUEUE + "..")
                        .and()
                        .resideOutsideOfPackage(QUEUE + ".store")
                        .and()
                        .haveNameNotMatching(
                                ".*[.](Result[$].*|RecordFormat|FreshItems|FreshList|QueueSnapshot|TextSearch|ItemPack|Spills)")
                        .should()
                        .accessTargetWhere(
                                DescribedPredicate.describe(
                                        "gives the bytes of a body",
                                        access -> access.getTarget()
                                                .getFullName()
                                                .matches(
                                                        ".*(ItemStore[.](copy|write)|BodyList[.]writeTo|writeBodiesTo|ItemCodec[.]items|QueueReplies[.](items|leasedItems))[(].*"))));
    }

    /** The rules of time zones differ between JDKs. */
    @Test
    void ofTheStateMachinesOnlyTheListingOfSchedulesKnowsCalendars() {
        check(noClasses()
                .that()
                .resideInAPackage("org.ftqueue.statemachine..")
                .and()
                .doNotHaveSimpleName("ScheduleListing")
                .should()
                .dependOnClassesThat(
                        isOneOf(ROOT + "schedule.DueTimes", ROOT + "schedule.Planner", "java.time.ZoneId")));
    }

    @Test
    void stateMachinesHaveNoThreadsAndNoCollectionWithoutAnOrder() {
        check(noClasses()
                .that()
                .resideInAPackage("org.ftqueue.statemachine..")
                .should()
                .dependOnClassesThat(isOneOf(
                        "java.util.HashMap",
                        "java.util.HashSet",
                        "java.util.IdentityHashMap",
                        "java.util.WeakHashMap",
                        "java.util.Hashtable",
                        "java.util.concurrent.ConcurrentHashMap",
                        "java.util.Random",
                        "java.util.concurrent.ThreadLocalRandom",
                        "java.util.concurrent.Executors",
                        "java.util.concurrent.ExecutorService",
                        "java.lang.Thread",
                        "java.lang.ThreadLocal",
                        "java.nio.file.Files",
                        "java.io.File",
                        "java.net.Socket")));
    }

    /** Their order changes from run to run, by design. */
    @Test
    void stateMachinesDoNotIterateOverImmutableSetsAndMaps() {
        check(noClasses()
                .that()
                .resideInAPackage("org.ftqueue.statemachine..")
                .should()
                .callMethodWhere(calls(Set.class, "of", "copyOf"))
                .orShould()
                .callMethodWhere(calls(Map.class, "of", "copyOf", "ofEntries"))
                .orShould()
                .callMethodWhere(calls(System.class, "identityHashCode")));
    }

    @Test
    void timeAndChanceComeThroughTheEnvironmentOnly() {
        check(noClasses()
                .that()
                // Certificates have their dates in wall time.
                .resideOutsideOfPackages("org.ftqueue.env..", "org.ftqueue.tls..")
                .should()
                .callMethodWhere(calls(System.class, "nanoTime", "currentTimeMillis"))
                .orShould()
                .callMethodWhere(calls(Math.class, "random"))
                .orShould()
                .callMethodWhere(calls(UUID.class, "randomUUID"))
                .orShould()
                .callMethodWhere(calls(Instant.class, "now"))
                .orShould()
                .callMethodWhere(calls(LocalDateTime.class, "now"))
                .orShould()
                .callMethodWhere(calls(Clock.class, "systemUTC", "systemDefaultZone"))
                .orShould()
                .dependOnClassesThat(isOneOf(
                        "java.util.Random",
                        "java.security.SecureRandom",
                        "java.util.concurrent.ThreadLocalRandom",
                        "java.util.SplittableRandom")));
        check(noClasses()
                .that()
                .resideOutsideOfPackages("org.ftqueue.env..", "org.ftqueue.tls..", "org.ftqueue.certificate")
                .should()
                .dependOnClassesThat(isOneOf("java.util.Date")));
    }

    @Test
    void nobodySleeps() {
        check(noClasses().should().callMethodWhere(calls(Thread.class, "sleep")));
    }

    @Test
    void nobodyPrintsToStandardOutputOrError() {
        check(noClasses().should().accessField(System.class, "out"));
        check(noClasses().should().accessField(System.class, "err"));
        check(noClasses().should().callMethodWhere(calls(Throwable.class, "printStackTrace")));
    }

    /** Exceptions and enums are serializable by birth; nothing uses it. */
    @Test
    void nothingTravelsByJavaSerialization() {
        check(noClasses()
                .should()
                .dependOnClassesThat(
                        isOneOf("java.io.ObjectInputStream", "java.io.ObjectOutputStream", "java.io.Externalizable")));
        check(noClasses()
                .that()
                .areNotAssignableTo(Throwable.class)
                .and()
                .areNotEnums()
                .should()
                .implement(Serializable.class));
    }

    @Test
    void wireRecordsAndVocabularyAreFinal() {
        check(classes()
                .that()
                .resideInAnyPackage("org.ftqueue.api", "org.ftqueue.wire")
                .and()
                .areNotInterfaces()
                .and()
                .areNotEnums()
                .and()
                // The compiler's tables for switches over enums.
                .doNotHaveModifier(JavaModifier.SYNTHETIC)
                .should()
                .haveModifier(JavaModifier.FINAL));
    }

    @Test
    void packagesDoNotKnowEachOtherInCircles() {
        check(slices().matching("org.ftqueue.(**)").should().beFreeOfCycles());
    }

    private static DescribedPredicate<JavaClass> isOneOf(String... names) {
        Collection<String> wanted = Arrays.asList(names);
        return DescribedPredicate.describe("are one of " + wanted, type -> wanted.contains(type.getName()));
    }

    private static DescribedPredicate<JavaAccess<?>> calls(Class<?> owner, String... methods) {
        Collection<String> wanted = Arrays.asList(methods);
        return DescribedPredicate.describe(
                owner.getSimpleName() + "." + wanted,
                call -> call.getTargetOwner().isAssignableTo(owner) && wanted.contains(call.getName()));
    }

    private static void check(ArchRule rule) {
        rule.check(code);
    }
}
