package org.ftqueue.certificate;

import java.util.List;

/** What a certificate may be used for. */
public enum Purpose {
    /** Nodes accept connections, and open some to each other. */
    NODE("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2"),
    CLIENT("1.3.6.1.5.5.7.3.2");

    private final List<String> extendedKeyUsages;

    Purpose(String... extendedKeyUsages) {
        this.extendedKeyUsages = List.of(extendedKeyUsages);
    }

    byte[] extendedKeyUsage() {
        return Der.sequence(extendedKeyUsages.stream().map(Der::identifier).toArray(byte[][]::new));
    }
}
