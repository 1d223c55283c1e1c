package org.ftqueue.internal.tls;

import static org.assertj.core.api.Assertions.assertThat;

import javax.security.auth.x500.X500Principal;
import org.ftqueue.internal.tls.CertificateName.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateNameTest {
    @Test
    void onlyTheUnitOfNodesMakesANode() {
        assertThat(of("CN=n1,OU=nodes,O=jobs")).isEqualTo(new CertificateName("jobs", Role.NODE, "n1"));
        assertThat(of("CN=n1,OU=clients,O=jobs")).isEqualTo(new CertificateName("jobs", Role.CLIENT, "n1"));
        assertThat(of("CN=n1,OU=Nodes,O=jobs,C=DE")).isEqualTo(new CertificateName("jobs", Role.OTHER, "n1"));
        assertThat(of("C=DE")).isEqualTo(new CertificateName("", Role.OTHER, ""));
        assertThat(of("CN=n1,OU=clients,OU=nodes,O=jobs").role()).isEqualTo(Role.CLIENT);
    }

    private static CertificateName of(String subject) {
        return CertificateName.of(new X500Principal(subject));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"billing", "OU=nodes", "a,OU=nodes", "a+OU=nodes", " a ", "\"a\"", "a\\", "#a", "Zoë <z@x>;"})
    void aNameSurvivesWhateverCharactersItHas(String name) {
        for (Role role : Role.values()) {
            CertificateName certificate = new CertificateName(name, role, name);
            assertThat(CertificateName.of(certificate.subject())).isEqualTo(certificate);
        }
    }

    @Test
    void aNameIsShownInOneLine() {
        assertThat(new CertificateName("jobs", Role.CLIENT, "a\nb\u001b[2J")).hasToString("client a?b?[2J");
        assertThat(new CertificateName("jobs", Role.CLIENT, "a".repeat(999)).toString())
                .hasSizeLessThan(120);
    }
}
