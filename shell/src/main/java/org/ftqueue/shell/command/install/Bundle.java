package org.ftqueue.shell.command.install;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;
import org.ftqueue.api.NodeId;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.tls.IdentityFile;
import org.ftqueue.tls.PemSource;
import org.ftqueue.tls.TlsFiles;

/**
 * All that one machine needs to become a node, as one JSON object. It is a secret.
 *
 * @param founder     whether the node may found the cluster
 * @param certificate the node's private key, its certificate and the CA's, as PEM
 */
record Bundle(NodeId node, boolean founder, ConfigurationText configuration, String certificate) {
    static final String SUFFIX = ".bundle";

    private static final int FORMAT = 1;
    private static final String FORMAT_FIELD = "ftqueueBundle";
    private static final JsonFactory JSON = new JsonFactory();

    /** @throws Failure if it would be too large to be read again */
    String text() throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text).useDefaultPrettyPrinter()) {
            json.writeStartObject();
            json.writeNumberField(FORMAT_FIELD, FORMAT);
            json.writeStringField("node", node.value());
            json.writeBooleanField("founder", founder);
            json.writeStringField("configuration", configuration.text());
            json.writeStringField("certificate", certificate);
            json.writeStringField("crc32c", checksum());
            json.writeEndObject();
        }
        if (text.toString().getBytes(StandardCharsets.UTF_8).length >= OwnFiles.MAX_BYTES) {
            throw Failure.configuration("a bundle would be larger than 1 MiB; shorten " + configuration.source());
        }
        return text + "\n";
    }

    private String checksum() {
        CRC32C crc = new CRC32C();
        crc.update(String.join("\n", node.value(), Boolean.toString(founder), configuration.text(), certificate)
                .getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }

    /**
     * Reads a bundle. No message quotes its content.
     *
     * @param source what messages call it
     * @throws Failure if it is none, is damaged, or has a newer format
     */
    static Bundle read(String source, InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(OwnFiles.MAX_BYTES + 1);
        if (bytes.length > OwnFiles.MAX_BYTES) {
            throw Failure.configuration(
                    source + " is larger than 1 MiB, so it is no bundle; name a file that 'ftq init' has written");
        }
        Map<String, String> fields = fields(bytes);
        String format = fields.getOrDefault(FORMAT_FIELD, "");
        if (!format.matches("[0-9]{1,9}")) {
            throw Failure.configuration(
                    source + " is no bundle; name a file that 'ftq init' has written, such as n1" + SUFFIX);
        }
        if (Integer.parseInt(format) > FORMAT) {
            throw Failure.configuration(source + " has format " + format + ", and this version reads format " + FORMAT
                    + "; install the version of FTQueue that has written it");
        }
        Failure damaged = Failure.configuration(source + " is incomplete or was changed; copy it again. To change a"
                + " setting, edit cluster.yaml beside the original, and repeat 'ftq init'");
        if (!fields.getOrDefault("node", "").matches("n[1-9][0-9]{0,3}")) {
            throw damaged;
        }
        Bundle bundle = new Bundle(
                NodeId.parse(fields.getOrDefault("node", "")),
                Boolean.parseBoolean(fields.get("founder")),
                new ConfigurationText(source, fields.getOrDefault("configuration", "")),
                fields.getOrDefault("certificate", ""));
        if (!bundle.checksum().equals(fields.get("crc32c"))) {
            throw damaged;
        }
        return bundle;
    }

    /** Returns the fields up to the first mistake. The parser's message could quote the key. */
    private static Map<String, String> fields(byte[] bytes) throws IOException {
        Map<String, String> fields = new HashMap<>();
        try (JsonParser json = JSON.createParser(new String(bytes, StandardCharsets.UTF_8).replace("\uFEFF", ""))) {
            json.nextToken();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                json.nextToken();
                fields.put(name, json.getText());
            }
            return fields;
        } catch (JacksonException incomplete) {
            return fields;
        }
    }

    IdentityFile identity() throws IOException {
        return IdentityFile.read(TlsFiles.of(PemSource.text(configuration.source(), certificate)));
    }

    /** Without the key. */
    @Override
    public String toString() {
        return "bundle of " + node;
    }
}
