package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.it.install.OutsideBuild.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ftqueue.it.install.OutsideBuild;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.SharedCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A project elsewhere takes the client from a Maven repository, with the lines and the program of the page about it. */
@Tag("release")
@Tag("packages")
class ClientArtifactIT {
    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.ONE_NODE);

    private static final Path SOURCES =
            Path.of(System.getProperty("ftq.repository")).toAbsolutePath().normalize();
    private static final String PAGE = "clients/java.md";
    private static final String INSTALLED = "file:///usr/share/ftqueue/";

    /** The project, and a local repository that has what the build has downloaded, but nothing of FTQueue. */
    @TempDir
    private Path directory;

    private OutsideBuild build;

    @BeforeEach
    void makeRepository() throws IOException {
        build = new OutsideBuild(directory);
    }

    @AfterEach
    void removeLinks() throws IOException {
        build.close();
    }

    @Test
    void theProgramOfThePageRunsOnWhatAPackageHas() throws Exception {
        Path home = Distribution.ofSystemProperty().home().toAbsolutePath();
        String from = PageBlocks.of(PAGE, "xml").get(1);
        assertThat(from).contains(INSTALLED);

        assertThatTheProgramRuns(from.replace(INSTALLED, home.toUri().toString()));
    }

    @Test
    @Tag("hunt")
    void theProgramOfThePageRunsOnWhatACloneInstalled() throws Exception {
        Path clone = directory.resolve("clone");
        run(directory, List.of("git", "clone", "-q", "file://" + SOURCES, clone.toString()));
        String command = PageBlocks.of(PAGE, "text").get(0).strip();
        assertThat(command).startsWith("$ mvn ").endsWith(" install");

        maven(clone, command.substring("$ mvn ".length()).split(" "));

        assertThatTheProgramRuns("");
    }

    private void assertThatTheProgramRuns(String from) throws Exception {
        Path project = Files.createDirectories(directory.resolve("project"));
        Files.writeString(
                Files.createDirectory(project.resolve("src")).resolve("Jobs.java"),
                PageBlocks.of(PAGE, "java").get(0));
        Files.writeString(
                project.resolve("pom.xml"),
                """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>org.example</groupId>
                  <artifactId>jobs</artifactId>
                  <version>1</version>
                  <properties><maven.compiler.release>17</maven.compiler.release></properties>
                  <repositories>
                """ + from + """
                  </repositories>
                  <dependencies>
                """ + PageBlocks.of(PAGE, "xml").get(0) + """
                  </dependencies>
                  <build><sourceDirectory>src</sourceDirectory></build>
                </project>
                """);
        maven(
                project,
                "-q",
                plugin("compiler") + ":compile",
                plugin("dependency") + ":build-classpath",
                "-Dmdep.outputFile=class-path.txt");

        String classPath = "target/classes:" + Files.readString(project.resolve("class-path.txt"));
        assertThat(classPath.split(":"))
                .filteredOn(jar -> jar.contains("/org/"))
                .hasSize(1);
        String nodes =
                SCENARIO.cluster().addresses().stream().map(Object::toString).collect(Collectors.joining(","));
        String output = run(
                project,
                List.of(
                        "env",
                        "FTQ_CONNECT=" + nodes,
                        Distribution.javaExecutable().toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        "Jobs"));
        assertThat(output.lines()).last().isEqualTo("sending to ann@example.com");
    }

    /** That which this build uses, since no other may be there without a network. */
    private static String plugin(String name) throws IOException {
        Matcher version = Pattern.compile(
                        "<artifactId>(maven-" + name + "-plugin)</artifactId>\\s*<version>(.*)</version>")
                .matcher(Files.readString(SOURCES.resolve("pom.xml")));
        assertThat(version.find()).isTrue();
        return "org.apache.maven.plugins:" + version.group(1) + ":" + version.group(2);
    }

    private void maven(Path where, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("-o", "-Daether.offline.protocols=file"));
        command.addAll(List.of(arguments));
        build.maven(where, command);
    }
}
