package org.ftqueue.shell.environment;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.ftqueue.config.ClusterConfigFile;
import org.jspecify.annotations.Nullable;

/** The kinds of system that the shell runs and talks to. */
public enum TargetKind {
    CLUSTER("cluster.yaml", "a Raft cluster", "ftq local", null),
    GROUP("group.yaml", "a sequencer group", "ftq sequencer local", "sequencer.SequencerLab"),
    RUN("causal.yaml", "a run of data centres", "ftq causal local", "causal.CausalLab");

    private final String file;
    private final String words;
    private final String localCommand;
    private final @Nullable String labClass;

    TargetKind(String file, String words, String localCommand, @Nullable String labClass) {
        this.file = file;
        this.words = words;
        this.localCommand = localCommand;
        this.labClass = labClass;
    }

    /** Returns the path of the configuration file in a target's directory. */
    public Path fileIn(Path directory) {
        return directory.resolve(file);
    }

    /** Returns whether the directory holds a target of this kind. Reads the disk. */
    public boolean isIn(Path directory) {
        return Files.exists(fileIn(directory));
    }

    /** Returns whether the file is meant to describe a target of this kind, even if it has errors. Reads the file. */
    public boolean isDescribedBy(Path file) {
        return this == CLUSTER
                ? ClusterConfigFile.describesCluster(file)
                : lab(Lab.class).describes(file);
    }

    /** Returns the kind as a message names it, such as "a Raft cluster". */
    public String words() {
        return words;
    }

    /** Returns the command that runs a target of this kind on this machine, such as "ftq local". */
    public String localCommand() {
        return localCommand;
    }

    /**
     * Returns the lab that implements this kind, which must not be {@link #CLUSTER}. The lab's class is loaded by its name, so that the
     * shell does not depend on it, and a command for a Raft cluster does not load it.
     *
     * @param port {@link Lab}, or another interface that the lab implements
     */
    public <T> T lab(Class<T> port) {
        try {
            return Class.forName("org.ftqueue.shell.command.labs." + Objects.requireNonNull(labClass, words))
                    .asSubclass(port)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the lab for " + words + " cannot be loaded", e);
        }
    }
}
