package org.ftqueue.it.mutant;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.ftqueue.it.process.Distribution;

/** Compiles what is changed in a mutant, to stand before the classes of a distribution. */
public final class MutantClasses {
    private MutantClasses() {}

    /**
     * @param repository has the sources that the distribution was built from
     * @param directory  new; gets sources and classes
     */
    public static Distribution of(Mutant mutant, Distribution distribution, Path repository, Path directory)
            throws IOException {
        return of(mutant.toString(), mutant.patches(), distribution, repository, directory);
    }

    static Distribution of(String name, List<Patch> patches, Distribution distribution, Path repository, Path directory)
            throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new IllegalStateException("this Java has no compiler; a mutant needs a JDK");
        }
        Map<String, String> sources = new TreeMap<>();
        for (Patch patch : patches) {
            String before = sources.containsKey(patch.file()) ? sources.get(patch.file()) : patch.source(repository);
            sources.put(patch.file(), patch.apply(before));
        }
        Path classes = Files.createDirectories(in(directory));
        String jars =
                distribution.jars("").stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        List<String> arguments = new ArrayList<>(
                List.of("-nowarn", "-proc:none", "-implicit:none", "-cp", jars, "-d", classes.toString()));
        for (Map.Entry<String, String> source : sources.entrySet()) {
            Path file = directory
                    .resolve("sources/org/ftqueue")
                    .resolve(source.getKey())
                    .normalize();
            Files.createDirectories(file.getParent());
            Files.writeString(file, source.getValue());
            arguments.add(file.toString());
        }
        if (compiler.run(null, null, null, arguments.toArray(String[]::new)) != 0) {
            throw new IllegalStateException("the mutant " + name + " does not compile");
        }
        return distribution.behind(classes);
    }

    /** Where the classes are that {@link #of} made in this directory, if it did. */
    public static Path in(Path directory) {
        return directory.resolve("classes");
    }
}
