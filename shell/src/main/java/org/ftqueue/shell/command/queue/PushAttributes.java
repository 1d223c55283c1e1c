package org.ftqueue.shell.command.queue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ftqueue.api.Attributes;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.render.Fitting;

/** {@code --attr}, on a push. */
final class PushAttributes {
    private PushAttributes() {}

    /** Returns the attributes for the values of that option, or throws a {@link Failure}. */
    static Attributes parse(List<String> typed) {
        Map<String, String> values = new TreeMap<>();
        for (String each : typed) {
            int equals = each.indexOf('=');
            String name = equals < 0 ? each : each.substring(0, equals);
            String shown = "--attr '" + Fitting.cut(name, 40) + "'";
            if (equals < 0) {
                throw Failure.usage(shown + " has no value; write --attr NAME=VALUE");
            }
            try {
                Attributes.NONE.with(name, "");
            } catch (IllegalArgumentException badName) {
                throw Failure.usage(shown + ": " + badName.getMessage());
            }
            if (values.put(name, each.substring(equals + 1)) != null) {
                throw Failure.usage(shown + " is given twice; an attribute has one value");
            }
        }
        return Invocation.checked(() -> new Attributes(values));
    }
}
