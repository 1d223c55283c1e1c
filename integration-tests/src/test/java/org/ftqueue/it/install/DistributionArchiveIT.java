package org.ftqueue.it.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.it.process.Distribution;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a user finds after unpacking the tar file, and whether the links of both packages work. */
@Tag("release")
@Tag("packages")
class DistributionArchiveIT {
    private static final Path BUILT = Distribution.ofSystemProperty().home();
    private static final Path REPOSITORY = Path.of(System.getProperty("ftq.repository"));

    @TempDir
    private static Path directory;

    private static Path home;

    @BeforeAll
    static void unpack() throws Exception {
        run("tar", "-xzf", BUILT + ".tar.gz", "-C", directory.toString());
        home = directory.resolve(BUILT.getFileName());
    }

    private static void run(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private static List<String> names(Path parent) throws IOException {
        try (Stream<Path> files = Files.list(parent)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void everythingIsInOneDirectory() throws IOException {
        assertThat(names(directory)).containsExactly(BUILT.getFileName().toString());
        assertThat(home.resolve("bin/ftq")).isExecutable();
    }

    @Test
    void theReadmeNamesTheCommandAndThePagesAsTheyAreThere() throws IOException {
        String readme = Files.readString(home.resolve("README.md"));

        assertThat(readme)
                .contains("bin/ftq local start")
                .doesNotContain("shell/ftq", "ratis-node/docs", "ratis-node/python", "fresh clone", "mvn ");
    }

    @Test
    void eachLinkLeadsToAFileOfTheArchive() throws IOException {
        assertThat(linkTargets(home)).isNotEmpty().filteredOn(Files::notExists).isEmpty();
    }

    @Test
    void eachLinkLeadsToAFileOfTheDebianPackage(@TempDir Path root) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/dpkg-deb")), "needs dpkg-deb");
        String name = BUILT.getFileName().toString().replace("ftqueue-", "ftqueue_") + "_all.deb";
        run("/usr/bin/dpkg-deb", "-x", BUILT.resolveSibling(name).toString(), root.toString());

        // Symbolic links to /etc lead somewhere only after an installation.
        assertThat(linkTargets(root))
                .isNotEmpty()
                .filteredOn(target -> Files.notExists(target, LinkOption.NOFOLLOW_LINKS))
                .isEmpty();
    }

    private static List<Path> linkTargets(Path root) throws IOException {
        Pattern link = Pattern.compile("\\]\\(([^)#:]+)[)#]");
        List<Path> targets = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root).filter(f -> f.toString().endsWith(".md"))) {
            for (Path page : files.toList()) {
                String text = Files.readString(page);
                link.matcher(text).results().forEach(found -> targets.add(page.resolveSibling(found.group(1))));
            }
        }
        return targets;
    }

    @Test
    void theShellHasNoBuildTools() throws IOException {
        String jar = BUILT.getFileName().toString().replace("ftqueue", "shell") + ".jar";
        try (JarFile shell = new JarFile(home.resolve("lib").resolve(jar).toFile())) {
            assertThat(shell.stream().map(JarEntry::getName))
                    .contains("org/ftqueue/shell/training/ArchiveTraining.class")
                    .noneMatch(name -> name.contains("/packaging/"));
        }
    }

    /** Either would slow down commands, and no other test would fail. */
    @Test
    void noLibraryIsSignedOrBringsASecurityProvider() throws IOException {
        List<String> jars = names(home.resolve("lib")).stream()
                .filter(name -> name.endsWith(".jar"))
                .toList();
        assertThat(jars).anyMatch(name -> name.startsWith("bcprov-"));
        for (String name : jars) {
            try (JarFile jar = new JarFile(home.resolve("lib").resolve(name).toFile(), false)) {
                assertThat(jar.stream().map(JarEntry::getName))
                        .as(name)
                        .noneMatch(entry -> entry.matches("META-INF/(.*[.]SF|services/java.security.Provider)"));
            }
        }
    }

    @Test
    void itHasEveryGrpcDefinition() throws IOException {
        assertThat(names(home.resolve("proto")))
                .isEqualTo(names(REPOSITORY.resolve("ratis-node/server/src/main/protobuf")));
    }

    @Test
    void itHasTheFullLicenceTextsThatItsLibrariesOnlyName() {
        assertThat(home.resolve("licences.txt")).content().contains("in the directory licences");
        assertThat(home.resolve("licences/Apache-2.0.txt")).content().contains("END OF TERMS AND CONDITIONS");
        assertThat(home.resolve("licences/LGPL-2.1.txt")).content().contains("END OF TERMS AND CONDITIONS");
        assertThat(home.resolve("licences/EPL-2.0.txt"))
                .content(StandardCharsets.UTF_8)
                .contains("Exhibit A");
    }
}
