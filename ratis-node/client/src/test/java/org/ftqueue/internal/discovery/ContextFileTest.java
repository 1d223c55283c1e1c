package org.ftqueue.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Python's test_context.py opens the same fixture, which must never change. */
class ContextFileTest {
    static final Path FIXTURE = Path.of("src/test/resources/format-1.context");
    static final AccessKey KEY = new AccessKey("ftqkey_00000000_" + "1".repeat(64));

    private final Path file;
    private final String text;

    ContextFileTest(@TempDir Path directory) throws IOException {
        this.file = directory.resolve("shop.context");
        this.text = Files.readString(FIXTURE);
    }

    static Tls assertIsTheFixture(List<NodeAddress> nodes) {
        assertThat(nodes).hasToString("[a.example:7201, [::1]:7202]");
        Tls tls = nodes.get(1).tls().orElseThrow();
        assertThat(tls.key()).contains(KEY);
        assertThat(tls.identity().authorities()).hasSize(1);
        return tls;
    }

    @Test
    void theWriterGivesTheFixtureToItsOwnerAlone() throws IOException {
        ContextFile read = ContextFile.read(FIXTURE);
        Tls tls = assertIsTheFixture(read.nodes());
        Files.writeString(file, "what was there before");

        ContextFile.ofKey("prod", "shop", read.addresses(), tls.identity().authorities(), KEY)
                .write(file);

        assertThat(Files.readString(file)).isEqualTo(text);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void itSurvivesWindowsIndentationAndLinesOfLaterReleases(Charset encoding) throws IOException {
        String changed = text.replace("cluster:", "colour: blue\ncluster:").replace("\n", " \r\n  ");
        Files.writeString(file, "\uFEFF" + changed, encoding);
        assertIsTheFixture(ContextFile.read(file).nodes());
    }

    @Test
    void itsTextMayHaveEscapedLineBreaks() throws IOException {
        assertIsTheFixture(
                ContextFile.parse("a variable", text.replace("\n", "\\n")).nodes());
    }

    /** Kubernetes changes a secret by turning a link. */
    @Test
    void aNewKeyIsFollowedAndAHalfWrittenFileIsNot() throws IOException {
        Files.createSymbolicLink(file, FIXTURE.toAbsolutePath());
        Tls tls = assertIsTheFixture(ContextFile.read(file).nodes());
        AccessKey next = new AccessKey(KEY.text().replace('1', '2'));

        Files.delete(file);
        Files.writeString(file, text.substring(0, text.indexOf("111")));
        assertThat(tls.key()).contains(KEY);
        ContextFile.read(FIXTURE).with(ContextFile.Key.ACCESS_KEY, next.text()).write(file);
        assertThat(tls.key()).contains(next);
    }

    @Test
    void eachDamageIsNamedWithoutTheKey() {
        Map.of(
                        KEY.text(),
                        "is not a context",
                        text.replace("context: 1", "context: 2"),
                        "another format than 1",
                        text.replace('\n', ' '),
                        "restore its line breaks",
                        text + text,
                        "a file holds one context",
                        text.substring(0, text.indexOf("-----")),
                        "has no certificate",
                        text.replaceFirst("access-key.*\n", ""),
                        "neither an access key nor a private key",
                        text.replace("a.example:7201", KEY.text()),
                        "is not an address",
                        text.replace("111\n", "\n"),
                        "the access key is not valid",
                        text.replace("cluster:", "access-key-file: other.key\ncluster:"),
                        "only for the contexts that ftq remembers",
                        text + " ".repeat(ContextFile.MAX_BYTES),
                        "longer than 65536 bytes")
                .forEach((content, message) -> assertThatThrownBy(
                                () -> ContextFile.read(Files.writeString(file, content)))
                        .hasMessageContaining(file.toString())
                        .hasMessageContaining(message)
                        .hasMessageNotContaining("1".repeat(16)));
    }
}
