package org.ftqueue.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.wire.ChatCodec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever a message holds, what it asks for is understood, or refused in a line that fits a header. */
@Slow
class DamagedMessagesTest {
    private static final int ROUNDS = Integer.getInteger("ftq.damaged.messages", 30_000);
    private static final long SEED = Tier.seedOr(20_261_122);
    private static final int LONGEST_HINT = 1_000;

    /** It is a session, a label, a name, a pattern and a password. */
    private static final String TEXT = "1-2";

    private static final String LEASE = "1-2-3";
    private static final String CURSOR = "1_2_3";

    /** Names of fields. */
    private static final Set<String> LEASES = Set.of("lease", "ack", "reject");

    private static final Map<String, String> TEXTS = Map.of("cursor", CURSOR, "parent", CURSOR, "value", "[1]");

    private static final Map<String, Long> LONGS = Map.of("acknowledged_through", 1L, "period_millis", 3_000L);

    private static final ByteString LOGIN =
            ByteString.copyFrom(ChatCodec.encodeLogin(new LoginId(1, new Position(5, 0), 9)));

    /** Every method that makes something of a message. */
    static Stream<Method> decoders() {
        return Stream.of(
                        Requests.class,
                        ChatRequests.class,
                        WorkRequests.class,
                        ItemRequests.class,
                        JobRequests.class,
                        GroupMessages.class,
                        LongJobMessages.class,
                        WorkService.class,
                        ScheduleMessages.class)
                .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                .filter(method ->
                        !Modifier.isPrivate(method.getModifiers()) && Modifier.isStatic(method.getModifiers()))
                .filter(method -> Message.class.isAssignableFrom(method.getParameterTypes()[0]))
                // One that gets the command itself looks only at whose it is.
                .filter(method -> !List.of(method.getParameterTypes()).contains(QueueCommand.class));
    }

    @ParameterizedTest
    @MethodSource("decoders")
    void aMessageCutOrDamagedIsRefusedOrUnderstood(Method decoder) throws Exception {
        Message none = (Message)
                decoder.getParameterTypes()[0].getMethod("getDefaultInstance").invoke(null);
        byte[] whole = whole(none.newBuilderForType()).toByteArray();
        assertThat(decode(decoder, none, whole)).as("the whole message").isTrue();
        for (int length = 0; length < whole.length; length++) {
            decode(decoder, none, Arrays.copyOf(whole, length));
        }
        Random random = new Random(SEED);
        int understood = 0;
        for (int round = 0; round < ROUNDS; round++) {
            byte[] bytes = random.nextInt(4) == 0 ? new byte[random.nextInt(60)] : whole.clone();
            if (bytes.length != whole.length) {
                random.nextBytes(bytes);
            }
            for (int changes = 1 + random.nextInt(3); changes > 0 && bytes.length > 0; changes--) {
                byte[] extremes = {0, 1, 0x7F, (byte) 0x80, (byte) 0xFF, (byte) random.nextInt()};
                bytes[random.nextInt(bytes.length)] = extremes[random.nextInt(extremes.length)];
            }
            understood += decode(decoder, none, bytes) ? 1 : 0;
        }
        assertThat(understood).isBetween(1, ROUNDS - 1);
    }

    /** @return whether it was understood */
    private static boolean decode(Method decoder, Message none, byte[] bytes) throws Exception {
        Object[] arguments = new Object[decoder.getParameterCount()];
        for (int i = 1; i < arguments.length; i++) {
            arguments[i] = Map.<Class<?>, Object>of(long.class, 1L, boolean.class, false)
                    .getOrDefault(decoder.getParameterTypes()[i], Optional.empty());
        }
        try {
            arguments[0] = none.getParserForType().parseFrom(bytes);
            decoder.invoke(null, arguments);
            return true;
        } catch (InvalidProtocolBufferException noMessage) {
            return false;
        } catch (InvocationTargetException e) {
            String hint = e.getCause() instanceof IllegalArgumentException refused ? refused.getMessage() : "";
            if (hint.isBlank() || hint.contains("\n") || hint.length() > LONGEST_HINT) {
                throw new AssertionError(decoder + " fails on " + HexFormat.of().formatHex(bytes), e.getCause());
            }
            return false;
        }
    }

    private static Message whole(Message.Builder message) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (Set.of("every_millis", "push_until_done").contains(field.getName())) {
                // One would replace the cron expression, and the other refuses 'replace'.
                continue;
            } else if (field.isRepeated()) {
                message.addRepeatedField(field, value(message, field));
            } else {
                message.setField(field, value(message, field));
            }
        }
        return message.build();
    }

    private static Object value(Message.Builder message, FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> whole(message.newBuilderForField(field));
            case STRING -> LEASES.contains(field.getName()) ? LEASE : TEXTS.getOrDefault(field.getName(), TEXT);
            case BYTE_STRING -> LOGIN;
            case INT -> 3;
            case LONG -> LONGS.getOrDefault(field.getName(), 3L);
            case BOOLEAN -> true;
            case ENUM -> field.getEnumType().findValueByNumber(1);
            case FLOAT, DOUBLE -> throw new IllegalStateException("no request has a " + field);
        };
    }
}
