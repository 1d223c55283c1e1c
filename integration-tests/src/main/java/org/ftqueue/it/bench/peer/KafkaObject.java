package org.ftqueue.it.bench.peer;

import java.beans.Expression;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** An object of Kafka's client. Its methods are called by name, since only the benchmark downloads that library, and the build does not. */
record KafkaObject(Object value) {
    /** Returns a class below {@code org.apache.kafka}, for its static methods and {@code new}. */
    static KafkaObject type(String name) throws ClassNotFoundException {
        return new KafkaObject(Class.forName("org.apache.kafka." + name));
    }

    static Object create(String type, Object... arguments) throws Exception {
        return type(type).get("new", arguments).value();
    }

    /** Returns a producer's callback that completes this future. */
    static Object callback(CompletableFuture<?> done) throws ClassNotFoundException {
        Class<?> callback = (Class<?>) type("clients.producer.Callback").value();
        return Proxy.newProxyInstance(
                callback.getClassLoader(), new Class<?>[] {callback}, (self, method, arguments) -> {
                    if (arguments[1] instanceof Exception failure) {
                        done.completeExceptionally(failure);
                    } else {
                        done.complete(null);
                    }
                    return null;
                });
    }

    KafkaObject get(String method, Object... arguments) throws Exception {
        return new KafkaObject(Objects.requireNonNull(call(method, arguments), method));
    }

    @Nullable
    Object call(String method, Object... arguments) throws Exception {
        return new Expression(value, method, arguments).getValue();
    }
}
