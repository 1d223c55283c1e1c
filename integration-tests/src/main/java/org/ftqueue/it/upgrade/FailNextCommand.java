package org.ftqueue.it.upgrade;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.Method;
import com.sun.jdi.StackFrame;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import java.util.Map;
import java.util.Objects;

/**
 * A debugger that makes the next queue command of a node throw, as a bug would. So the unchanged jars of a release halt, and write
 * their own {@code halt.txt}. {@code integration-tests/fixtures} runs this source file, so it uses no other class of the tests.
 */
public final class FailNextCommand {
    private static final String MACHINE = "org.ftqueue.statemachine.queue.QueueStateMachine";

    private FailNextCommand() {}

    /**
     * Prints a line when the breakpoint is set, blocks until a command arrives, and replaces the command's bytes with null.
     *
     * @param arguments the node's JDWP port on 127.0.0.1
     */
    public static void main(String[] arguments) throws Exception {
        VirtualMachine node = attach(arguments[0]);
        for (Method apply : node.classesByName(MACHINE).get(0).methodsByName("apply")) {
            node.eventRequestManager().createBreakpointRequest(apply.location()).enable();
        }
        System.out.println("waiting for a command");
        StackFrame frame = awaitBreakpoint(node).thread().frame(0);
        frame.setValue(frame.visibleVariableByName("command"), null);
        // This also resumes the node.
        node.dispose();
    }

    private static VirtualMachine attach(String port) throws Exception {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(each -> each.name().equals("com.sun.jdi.SocketAttach"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> options = connector.defaultArguments();
        Objects.requireNonNull(options.get("hostname")).setValue("127.0.0.1");
        Objects.requireNonNull(options.get("port")).setValue(port);
        return connector.attach(options);
    }

    private static BreakpointEvent awaitBreakpoint(VirtualMachine node) throws InterruptedException {
        while (true) {
            EventSet events = node.eventQueue().remove();
            for (Event event : events) {
                if (event instanceof BreakpointEvent reached) {
                    return reached;
                }
            }
            events.resume();
        }
    }
}
