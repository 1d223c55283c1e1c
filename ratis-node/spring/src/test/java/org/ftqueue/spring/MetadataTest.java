package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.lang.reflect.Parameter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.DefaultValue;

class MetadataTest {
    @Test
    void completionAndTheManualHaveEachPropertyWithItsDefault() throws IOException {
        Map<String, String> described = new TreeMap<>();
        new ObjectMapper()
                .readTree(Files.readString(Path.of("src/main/resources/META-INF/spring-configuration-metadata.json")))
                .get("properties")
                .forEach(each -> described.put(
                        each.get("name").asText(),
                        each.get("type").asText() + " "
                                + each.path("defaultValue").asText()));
        assertThat(Files.readString(Path.of("../docs/reference/spring.md"))).contains(described.keySet());
        described.remove("management.health.ftqueue.enabled");
        Map<String, String> bound = properties("ftqueue", FtqProperties.class);
        bound.remove("ftqueue.without-cluster");
        assertThat(described).isEqualTo(bound);
    }

    private static Map<String, String> properties(String prefix, Class<?> type) {
        Map<String, String> found = new TreeMap<>();
        for (Parameter each : type.getDeclaredConstructors()[0].getParameters()) {
            String name =
                    prefix + "." + each.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
            DefaultValue value = each.getAnnotation(DefaultValue.class);
            if (each.getType().isRecord()) {
                found.putAll(properties(name, each.getType()));
            } else {
                found.put(
                        name,
                        each.getParameterizedType().getTypeName().replace("boolean", "java.lang.Boolean") + " "
                                + (value == null ? "" : String.join(",", value.value())));
            }
        }
        return found;
    }
}
