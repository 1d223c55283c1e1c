package org.ftqueue.shell.packaging;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The licences of the libraries that a package bundles. Their names stand in the libraries' POMs; their texts and notices in the
 * libraries themselves, or, where a library brings none, in a file of ours called like it. A library whose licence is not known fails
 * the build, and so does one whose text is missing though it must be passed on.
 */
final class Licences {
    private static final Pattern TEXT =
            Pattern.compile("(?i)(.*/)?(licen[cs]e|notice|copying)[^/]*(?<!\\.class)(?<!/)");

    /** Many of the jars have it; the distribution has it once. */
    private static final Pattern APACHE = Pattern.compile(
            "(?s)\\s*Apache License\\s+Version 2\\.0, January 2004.*?END OF TERMS AND CONDITIONS(\\s+APPENDIX.*?limitations under the License\\.)?\\s*");

    private static final String HEAD = """
            Copyright the authors of FTQueue. FTQueue itself comes without a licence: ask whom you have it from before you pass it on.

            It brings the libraries below, each under its own licence. Their notices and texts follow. The full texts of the Apache
            License 2.0, the Eclipse Public License 2.0 and the GNU LGPL 2.1 are in the directory licences. With the Debian package they
            are /usr/share/common-licenses/Apache-2.0, /usr/share/ftqueue/licences/EPL-2.0.txt and /usr/share/common-licenses/LGPL-2.1.

            """;

    private final Path repository;
    private final Path texts;

    /**
     * @param repository the local Maven repository, where the POMs are
     * @param texts      files called {@code ARTIFACT.txt}; one may serve all whose names begin so
     */
    Licences(Path repository, Path texts) {
        this.repository = repository;
        this.texts = texts;
    }

    String of(List<Path> classPath) throws IOException {
        StringBuilder table = new StringBuilder(HEAD);
        Map<String, List<String>> users = new LinkedHashMap<>();
        for (Path jar : classPath.stream()
                .filter(this::isBundled)
                .sorted(Comparator.comparing(Path::getFileName))
                .toList()) {
            String name = jar.getFileName().toString();
            String licence = new Pom(repository, pomOf(jar)).licences();
            List<String> own = textsOf(jar);
            if (licence.isEmpty() || (own.isEmpty() && !licence.contains("Apache"))) {
                throw new IllegalStateException(
                        name + " brings no licence; put it into " + texts + " under the name of the library");
            }
            table.append(name).append(": ").append(licence).append('\n');
            own.forEach(text ->
                    users.computeIfAbsent(text, none -> new ArrayList<>()).add(name));
        }
        users.forEach((text, names) -> table.append("\n\n---- ")
                .append(String.join(", ", names))
                .append("\n\n")
                .append(text)
                .append('\n'));
        return table.toString();
    }

    /** Other people's; what was built here is elsewhere, or among the installed ones of FTQueue. */
    private boolean isBundled(Path jar) {
        return jar.startsWith(repository) && !jar.startsWith(repository.resolve("org/ftqueue"));
    }

    /** {@code …/ARTIFACT/VERSION/ARTIFACT-VERSION[-CLASSIFIER].jar} has it as a neighbour, once for all classifiers. */
    private static Path pomOf(Path jar) {
        Path version = jar.getParent();
        return version.resolve(version.getParent().getFileName() + "-" + version.getFileName() + ".pom");
    }

    private List<String> textsOf(Path jar) throws IOException {
        List<String> found = new ArrayList<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            List<? extends ZipEntry> entries = zip.stream()
                    .filter(entry -> TEXT.matcher(entry.getName()).matches())
                    .toList();
            for (ZipEntry entry : entries) {
                found.add(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        try (Stream<Path> files = Files.list(texts)) {
            for (Path file :
                    files.sorted(Comparator.comparing(Path::getFileName)).toList()) {
                if (jar.getFileName()
                        .toString()
                        .startsWith(file.getFileName().toString().replace(".txt", "-"))) {
                    found.add(Files.readString(file));
                }
            }
        }
        return found.stream()
                .map(text -> APACHE.matcher(text.replace("\r", ""))
                        .replaceAll("\n\n")
                        .strip())
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
    }
}
