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
import java.nio.file.Path;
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
import java.util.stream.Stream;
import org.ftqueue.Slow;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The package tree is the architecture: who may know whom, and who may touch time, chance, sockets and the disk. */
@Slow
class ArchitectureTest {
    private static final String ROOT = "org.ftqueue.";
    private static final String QUEUE = ROOT + "statemachine.queue";
    private static final int FEWEST_CLASSES = 90;

    /** The published types of the client call these internals, which take and return published types. */
    private static final String[] CLIENT = Stream.of(
                    "client",
                    "internal.calls",
                    "internal.chat",
                    "internal.connection",
                    "internal.discovery",
                    "internal.worker")
            .map(name -> ROOT + name)
            .toArray(String[]::new);

    /** The packages that reach the machine. */
    private static final String[] ENVIRONMENT = {ROOT + "internal.env", ROOT + "env", ROOT + "lab.sequencer.net"};

    /** What the compiler of {@code ftqueue.proto} writes: nobody's work here, and for the gRPC server only. */
    private static final String GENERATED = ROOT + "grpc.v1.";

    /**
     * The packages of each module. A row has a package, which includes those below it that have no row, and the packages that it may
     * import. A line that begins with a space continues the row.
     */
    private static final Map<String, Map<String, List<String>>> MODULES = Map.of(
            "client",
            rows("""
                    api: internal.text
                    tls: internal.text internal.tls
                    client: api tls internal.calls internal.chat internal.connection internal.discovery internal.env
                      internal.queue internal.text internal.wire internal.worker
                    internal:
                    internal.text:
                    internal.tls: tls
                    internal.cluster: api
                    internal.queue: api
                    internal.env: api tls internal.tls
                    internal.wire: api internal.cluster internal.queue internal.text
                    internal.udp: api internal.env internal.wire
                    internal.discovery: client tls internal.env internal.tls
                    internal.connection: api client tls internal internal.cluster internal.env internal.queue internal.tls
                      internal.udp internal.wire
                    internal.chat: api client internal.connection internal.env internal.wire
                    internal.worker: api client tls internal.cluster internal.connection internal.env internal.queue
                      internal.text internal.wire
                    internal.calls: api client internal.connection internal.queue internal.wire internal.worker
                    """),
            "core",
            rows("""
                    report: VALUES internal.text
                    wire: VALUES internal.wire
                    ordering: VALUES internal
                    schedule: VALUES WIRE
                    statemachine: VALUES WIRE ordering schedule
                    waits: VALUES WIRE
                    inprocess: VALUES WIRE client internal.connection internal.env
                    """),
            "server",
            rows("""
                    text: internal.text
                    env: VALUES TLS internal.env
                    certificate: ENV
                    config: VALUES TEXT TLS
                    records: VALUES WIRE ENV TEXT schedule
                    view: VALUES WIRE TEXT
                    observe: VALUES TEXT
                    observe.failure: VALUES WIRE TEXT
                    admin: VALUES WIRE TLS client internal.connection internal.env
                    ordering.space: VALUES ENV config ordering
                    ordering.leader: VALUES WIRE ENV config observe ordering ordering.space schedule
                    ordering.raft: VALUES WIRE ENV TEXT TLS config observe ordering ordering.leader ordering.space
                    edge: VALUES WIRE ENV TLS config observe ordering schedule waits
                    edge.grpc: VALUES WIRE ENV TLS client edge inprocess waits
                    edge.http: VALUES WIRE ENV TEXT TLS edge observe observe.failure view
                    edge.sqs.action: VALUES WIRE
                    edge.sqs.json: VALUES WIRE TEXT edge.http edge.sqs.action records view
                    edge.sqs: VALUES WIRE ENV TLS client config edge edge.http edge.sqs.action edge.sqs.json inprocess
                      internal.connection waits
                    node: VALUES WIRE ENV TEXT TLS admin client config edge edge.grpc edge.http edge.sqs edge.sqs.action
                      internal observe ordering ordering.leader ordering.raft ordering.space schedule statemachine view
                    offline: VALUES WIRE ENV TEXT config edge node observe ordering ordering.raft schedule statemachine
                    """),
            "labs",
            rows("""
                    lab.page:
                    lab.spacetime: VALUES
                    lab.clock: VALUES WIRE ENV TEXT config observe lab.page lab.spacetime
                    lab.causal: VALUES
                    lab.causal.config: TEXT config
                    lab.causal.check: lab.causal
                    lab.causal.wire: VALUES WIRE lab.causal lab.causal.config
                    lab.causal.client: VALUES WIRE ENV client lab.causal lab.causal.wire
                    lab.causal.log: WIRE ENV lab.causal lab.causal.wire
                    lab.causal.record: VALUES ENV TEXT lab.causal lab.causal.check lab.spacetime
                    lab.causal.node: VALUES WIRE ENV lab.causal lab.causal.config lab.causal.log lab.causal.record
                      lab.causal.wire
                    lab.sequencer.config: VALUES config
                    lab.sequencer.net: ENV
                    lab.sequencer: VALUES WIRE ENV ordering lab.sequencer.net
                    lab.sequencer.node: VALUES WIRE ENV client internal.connection node observe ordering statemachine
                      lab.sequencer lab.sequencer.config lab.sequencer.net
                    """),
            "outbox",
            rows("""
                    outbox.relay: api client internal.env internal.queue internal.text internal.wire internal.worker
                    outbox.once: api client internal.env internal.queue internal.text internal.wire internal.worker
                      outbox.relay
                    outbox: api client internal.worker outbox.once outbox.relay
                    """),
            "testing",
            rows("""
                    testing: VALUES WIRE client inprocess internal.connection internal.env internal.worker ordering
                      schedule statemachine waits
                    """));

