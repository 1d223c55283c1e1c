package org.ftqueue.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ValueTypeTest {
    @Test
    void aKeyWithAUnitAcceptsOtherUnitsWithinItsRange() {
        assertThat(ValueType.whole(50, 60_000, "ms").parse().apply("1.5s")).contains(1_500);
        assertThat(ValueType.whole(50, 60_000, "ms").parse().apply("2m")).isEmpty();
        assertThat(ValueType.whole(1, 1 << 20, "MiB").parse().apply("2 GiB")).contains(2_048);
        assertThat(QueueLimit.type("bytes").parse().apply("9 GB")).contains(new QueueLimit(9_000_000_000L));
        assertThat(QueueLimit.type("items").parse().apply("9k")).isEmpty();
    }
}
