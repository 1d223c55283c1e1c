package org.ftqueue.internal.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClientCertificatesTest {
    private final ClientCertificates certificates = new ClientCertificates();

    private void show(String client, int days) {
        certificates.shown(
                new ClientCertificates.Expiry(client, Instant.EPOCH.plus(Duration.ofDays(days)), Instant.EPOCH));
    }

    private Optional<String> firstAfter(int hours, String... connected) {
        return certificates
                .first(Instant.EPOCH.plus(Duration.ofHours(hours)), Set.of(connected))
                .map(ClientCertificates.Expiry::client);
    }

    @Test
    void aCertificateCountsUntilItIsRenewedOrItsClientHasBeenGoneForADay() {
        show("ann", 5);
        show("bob", 9);
        assertThat(firstAfter(0)).contains("ann");
        show("ann", 365);
        assertThat(firstAfter(24)).contains("bob");
        assertThat(firstAfter(26, "ann")).contains("ann");
        assertThat(firstAfter(26)).isEmpty();
    }

    @Test
    void beyondTheLimitTheLatestExpiryIsForgotten() {
        for (int days = 0; days <= ClientCertificates.MAX_CLIENTS; days++) {
            show("c" + days, days);
        }
        assertThat(firstAfter(0)).contains("c0");
        assertThat(firstAfter(26, "c" + ClientCertificates.MAX_CLIENTS)).isEmpty();
    }
}
