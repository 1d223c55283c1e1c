package org.ftqueue.it.process;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.IncompatibleThreadStateException;
import com.sun.jdi.Location;
import com.sun.jdi.ObjectCollectedException;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.StringReference;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.ftqueue.api.NodeId;

/**
 * Holds one thread of a running node at a breakpoint, while all its other threads go on. The node needs {@link
 * ClusterSpec.Own#DEBUG_PORT}. Not thread-safe. If the node exits, methods throw {@link VMDisconnectedException}.
 */
public final class Debugger implements AutoCloseable {
    /** The JVM picks a free port and prints it, at its start and after each debugger has left. */
    static final String JVM_OPTION = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0";

    private static final Pattern LISTENING = Pattern.compile("Listening for transport dt_socket at address: (\\d+)");

    private final VirtualMachine vm;
    private final Set<Location> reached = new HashSet<>();
    private Optional<BreakpointRequest> breakpoint = Optional.empty();
    private Optional<EventSet> held = Optional.empty();

    private Debugger(VirtualMachine vm) {
        this.vm = vm;
    }

    /**
     * Attaches to a node that is running, at the port that its log names last.
     *
     * @throws IllegalStateException if the node has no debug port, or does not accept the connection
     */
    public static Debugger attach(TestCluster cluster, NodeId node) {
        String port = LISTENING
                .matcher(cluster.log(node))
                .results()
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> new IllegalStateException(node + " was started without a debug port"))
                .group(1);
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(each -> each.transport().name().equals("dt_socket"))
                .findFirst()
                .orElseThrow();
        Map<String, String> values = Map.of("hostname", "127.0.0.1", "port", port, "timeout", "60000");
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        arguments.forEach((name, argument) -> argument.setValue(values.getOrDefault(name, argument.value())));
        try {
            return new Debugger(connector.attach(arguments));
        } catch (IOException | IllegalConnectorArgumentsException e) {
            throw new IllegalStateException("cannot attach a debugger to " + node, e);
        }
    }

    /** Returns the classes that the node has loaded and linked, ordered by name. */
    public List<ReferenceType> classes(Pattern name) {
        return vm.allClasses().stream()
                .filter(type -> name.matcher(type.name()).matches() && type.isPrepared())
                .sorted()
                .toList();
    }

    /** Notes the next time that a thread passes this location, without holding it: see {@link #reached}. */
    public void watch(Location location) {
        request(location, EventRequest.SUSPEND_NONE).enable();
    }

    /** Returns the watched locations that a thread has passed, in a fixed order. Waits this many milliseconds for more. */
    public List<Location> reached(long millis) throws InterruptedException {
        receive(millis);
        List<Location> sorted = new ArrayList<>(reached);
        sorted.sort(null);
        return sorted;
    }

    /** Sets the one breakpoint: the next thread that comes to this location is held. Returns at once. */
    public void holdAt(Location location) {
        enable(request(location, EventRequest.SUSPEND_EVENT_THREAD));
    }

    /**
     * Sets the one breakpoint for the thread whose name contains this text: it is held each time that it comes to the location, until
     * {@link #resume}. Returns at once.
     */
    public void holdAt(Location location, String threadName) {
        BreakpointRequest request = vm.eventRequestManager().createBreakpointRequest(location);
        request.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
        request.addThreadFilter(vm.allThreads().stream()
                .filter(thread -> nameOf(thread).contains(threadName))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the node has no thread named " + threadName)));
        enable(request);
    }

    /** Sets the one breakpoint for all threads. {@link #awaitHeld} and {@link #resume} take them one at a time. Returns at once. */
    public void holdEachAt(Location location) {
        BreakpointRequest request = vm.eventRequestManager().createBreakpointRequest(location);
        request.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
        enable(request);
    }

    /** Returns the name of the thread that is held. */
    public String heldThreadName() {
        return heldThread().name();
    }

    /** Returns a string field of the object in whose method the thread is held; empty if it is null. */
    public Optional<String> heldField(String name) {
        try {
            ObjectReference object = heldThread().frame(0).thisObject();
            return object.getValue(object.referenceType().fieldByName(name)) instanceof StringReference text
                    ? Optional.of(text.value())
                    : Optional.empty();
        } catch (IncompatibleThreadStateException e) {
            throw new IllegalStateException("the thread is not held", e);
        }
    }

    private ThreadReference heldThread() {
        return ((BreakpointEvent) held.orElseThrow().eventIterator().nextEvent()).thread();
    }

    private static String nameOf(ThreadReference thread) {
        try {
            return thread.name();
        } catch (ObjectCollectedException ended) {
            return "";
        }
    }

    private BreakpointRequest request(Location location, int suspendPolicy) {
        BreakpointRequest request = vm.eventRequestManager().createBreakpointRequest(location);
        request.setSuspendPolicy(suspendPolicy);
        request.addCountFilter(1);
        return request;
    }

    private void enable(BreakpointRequest request) {
        breakpoint = Optional.of(request);
        request.enable();
    }

    /** Waits at most this many milliseconds for a thread to be held, and returns whether one is. */
    public boolean awaitHeld(long millis) throws InterruptedException {
        receive(millis);
        return held.isPresent();
    }

    /**
     * Removes the breakpoint, and lets the thread go on if one is held. A thread that reaches the breakpoint at this moment is held
     * until the next call that waits, or until {@link #close}.
     */
    public void release() {
        breakpoint.ifPresent(vm.eventRequestManager()::deleteEventRequest);
        breakpoint = Optional.empty();
        resume();
    }

    /** Lets the thread go on if one is held, and leaves the breakpoint set. */
    public void resume() {
        held.ifPresent(EventSet::resume);
        held = Optional.empty();
    }

    /** Takes events until a thread is held or the time is over. */
    private void receive(long millis) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (held.isEmpty()) {
            EventSet events =
                    vm.eventQueue().remove(Math.max(1, TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime())));
            if (events == null) {
                return;
            }
            boolean holds = false;
            for (Event event : events) {
                if (event instanceof BreakpointEvent hit && hit.request() != null) {
                    if (breakpoint.isPresent() && hit.request() == breakpoint.get()) {
                        holds = true;
                    } else {
                        reached.add(hit.location());
                        // A method with a breakpoint is not compiled.
                        vm.eventRequestManager().deleteEventRequest(hit.request());
                    }
                }
            }
            if (holds) {
                held = Optional.of(events);
            } else {
                events.resume();
            }
        }
    }

    /** Removes all breakpoints and lets a held thread go on. Does nothing if the node has exited. */
    @Override
    public void close() {
        try {
            vm.dispose();
        } catch (VMDisconnectedException exited) {
            // The cluster reports an exit that nobody asked for.
        }
    }
}
