package org.ftqueue.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link DamagedBytesTest} damages what {@link Decoders} lists; this is why nothing is missing there. */
@Slow
class EveryDecoderTest {
    /** They tell one kind of bytes from all others, and have an answer for whatever comes. */
    private static final Set<String> TELL_APART = Set.of(
            "QueueOps.operationName",
            "QueueOps.find",
            "QueueOps.findNewest",
            "OpIndex.findNewest",
            "ChatCodec.isKnown",
            "AccessCodec.operationName",
            "ChatCodec.operationName",
            "ChatCodec.adds",
            "ChatCodec.createsAccount",
            "OutboxOps.isCheckpoint",
            "TaskName.of",
            "TransactionOps.isTransaction",
            "RequestList.wantsDetails");

    /** Parts of what is listed, public for another package. */
    private static final Set<String> PARTS = Set.of(
            "EnvelopeCodec.decode",
            "EnvelopeCodec.decodeWithoutFingerprint",
            "PacketBodies.address",
            "ItemCodec.attributes",
            "ItemCodec.holder",
            "BatchCodec.definition",
            // It reads only what a replica has written itself, as a part of an item.
            "CheckpointField.in",
            "GroupCodec.overrides",
            "GroupCodec.settings",
            "QueueFields.items",
            "QueueFields.label",
            "QueueFields.lease",
            "QueueFields.limits",
            "QueueFields.optionalLabel",
            "QueueFields.options",
            "QueueFields.ref",
            "SqsCodec.definition",
            "SqsCodec.tasks");

    /** Read by the state machine and by restores, whose tests damage them. */
    private static final List<String> SNAPSHOTS = List.of(
            "snapshot",
            "snapshot-3",
            "snapshot-3-level-3",
            "queues-snapshot-level-3",
            "queues-snapshot-chunks",
            "queues-snapshot-groups",
            "queues-snapshot-index",
            "chunk-of-items",
            "chunk-of-failed-items",
            "backlog-relist",
            "backlog-evict",
            "backlog-limit-search",
            "backlog-spill",
            "backlog-spill-bodies",
            "backlog-load",
            "backlog-load-bodies",
            "backlog-spill-group",
            "backlog-stall",
            "schedule-step",
            "schedules-snapshot",
            "chat-snapshot",
            "backup");

    /** Public methods of both packages {@code wire} that take bytes and nothing else. */
    private static Set<String> methodsThatTakeBytes() {
        Set<String> methods = new TreeSet<>();
        new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(location -> !location.contains("-tests.jar!"))
                .importPackages(WireReader.class.getPackageName(), EveryDecoderTest.class.getPackageName())
                .forEach(type -> Arrays.stream(type.reflect().getDeclaredMethods())
                        .filter(EveryDecoderTest::takesBytes)
                        .forEach(method -> methods.add(type.getSimpleName() + "." + method.getName())));
        return methods;
    }

    private static boolean takesBytes(Method method) {
        Class<?>[] parameters = method.getParameterTypes();
        return Modifier.isPublic(method.getModifiers())
                && Modifier.isStatic(method.getModifiers())
                && parameters.length == 1
                && (parameters[0] == byte[].class || parameters[0] == WireReader.class);
    }

    @Test
    void everyMethodThatTakesBytesIsListed() {
        Set<String> listed = new TreeSet<>(TELL_APART);
        listed.addAll(PARTS);
        for (Decoders decoder : Decoders.values()) {
            if (decoder != Decoders.STREAM) {
                listed.add(decoder.method());
            }
        }
        assertThat(methodsThatTakeBytes()).isEqualTo(listed);
    }

    @Test
    void everyGoldenFileIsASample() {
        Set<String> samples = new TreeSet<>(SNAPSHOTS);
        for (Decoders decoder : Decoders.values()) {
            samples.addAll(decoder.golden());
        }
        // DamagedDatagramsTest damages all golden datagrams; some payloads are samples here as well.
        samples.removeIf(name -> name.startsWith("datagrams/"));
        assertThat(samples).containsExactlyElementsOf(Golden.names(Path.of("../client/src/test/resources/golden")));
    }

    static Stream<Class<?>> vocabularies() {
        return Stream.of(
                ClientFrame.class,
                NodeFrame.class,
                QueueCommand.class,
                QueueCommand.Query.class,
                ChatCommand.class,
                ChatCommand.Query.class,
                AccessCommand.class,
                AccessCommand.Query.class);
    }

    @ParameterizedTest
    @MethodSource("vocabularies")
    void everyWordIsAmongTheSamples(Class<?> vocabulary) {
        Set<Class<?>> decoded = new HashSet<>();
        for (Decoders decoder : Decoders.values()) {
            decoder.samples()
                    .forEach(sample -> decoded.add(decoder.decode(sample).getClass()));
        }
        assertThat(decoded).containsAll(words(vocabulary).toList());
    }

    /** The records below a sealed interface. */
    private static Stream<Class<?>> words(Class<?> vocabulary) {
        return vocabulary.isSealed()
                ? Arrays.stream(vocabulary.getPermittedSubclasses()).flatMap(EveryDecoderTest::words)
                : Stream.of(vocabulary);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 100})
    void anyBytesHaveAName(int length) {
        Random random = new Random(Tier.seedOr(1));
        byte[] bytes = new byte[length];
        for (int opcode = 0; opcode < 256; opcode++) {
            random.nextBytes(bytes);
            if (length > 0) {
                bytes[0] = (byte) opcode;
            }
            assertThat(QueueOps.operationName(bytes)).isNotBlank();
            assertThat(ChatCodec.operationName(bytes)).isNotBlank();
            assertThat(AccessCodec.operationName(bytes)).isNotBlank();
            assertThat(ChatCodec.createsAccount(bytes)).isEqualTo(length > 0 && opcode == 1);
            assertThat(ChatCodec.adds(bytes)).isEqualTo(length > 0 && (opcode == 1 || opcode == 5));
        }
    }
}
