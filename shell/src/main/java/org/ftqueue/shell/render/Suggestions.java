package org.ftqueue.shell.render;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.internal.text.ShellWord;

/**
 * Adds the options that chose the cluster to each command that a message suggests. Without them, the pasted command would
 * change the current cluster, which may be another one. It works on finished messages, since nodes write many of them.
 *
 * @param clusterOptions option names, each followed by its value; empty if the command named no cluster
 */
public record Suggestions(List<String> clusterOptions) {
    /** Leaves all messages unchanged. */
    public static final Suggestions UNCHANGED = new Suggestions(List.of());

    /** The name of a command that talks to a cluster, or (group 1) that needs only its directory. */
    private static final Pattern COMMAND = Pattern.compile("(?<='|: )ftq (?:"
            + "(?:queue|access|cluster|session|chat|schedule|batch|group) [a-z][a-z-]*|sequencer status|status|work|top|doctor|console"
            + "|((?:sequencer |causal )?local (?:start|stop|restart|heal|link)|causal link)"
            + ")(?=[ ']|$)(?! --dir| --connect| --context| --config)");

    public Suggestions {
        clusterOptions = List.copyOf(clusterOptions);
    }

    /** Returns the message with the options after the name of each suggested command. */
    public String completed(String message) {
        return clusterOptions.isEmpty()
                ? message
                : COMMAND.matcher(message).replaceAll(command -> Matcher.quoteReplacement(withOptions(command)));
    }

    private String withOptions(MatchResult command) {
        if (command.group(1) == null) {
            return command.group() + " " + ShellWord.line(clusterOptions);
        }
        int directory = clusterOptions.indexOf("--dir");
        return directory < 0
                ? command.group()
                : command.group() + " " + ShellWord.line(clusterOptions.subList(directory, directory + 2));
    }
}
