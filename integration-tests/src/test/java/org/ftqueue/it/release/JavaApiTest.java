package org.ftqueue.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javassist.bytecode.AnnotationDefaultAttribute;
import javassist.bytecode.ClassFile;
import javassist.bytecode.MethodInfo;
import javax.tools.ToolProvider;
import org.ftqueue.it.protocol.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that follows the manual of the previous release compiles and runs with these Java libraries. */
class JavaApiTest {
    private static final String JAR = "java-api.jar";
    private static final String PAGE = """
            A `Shape` has `listing` and `removed()`. Prose does not show Internal or unshown.
            ```java
            new Shape.Type(List.of(1, 2), "a, b").returning();
            ```
            """;
    private static final String LIBRARY = """
            package org.ftqueue.api;
            public interface Shape {
                void implemented();
                sealed interface Closed { record Only(int size) implements Closed {} }
                record Returned(int component) { public void unshown() {} }
                class Type {
                    public Type(Object one, String two) {}
                    public Type(int extra) {}
                    public void removed() {}
                    public int returning() { return 1; }
                    public Returned returning(Closed closed) { return null; }
                    public java.util.List<String> listing(java.util.Set<String> all) { return null; }
                    public Internal unshown() { return null; }
                }
                class Internal { public void removed() {} }
            }
            """;

    @TempDir
    private Path directory;

    @Test
    void shownSignaturesAreKept() throws IOException {
        JavaApi.ofThisBuild().keepShown(ShownCode.ofRepository(Path.of(".."))).write(Releases.ofThisBuild(JAR));

        ChangeLog.ofThisVersion()
                .assertLists(JavaApi.ofThisBuild().breaksOf(Releases.SHOWN.resolve(JAR), directory.resolve(JAR)));
    }

    @Test
    void aChangeOfAShownSignatureIsABreak() throws IOException {
        List<Break> breaks = breaksOf(LIBRARY.replace("void implemented();", "void implemented(); void added();")
                .replace("String two", "int two")
                .replace("int component", "int other")
                .replace("public void removed() {}", "")
                .replace("int returning", "long returning")
                .replace("List<String>", "List<Integer>")
                .replace("Set<String>", "Set<Integer>"));

        assertThat(breaks)
                .map(one -> one.change().replace("org.ftqueue.api.", ""))
                .containsExactlyInAnyOrder(
                        "Shape.added(): method added to interface",
                        "Shape$Returned.component(): method removed",
                        "Shape$Type.Shape$Type(java.lang.Object, java.lang.String): constructor removed",
                        "Shape$Type.listing(java.util.Set): method parameter generics changed",
                        "Shape$Type.listing(java.util.Set): method return type generics changed",
                        "Shape$Type.removed(): method removed",
                        "Shape$Type.returning(): method return type changed");
        String steps = "`Shape.added()`, `Returned.component`, `Type`, `listing`, `Type.removed()`";
        assertThat(ChangeLog.of("## 2.0.0\n### Breaks\n- " + steps, "2.0.0").unlisted(breaks))
                .map(Break::name)
                .containsExactly("org.ftqueue.api.Shape$Type.returning");
    }

    @Test
    void additionsAndChangesOfInternalsAreNoBreaks() throws IOException {
        assertThat(breaksOf(LIBRARY.replace("void implemented();", "void implemented(); default void more() {}")
                        .replace("interface Closed {", "interface Closed { int size();")
                        .replace("public Type(int extra) {}", "")
                        .replace("unshown", "renamed")
                        .replace("Internal", "Renamed")))
                .isEmpty();
    }

    private List<Break> breaksOf(String changed) throws IOException {
        Path before = compiled(LIBRARY, "before")
                .keepShown(ShownCode.of(List.of(PAGE)))
                .write(directory.resolve("before.jar"));
        return compiled(changed, "after").breaksOf(before, directory.resolve("after.jar"));
    }

    private JavaApi compiled(String source, String name) throws IOException {
        Path classes = Files.createDirectories(directory.resolve(name));
        Path file = Files.writeString(classes.resolve("Shape.java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", classes.toString(), file.toString()))
                .isZero();
        return JavaApi.in(List.of(classes));
    }

    /** Properties keep their types, and an annotation gets new elements only with defaults. */
    @Test
    void springPropertiesAndAnnotationsAreKept() throws IOException {
        SortedMap<String, String> now = new TreeMap<>();
        Path metadata = JavaApi.classes("spring").resolve("META-INF/spring-configuration-metadata.json");
        for (Object each : (List<?>) Json.object(Files.readString(metadata)).get("properties")) {
            Map<?, ?> property = (Map<?, ?>) each;
            now.put((String) property.get("name"), (String) property.get("type"));
        }
        JavaApi.ofThisBuild().types().forEach((name, type) -> {
            if (JavaApi.isAnnotation(type)) {
                now.put("@" + name, "requires " + requiredElements(type));
            }
        });
        Releases.check("spring.txt", now, Releases.Keeping.EXACTLY);
    }

    private static List<String> requiredElements(ClassFile annotation) {
        return annotation.getMethods().stream()
                .filter(element -> element.getAttribute(AnnotationDefaultAttribute.tag) == null)
                .map(MethodInfo::getName)
                .sorted()
                .toList();
    }

    @Test
    void thePageImportsEveryTypeOfItsExamples() throws IOException {
        Path manual = Path.of("..", "ratis-node", "docs");
        String page = Files.readString(manual.resolve("clients/java.md"))
                + Files.readString(manual.resolve("reference/java.md"));
        List<String> types = Pattern.compile("(?s)```java(.*?)```")
                .matcher(page)
                .results()
                .flatMap(block ->
                        Pattern.compile("\\b[A-Z]\\w+").matcher(block.group(1)).results())
                .map(MatchResult::group)
                .toList();
        for (String used : List.of("org.ftqueue.api", "org.ftqueue.client", "org.ftqueue.tls")) {
            if (types.stream()
                    .anyMatch(type ->
                            getClass().getClassLoader().getResource(used.replace('.', '/') + "/" + type + ".class")
                                    != null)) {
                assertThat(page).contains("import " + used + ".*;");
            }
        }
        assertThat(types).contains("QueueRef");
    }
}