    private static final Map<String, List<String>> MAY_IMPORT = new TreeMap<>();

    static {
        MODULES.values().forEach(MAY_IMPORT::putAll);
    }

    /** The folders below {@code ordering.raft} through which nodes talk, and which of the others each may use. */
    private static final Map<String, List<String>> BETWEEN_NODES = Map.of(
            "rpc", List.of(),
            "rules", List.of("rpc"),
            "guard", List.of("rpc", "rules"),
            "tcp", List.of("rpc", "guard"),
            "grpc", List.of("rpc", "guard"));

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
            Map.entry("internal.tls", List.of("javax.naming.", "javax.net.ssl.", "javax.security.auth.")),
            Map.entry("internal.env", List.of("io.netty.", "javax.crypto.", "javax.net.ssl.")),
            Map.entry("env", List.of("io.netty.", "javax.net.ssl.")),
            Map.entry("lab.sequencer", List.of("org.slf4j.")),
            Map.entry("lab.sequencer.net", List.of("io.netty.")),
            Map.entry("lab.causal.node", List.of("org.slf4j.")),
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
            Map.entry("view", List.of("com.fasterxml.jackson.core.")),
            Map.entry("records", List.of("com.fasterxml.jackson.core.")),
            Map.entry("statemachine", List.of("org.pcollections.", "com.google.re2j.")),
            Map.entry("config", List.of("org.snakeyaml.")),
            Map.entry("outbox", List.of("javax.sql.")),
            Map.entry("outbox.once", List.of("javax.sql.")),
            Map.entry("outbox.relay", List.of("javax.sql.")),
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

    /** Reads a table. A word in capitals stands for packages that belong together, of which the client has the first. */
    private static Map<String, List<String>> rows(String table) {
        Map<String, List<String>> rows = new TreeMap<>();
        table.replace("\n ", "")
                .replace("VALUES", "api internal.cluster internal.queue report")
                .replace("WIRE", "internal.wire wire")
                .replace("ENV", "internal.env env")
                .replace("TEXT", "internal.text text")
                .replace("TLS", "tls internal.tls")
                .lines()
                .map(line -> List.of(line.split(":? +|:")))
                .forEach(words -> rows.put(words.get(0), words.subList(1, words.size())));
        return rows;
    }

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

    /** Maven then keeps the core without Ratis, and the server without the labs. */
    @Test
    void everyPackageIsInTheModuleOfItsRow() {
        for (JavaClass type : code) {
            String source = "src/main/java/" + type.getPackageName().replace('.', '/') + "/package-info.java";
            assertThat(MODULES.entrySet())
                    .filteredOn(module -> module.getValue().containsKey(row(type.getPackageName())))
                    .as(type.getName())
                    .singleElement()
                    .satisfies(module -> assertThat(Path.of("../ratis-node", module.getKey(), source))
                            .exists());
        }
    }

    @Test
    void thePackageOfTheClientHasOnlyPublishedTypes() {
        check(classes()
                .that()
                .resideInAnyPackage(ROOT + "client", ROOT + "tls")
                .and()
                .areTopLevelClasses()
                .and()
                .doNotHaveSimpleName("package-info")
                .should()
                .bePublic());
    }

    @Test
    void neitherTransportUsesTheOtherAndTheGuardsUseNone() {
        String raft = ROOT + "ordering.raft.";
        BETWEEN_NODES.forEach((name, below) -> check(noClasses()
                .that()
                .resideInAPackage(raft + name)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(BETWEEN_NODES.keySet().stream()
                        .filter(other -> !other.equals(name) && !below.contains(other))
                        .map(other -> raft + other)
                        .toArray(String[]::new))));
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
        assertThat(ClassCycles.largest(code.that(JavaClass.Predicates.resideInAnyPackage(CLIENT)), "org.ftqueue"))
                .hasSizeLessThanOrEqualTo(10);
        assertThat(ClassCycles.largest(code, ROOT + "internal.wire")).hasSizeLessThanOrEqualTo(10);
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
                .resideOutsideOfPackages(ENVIRONMENT)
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
                .resideOutsideOfPackage("org.ftqueue..tls")
                .and()
                .resideOutsideOfPackages(ENVIRONMENT)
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
                .resideOutsideOfPackages("org.ftqueue..tls", "org.ftqueue.certificate")
                .and()
                .resideOutsideOfPackages(ENVIRONMENT)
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
                .resideInAnyPackage(
                        ROOT + "api",
                        ROOT + "internal.cluster",
                        ROOT + "internal.queue",
                        ROOT + "report",
                        ROOT + "internal.wire",
                        ROOT + "wire")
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
        check(slices().assignedFrom(new PackageSlices(List.of(CLIENT))).should().beFreeOfCycles());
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
