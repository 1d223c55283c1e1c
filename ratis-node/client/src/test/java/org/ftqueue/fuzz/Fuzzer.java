package org.ftqueue.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs Jazzer on a {@link FuzzTarget}, in a process of its own. An input that exhausts the small heap, or takes longer than the timeout,
 * is a finding, too. The working directory must be that of the target's module.
 */
public final class Fuzzer {
    private static final String HEAP = "-Xmx256m";
    private static final int INPUT_TIMEOUT_SECONDS = Integer.getInteger("ftq.fuzz.timeout", 30);

    /** These steer inputs towards running programs and opening connections, which no target may do. */
    private static final List<String> UNUSED_SANITIZERS = List.of(
            "ClojureLangHooks",
            "Deserialization",
            "ExpressionLanguageInjection",
            "FilePathTraversal",
            "LdapInjection",
            "NamingContextLookup",
            "OsCommandInjection",
            "ReflectiveCall",
            "ScriptEngineInjection",
            "SqlInjection",
            "TemplateInjection",
            "UnsafeSanitizer",
            "XmlParserSsrfGuidance",
            "XPathInjection");

    private static FuzzTarget fuzzed;

    private Fuzzer() {}

    /** The exit code and the output of Jazzer. The code is 0 if it has found nothing. */
    public record Report(int exitCode, String output) {}

    /** Called by Jazzer, with the name of the target's class. */
    public static void fuzzerInitialize(String[] arguments) throws ReflectiveOperationException {
        fuzzed = target(arguments[0]);
    }

    /** Called by Jazzer for each input. */
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        fuzzed.run(input);
    }

    /** Fuzzes a target. The arguments are its class, the seconds, and the directory for corpus, log and findings. */
    public static void main(String[] arguments) throws Exception {
        System.exit(run(target(arguments[0]), Path.of(arguments[2]), List.of(), "-max_total_time=" + arguments[1])
                .exitCode());
    }

    private static FuzzTarget target(String className) throws ReflectiveOperationException {
        return Class.forName(className)
                .asSubclass(FuzzTarget.class)
                .getConstructor()
                .newInstance();
    }

    /**
     * Fuzzes until the first finding, or until a limit among the options of libFuzzer. Continues from the corpus in the directory.
     *
     * @param changedClasses directories that go first on the class path
     */
    static Report run(FuzzTarget target, Path directory, List<Path> changedClasses, String... options)
            throws Exception {
        Path corpus = Files.createDirectories(directory.resolve("corpus"));
        List<byte[]> seeds = target.seeds();
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(corpus.resolve("seed-" + i), seeds.get(i));
        }
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                HEAP,
                "-ea",
                "-XX:+UseSerialGC",
                "-XX:-OmitStackTraceInFastThrow",
                "-cp",
                Stream.concat(
                                changedClasses.stream().map(Path::toString),
                                Stream.of(System.getProperty("java.class.path")))
                        .collect(Collectors.joining(File.pathSeparator)),
                "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + Fuzzer.class.getName(),
                "--target_args=" + target.getClass().getName(),
                "--instrumentation_includes=org.ftqueue.**",
                "--custom_hook_includes=org.ftqueue.**",
                UNUSED_SANITIZERS.stream()
                        .map(name -> "com.code_intelligence.jazzer.sanitizers." + name)
                        .collect(Collectors.joining(File.pathSeparator, "--disabled_hooks=", "")),
                "--trace=" + (target.tracesDetails() ? "cmp" + File.pathSeparator : "") + "cov",
                "--reproducer_path=" + directory,
                "-artifact_prefix=" + directory + "/",
                "-timeout=" + INPUT_TIMEOUT_SECONDS,
                "-print_final_stats=1",
                // The default schedule searches its list of rare features for each feature of a run, and a replica has
                // 50,000.
                "-entropic=0",
                "-use_counters=" + (target.tracesDetails() ? 1 : 0),
                corpus.toString()));
        command.addAll(List.of(options));
        Path log = directory.resolve("jazzer.log");
        Process jazzer = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            return new Report(jazzer.waitFor(), Files.readString(log, ISO_8859_1));
        } finally {
            jazzer.destroyForcibly();
        }
    }
}
