package org.ftqueue.it.bench.interfaces;

import static org.ftqueue.it.bench.interfaces.Operation.ONCE;
import static org.ftqueue.it.bench.interfaces.Operation.PUSH;
import static org.ftqueue.it.bench.interfaces.Operation.PUSH_ONE;
import static org.ftqueue.it.bench.interfaces.Operation.PUSH_TENANTS;
import static org.ftqueue.it.bench.interfaces.Operation.READ;
import static org.ftqueue.it.bench.interfaces.Operation.RELAY;
import static org.ftqueue.it.bench.interfaces.Operation.SEND;
import static org.ftqueue.it.bench.interfaces.Operation.TAKE;
import static org.ftqueue.it.bench.interfaces.Operation.WORK;

import java.util.Set;

/** An interface of the product. */
enum Column {
    JAVA("Java"),
    PYTHON("Python"),
    ASYNC("Python async"),
    FTQ("`ftq`"),
    JSON("JSON"),
    GRPC("gRPC"),
    SQS("SQS");

    final String title;

    Column(String title) {
        this.title = title;
    }

    /** Returns whether this interface has the operation of a row, on its servers. */
    boolean has(Row row) {
        Operation operation = row.operation();
        if (row.servers() == Row.Servers.SEQUENCER) {
            return this == JAVA || this == FTQ;
        }
        return switch (this) {
            case JAVA -> true;
            case PYTHON, ASYNC -> !Set.of(SEND, READ).contains(operation);
            case FTQ -> operation != ONCE && operation != Operation.PUSH_UNIQUE;
            case JSON ->
                Set.of(PUSH, PUSH_ONE, PUSH_TENANTS, Operation.PUSH_UNIQUE, Operation.LIST)
                        .contains(operation);
            case GRPC -> !Set.of(WORK, ONCE, RELAY, Operation.PUSH_UNIQUE).contains(operation);
            case SQS -> Set.of(PUSH, PUSH_ONE, PUSH_TENANTS, TAKE).contains(operation);
        };
    }
}
