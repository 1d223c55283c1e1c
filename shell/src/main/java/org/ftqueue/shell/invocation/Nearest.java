package org.ftqueue.shell.invocation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.shell.environment.Trait;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** What somebody may have meant who typed something that is not there. */
public final class Nearest {
    private static final int MOST = 2;
    private static final int LETTERS_A_MISTAKE = 3;
    private static final int SHORTEST_BEGINNING = 2;

    /** The options that delete something. No mistyped word is taken for one. */
    private static final Set<String> REMOVING = Set.of("--delete", "--prune", "--drop", "--drop-expired", "--force");

    /** What is no command, but something that people want in a shell. */
    private static final Map<String, String> OF_SHELLS = Map.of(
            "quit", "alone on a line it leaves the shell, as Ctrl-D does",
            "exit", "alone on a line it leaves the shell, as Ctrl-D does",
            "clear", "Ctrl-L clears the screen",
            "history", "the arrow keys and Ctrl-R find earlier lines",
            "connect", "'use HOST:PORT' changes the cluster");

    /** By command and option: the options that another command stands in for. */
    private static final Map<String, String> OTHER_COMMANDS = Map.of(
            "ftq queue cancel --all",
            "give ids; to delete all items, use 'ftq queue purge LABEL'",
            "ftq queue cancel --group",
            "give ids; to delete the items of one group, use 'ftq queue purge LABEL --group KEY'",
            "ftq queue pause --group",
            "for one group, use 'ftq group pause LABEL KEY'",
            "ftq queue resume --group",
            "for one group, use 'ftq group resume LABEL KEY'");

    private Nearest() {}

    /**
     * What to do instead, or a question such as {@code did you mean 'push'?}: commands that are spelled alike or begin so,
     * and first those that are spelled so but stand elsewhere, as {@code list} in {@code queue}.
     */
    public static Optional<String> command(CommandLine parent, String word) {
        if (parent.getParent() == null && OF_SHELLS.containsKey(word)) {
            return Optional.of(OF_SHELLS.get(word));
        }
        List<String> meant = meant(parent, word);
        String group = parent.getParent() == null
                ? ""
                : parent.getCommandSpec().qualifiedName().substring("ftq ".length());
        List<String> usual = UsualWords.meant(group, word);
        boolean elsewhere = meant.stream().anyMatch(name -> name.endsWith(" " + word));
        if (usual.isEmpty() || meant.stream().anyMatch(word::equalsIgnoreCase) || (elsewhere && usual.size() == 1)) {
            return question(meant);
        }
        return question(usual.stream()
                .map(name -> group.isEmpty()
                        ? name
                        : name.startsWith(group + " ") ? name.substring(group.length() + 1) : "ftq " + name)
                .toList());
    }

    private static List<String> meant(CommandLine parent, String word) {
        List<String> alike = nearest(word, guessable(word, parent));
        if (!alike.isEmpty() && distance(word, alike.get(0)) == 0) {
            return alike;
        }
        List<String> meant = new ArrayList<>();
        parent.getSubcommands()
                .forEach((name, group) -> group.getSubcommands().keySet().stream()
                        .filter(word::equalsIgnoreCase)
                        .forEach(inner -> meant.add(name + " " + inner)));
        // Beside a name that is spelled just so, another one is meant only if it is a letter away.
        alike.stream()
                .filter(name -> meant.isEmpty() || distance(word, name) == 1)
                .toList()
                .forEach(meant::add);
        if (meant.isEmpty() && word.length() >= SHORTEST_BEGINNING) {
            guessable(word, parent).stream()
                    .filter(name -> name.startsWith(word.toLowerCase(Locale.ROOT)))
                    .forEach(meant::add);
        }
        return meant;
    }

    static Optional<String> option(CommandLine command, String word) {
        List<String> names = command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .map(OptionSpec::names)
                .flatMap(Stream::of)
                .toList();
        String option = word.split("=", 2)[0];
        return Optional.ofNullable(OTHER_COMMANDS.get(command.getCommandSpec().qualifiedName() + " " + option))
                .or(() -> UsualOptions.hint(option, names))
                .or(() -> question(nearest(option, guessable(option, names))));
    }

    private static List<String> guessable(String word, CommandLine parent) {
        return parent.getSubcommands().entrySet().stream()
                .filter(each -> !(each.getValue().getCommand() instanceof Trait.Removes)
                        || each.getKey().equalsIgnoreCase(word))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static List<String> guessable(String word, Collection<String> names) {
        return names.stream()
                .filter(name -> !REMOVING.contains(name) || name.equalsIgnoreCase(word))
                .toList();
    }

    /** Returns a question that names the other words which are spelled most alike; empty if none is near. */
    public static Optional<String> among(String word, Collection<String> candidates) {
        return question(nearest(
                word, candidates.stream().filter(other -> !other.equals(word)).toList()));
    }

    private static Optional<String> question(List<String> meant) {
        List<String> quoted =
                meant.stream().limit(MOST).map(word -> "'" + word + "'").toList();
        return quoted.isEmpty() ? Optional.empty() : Optional.of("did you mean " + String.join(" or ", quoted) + "?");
    }

    /** Of the candidates that are near at all, those that are nearest. */
    static List<String> nearest(String word, Collection<String> candidates) {
        int most = Math.max(1, (word.length() + 1) / LETTERS_A_MISTAKE);
        List<String> near = candidates.stream()
                .filter(candidate -> word.length() - candidate.length() <= most && distance(word, candidate) <= most)
                .sorted(Comparator.comparingInt(candidate -> distance(word, candidate)))
                .toList();
        return near.stream()
                .filter(candidate -> distance(word, candidate) == distance(word, near.get(0)))
                .toList();
    }

    /** How many letters are missing, too many, wrong, or exchanged with their neighbour; capitals do not count. */
    public static int distance(String typed, String meant) {
        String a = typed.toLowerCase(Locale.ROOT);
        String b = meant.toLowerCase(Locale.ROOT);
        int[][] steps = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    steps[i][j] = i + j;
                    continue;
                }
                int wrong = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                int best = Math.min(steps[i - 1][j - 1] + wrong, 1 + Math.min(steps[i - 1][j], steps[i][j - 1]));
                boolean exchanged =
                        i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
                steps[i][j] = exchanged ? Math.min(best, steps[i - 2][j - 2] + 1) : best;
            }
        }
        return steps[a.length()][b.length()];
    }
}
