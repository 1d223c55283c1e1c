package org.ftqueue.shell.container;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * An unpacked image archive, read as the tools that load images do: index, manifest, config and layers, each found by its
 * SHA-256 (OCI image layout 1.0).
 */
record ImageLayout(Path directory) {
    /** What a tool would refuse; empty for an image that is whole. */
    List<String> problems() throws IOException {
        List<String> problems = new ArrayList<>();
        if (!json("oci-layout").equals(Map.of("imageLayoutVersion", "1.0.0"))) {
            problems.add("oci-layout names no version 1.0.0");
        }
        List<Map<String, Object>> descriptors = new ArrayList<>(list(json("index.json"), "manifests"));
        if (descriptors.size() != 1) {
            problems.add("index.json has " + descriptors.size() + " images");
        }
        problems.addAll(differences(descriptors));
        if (!problems.isEmpty()) {
            return problems;
        }
        descriptors = new ArrayList<>(layers());
        descriptors.add(map(manifest(), "config"));
        problems.addAll(differences(descriptors));
        if (!problems.isEmpty()) {
            return problems;
        }
        List<String> contents = new ArrayList<>();
        for (Map<String, Object> layer : layers()) {
            try (InputStream content = openLayer(layer)) {
                contents.add("sha256:" + sha256(content));
            }
        }
        Object announced = map(config(), "rootfs").get("diff_ids");
        if (!contents.equals(announced)) {
            problems.add("the layers are " + contents + ", and the config has " + announced);
        }
        return problems;
    }

    private List<String> differences(List<Map<String, Object>> descriptors) throws IOException {
        List<String> problems = new ArrayList<>();
        for (Map<String, Object> descriptor : descriptors) {
            Path blob = blob(descriptor);
            if (!Files.exists(blob)) {
                problems.add(blob.getFileName() + " is missing");
                continue;
            }
            try (InputStream bytes = Files.newInputStream(blob)) {
                if (!blob.endsWith(sha256(bytes))) {
                    problems.add(blob.getFileName() + " has other bytes than its name says");
                }
            }
            if (((Number) descriptor.get("size")).longValue() != Files.size(blob)) {
                problems.add(blob.getFileName() + " has " + Files.size(blob) + " bytes, not " + descriptor.get("size"));
            }
        }
        return problems;
    }

    Map<String, Object> manifest() throws IOException {
        return parse(blob(list(json("index.json"), "manifests").get(0)));
    }

    Map<String, Object> config() throws IOException {
        return parse(blob(map(manifest(), "config")));
    }

    /** Lowest first. */
    List<Map<String, Object>> layers() throws IOException {
        return list(manifest(), "layers");
    }

    Path blob(Map<String, Object> descriptor) {
        String digest = (String) descriptor.get("digest");
        return directory.resolve("blobs").resolve(digest.replace(':', '/'));
    }

    /** The tar file that a layer is. */
    InputStream openLayer(Map<String, Object> layer) throws IOException {
        return new GZIPInputStream(Files.newInputStream(blob(layer)));
    }

    private Map<String, Object> json(String file) throws IOException {
        return parse(directory.resolve(file));
    }

    /** JSON is YAML, and the project has a parser of that. */
    @SuppressWarnings("unchecked")
    static <T> T parse(Path file) throws IOException {
        return (T) new Load(LoadSettings.builder().build()).loadFromString(Files.readString(file));
    }

    @SuppressWarnings("unchecked")
    static Map<String, Object> map(Map<String, Object> parent, String key) {
        return (Map<String, Object>) parent.get(key);
    }

    @SuppressWarnings("unchecked")
    static List<Map<String, Object>> list(Map<String, Object> parent, String key) {
        return (List<Map<String, Object>>) parent.get(key);
    }

    private static String sha256(InputStream bytes) throws IOException {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes.readAllBytes()));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    /** All files of the image that no descriptor leads to. */
    Stream<Path> blobs() throws IOException {
        return Files.list(directory.resolve("blobs/sha256"));
    }
}
