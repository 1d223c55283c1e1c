package org.ftqueue.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.certificate.TestCompany.QUEUES;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import org.ftqueue.certificate.TestCompany;
import org.junit.jupiter.api.Test;

/** Two clusters have one CA. The trust manager fails the handshake with the wrong one, before an access key is sent. */
class ExpectedClusterTest {
    private static final AccessKey OLD_KEY = AccessKey.of(new byte[AccessKey.RANDOM_BYTES]);

    private static Tls with(AccessKey key) throws IOException {
        return Tls.ofClient(TlsFiles.of(PemSource.text("ca.crt", TestCompany.certificates(QUEUES))), key);
    }

    private static void reach(Tls client, String cluster) throws CertificateException {
        X509Certificate[] chain = TestCompany.issue(
                        QUEUES,
                        "CN=n1,OU=nodes,O=" + cluster,
                        TestCompany.VALID,
                        TestCompany.SERVER_AUTH,
                        TestCompany.CLIENT_AUTH)
                .chain()
                .toArray(X509Certificate[]::new);
        client.trust().checkServerTrusted(chain, "UNKNOWN");
    }

    @Test
    void aKeyKnowsTheClusterThatItWasMadeFor() throws Exception {
        Tls client = with(AccessKey.parse(OLD_KEY.forCluster("orders").text()));
        assertThatThrownBy(() -> reach(client, "test")).hasMessageContaining("was made for another one");
        reach(client, "orders");
        assertThat(client.clusterReached()).contains("orders");
    }

    @Test
    void aKeyOfAnEarlierReleaseStaysWithTheFirstCluster() throws Exception {
        Tls client = with(OLD_KEY);
        reach(client, "orders");
        assertThatThrownBy(() -> reach(client, "test")).hasMessageContaining("is in use with 'orders'");
    }

    /** A backup can be restored under another name. */
    @Test
    void aNameThatIsGivenDecides() throws Exception {
        Tls client = with(OLD_KEY.forCluster("orders")).inCluster("restored");
        assertThatThrownBy(() -> reach(client, "orders")).hasMessageContaining("not for 'restored'");
        reach(client, "restored");
    }
}
