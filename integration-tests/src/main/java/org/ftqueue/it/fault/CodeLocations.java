package org.ftqueue.it.fault;

import com.sun.jdi.AbsentInformationException;
import com.sun.jdi.Location;
import com.sun.jdi.Method;
import com.sun.jdi.ReferenceType;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.it.process.Debugger;

/**
 * Places in the Raft, ordering and snapshot code of a node at which a thread may be held.
 *
 * @param afterLocks the first instruction after each {@code synchronized} block: what was checked under the lock can change there
 * @param lines      a random sample of all lines
 */
record CodeLocations(List<Location> afterLocks, List<Location> lines) {
    private static final Pattern CLASSES = Pattern.compile("(org\\.ftqueue\\.ordering\\.raft"
            + "|org\\.apache\\.ratis\\.server\\.(impl|leader|raftlog|storage))\\.[\\w.]+(\\$[A-Z]\\w*)*"
            + "|org\\.ftqueue\\.statemachine\\.(Replica|StateMachineHost)");

    private static final int SAMPLED_METHODS = 80;
    private static final int CALLS_IN_FLIGHT = 64;

    private static final byte MONITOREXIT = (byte) 0xC3;
    private static final byte ATHROW = (byte) 0xBF;

    /** Reads the classes that the node has loaded. Blocks for some thousand calls to it. */
    static CodeLocations of(Debugger debugger, SplittableRandom random) {
        List<Method> methods = askAll(debugger.classes(CLASSES), ReferenceType::methods).stream()
                .flatMap(List::stream)
                .filter(method -> !method.isAbstract() && !method.isNative() && !method.isStaticInitializer())
                .toList();
        List<Method> sample = Stream.generate(() -> FaultKind.any(methods, random))
                .limit(SAMPLED_METHODS)
                .toList();
        return new CodeLocations(
                askAll(methods, CodeLocations::afterLocks).stream()
                        .flatMap(List::stream)
                        .toList(),
                askAll(sample, CodeLocations::lines).stream()
                        .filter(lines -> !lines.isEmpty())
                        .map(lines -> FaultKind.any(lines, random))
                        .toList());
    }

    /** Keeps many calls in flight: on a busy machine each round trip waits for the scheduler twice. */
    private static <T, R> List<R> askAll(List<T> subjects, Function<T, R> call) {
        ExecutorService callers = Executors.newFixedThreadPool(CALLS_IN_FLIGHT);
        try {
            List<CompletableFuture<R>> answers = subjects.stream()
                    .map(subject -> CompletableFuture.supplyAsync(() -> call.apply(subject), callers))
                    .toList();
            return answers.stream().map(CompletableFuture::join).toList();
        } finally {
            callers.shutdownNow();
        }
    }

    /** javac ends a {@code synchronized} block with a handler: monitorexit, a load of one or two bytes, athrow. */
    private static List<Location> afterLocks(Method method) {
        byte[] code = method.bytecodes();
        List<Location> found = new ArrayList<>();
        for (int next = 4; next < code.length; next++) {
            if (code[next - 1] == ATHROW && (code[next - 3] == MONITOREXIT || code[next - 4] == MONITOREXIT)) {
                long index = next;
                // Operands can look the same, but no line begins in the middle of an instruction.
                lines(method).stream().filter(line -> line.codeIndex() == index).forEach(found::add);
            }
        }
        return found;
    }

    private static List<Location> lines(Method method) {
        try {
            return method.allLineLocations();
        } catch (AbsentInformationException generated) {
            return List.of();
        }
    }
}
