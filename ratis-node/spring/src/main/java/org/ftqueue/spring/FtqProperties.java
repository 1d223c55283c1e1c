package org.ftqueue.spring;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.ftqueue.client.ClientOptions;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;

/** The properties below {@code ftqueue}; {@code spring-configuration-metadata.json} describes each. Only {@link TestContexts} sets {@code withoutCluster}. */
@ConfigurationProperties("ftqueue")
record FtqProperties(
        @DefaultValue List<String> connect,
        @Nullable String context,
        @DefaultValue("30s") Duration timeout,
        @DefaultValue("false") boolean inMemory,
        @DefaultValue("false") boolean withoutCluster,
        @DefaultValue Tls tls,
        @DefaultValue Workers workers,
        @DefaultValue Outbox outbox,
        @DefaultValue Once once) {
    static final String NO_CLUSTER =
            "a test reaches no cluster unless ftqueue.connect or ftqueue.context names one; add the"
                    + " test dependency org.ftqueue:ftqueue-test, which keeps jobs in memory";

    record Tls(
            @Nullable String certificate,
            @Nullable String privateKey,
            @Nullable String authority,
            @Nullable String accessKey,
            @Nullable String clusterName) {
        @Override
        public String toString() {
            return "[secret]";
        }
    }

    record Workers(
            @DefaultValue("true") boolean enabled,
            @DefaultValue("20s") Duration shutdownGrace) {}

    record Outbox(
            @DefaultValue("true") boolean enabled,
            @DefaultValue("true") boolean createTables,
            @DefaultValue("50ms") Duration poll) {}

    record Once(
            @DefaultValue("7d") @DurationUnit(ChronoUnit.DAYS)
            Duration keep,

            @DefaultValue List<String> schemas) {}

    FtqProperties {
        if (timeout.toMillis() < 1 || timeout.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("ftqueue.timeout must be from 1ms to 1d, such as 30s");
        }
    }

    /** Returns the client's options. A property takes the place of the client's environment variable. Reads files. */
    ClientOptions clientOptions(Map<String, String> environment) {
        Map<String, @Nullable String> given = new HashMap<>();
        given.put("ftqueue.connect", String.join(",", connect));
        given.put("ftqueue.context", context);
        given.put("ftqueue.tls.certificate", tls.certificate());
        given.put("ftqueue.tls.private-key", tls.privateKey());
        given.put("ftqueue.tls.authority", tls.authority());
        given.put("ftqueue.tls.access-key", tls.accessKey());
        given.put("ftqueue.tls.cluster-name", tls.clusterName());
        Map<String, String> variables = new HashMap<>(environment);
        if (!String.join("", connect).isBlank() || (context != null && !context.isBlank())) {
            variables.keySet().removeAll(List.of("FTQ_CONNECT", "FTQ_CONTEXT"));
        }
        given.forEach((property, value) -> {
            if (value != null && !value.isBlank()) {
                variables.put(variable(property), value);
            }
        });
        try {
            return ClientOptions.fromEnvironment(variables).withDeadline(timeout);
        } catch (IllegalStateException e) {
            String message = String.valueOf(e.getMessage());
            for (String property : given.keySet()) {
                // A variable that is in effect keeps its name.
                String value = environment.get(variable(property));
                if (value == null || !value.equals(variables.get(variable(property)))) {
                    message = message.replace(variable(property), property);
                }
            }
            throw new IllegalStateException(message);
        }
    }

    /** A context may be given as text, with its key. */
    @Override
    public String toString() {
        return "the properties below ftqueue";
    }

    private static String variable(String property) {
        return "FTQ_"
                + property.substring(property.lastIndexOf('.') + 1)
                        .replace('-', '_')
                        .toUpperCase(Locale.ROOT);
    }
}
