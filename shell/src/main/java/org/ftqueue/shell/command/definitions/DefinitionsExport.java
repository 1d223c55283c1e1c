package org.ftqueue.shell.command.definitions;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.ftqueue.api.Label;
import org.ftqueue.api.Rights;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.internal.wire.queue.SettingValues;
import org.ftqueue.shell.command.definitions.file.Definitions;
import org.ftqueue.shell.command.definitions.file.DefinitionsReader;
import org.ftqueue.shell.command.definitions.file.DefinitionsWriter;
import org.ftqueue.shell.command.definitions.file.QueueDefaults;
import org.ftqueue.shell.command.definitions.file.Scope;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Output;
import org.ftqueue.statemachine.machine.RelayLabel;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "export",
        description = {
            "Print the cluster's queues, schedules and rights as a YAML file.",
            "It omits defaults, pauses, access keys, admins, and the periodic tasks of Python.",
            "Schedules that no file has declared become comments."
        },
        footer = {
            "",
            "Examples:",
            "  ftq definitions export > queues.yaml",
            "  ftq definitions export 'shop.*' 'billing.*'"
        })
final class DefinitionsExport extends ReadingCommand {
    @Parameters(
            paramLabel = "GLOB",
            description = "Patterns for queue labels, which become the file's scope (default: *).")
    private List<String> patterns = new ArrayList<>();

    @Override
    protected ExitCode run(Invocation shell) {
        Scope scope = Invocation.checked(() -> new Scope(patterns.isEmpty() ? List.of("*") : patterns));
        ClusterDefinitions cluster = ClusterDefinitions.read(shell, scope);
        List<ScheduleInfo> listed = cluster.schedules().values().stream()
                .filter(each ->
                        scope.allows(each.definition().queue()) && !Definitions.isPeriodicTask(each.definition()))
                .toList();
        SortedMap<String, ScheduleDefinition> schedules = new TreeMap<>();
        SortedMap<Label, SettingValues> queues = queues(cluster);
        SortedMap<String, ScheduleDefinition> undeclared = new TreeMap<>();
        for (ScheduleInfo each : listed) {
            if (each.fromFile()) {
                schedules.put(each.definition().name(), each.definition());
                queues.putIfAbsent(each.definition().queue(), SettingValues.NONE);
            } else {
                undeclared.put(each.definition().name(), each.definition());
            }
        }
        boolean admin = cluster.callerIsAdmin();
        SortedMap<Definitions.Holder, Rights> grants = admin ? cluster.grants(scope) : new TreeMap<>();
        grants.keySet().removeIf(holder -> RelayLabel.is(holder.pattern()));
        Definitions file = new Definitions(scope, queues, schedules, grants, admin);
        byte[] yaml = DefinitionsWriter.yaml(file, undeclared).getBytes(StandardCharsets.UTF_8);
        Output output = shell.output();
        output.write(yaml);
        if (PlanOutput.isData(output)) {
            output.remark("ftq: warning: an export is always YAML");
        }
        if (!undeclared.isEmpty()) {
            output.remark(
                    "ftq: warning: these schedules are comments, since an application may declare them; uncomment those that the file should own: "
                            + String.join(", ", undeclared.keySet()));
        }
        if (!admin) {
            output.remark(
                    "ftq: warning: without the right 'admin', the file has no grants, and only the queues that you may read");
        }
        if (yaml.length > DefinitionsReader.MAX_BYTES) {
            output.remark("ftq: warning: the file is too large to be applied; export it in parts, by patterns");
        }
        return ExitCode.APPLIED;
    }

    private static SortedMap<Label, SettingValues> queues(ClusterDefinitions cluster) {
        Map<Label, SettingValues> all =
                cluster.settings(cluster.queues().keySet()).values();
        QueueDefaults defaults = new QueueDefaults(all);
        SortedMap<Label, SettingValues> queues = new TreeMap<>();
        all.forEach((label, values) -> {
            if (!defaults.isImplied(label, values)) {
                queues.put(label, defaults.needed(label, values));
            }
        });
        return queues;
    }
}
