package kv.shell.complete;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.client.keys.Found;
import kv.client.keys.Found.Name;
import kv.shell.flags.CommandGroups;
import kv.shell.line.TypedBytes;
import kv.shell.render.Formats;
import kv.shell.session.Place;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/// Completes commands, flags and their values. The name of a value in the help, such as `KEY`,
/// `FILE` or `ASCEND|DESCEND`, determines what is offered. Runs on the shell's thread.
public final class ShellCompleter implements Completer {

    /// What follows the first sentence of a help text.
    private static final Pattern REST = Pattern.compile("(?s)(\\.$|\\. | \\(default).*");

    private final CommandSpec commands;
    private final ServerNames names;
    private final Place place;

    /// @param commands the definitions of all commands
    /// @param names finds names that exist in the cluster
    /// @param place the place to which keys are relative
    public ShellCompleter(CommandLine commands, ServerNames names, Place place) {
        this.commands = commands.getCommandSpec();
        this.names = names;
        this.place = place;
    }

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        Position position = Position.after(line.words().subList(0, line.wordIndex()), commands);
        String typed = line.word();
        if (position.flag() != null) {
            add(values(position.flag().paramLabel(), typed), "", typed, candidates);
        } else if (typed.startsWith("-")) {
            flags(position.command(), typed, candidates);
        } else if (position.namesCommand()) {
            commands(position.command(), typed, candidates);
        } else {
            String label = position.labels().stream().findFirst().orElse("");
            add(values(label, typed), "", typed, candidates);
        }
    }

    /// Offers commands. Descriptions appear once a letter is typed: all would not fit on a screen.
    private void commands(CommandSpec parent, String typed, List<Candidate> candidates) {
        boolean all = parent == commands && typed.isEmpty();
        parent.subcommands().forEach((name, command) -> {
            UsageMessageSpec help = command.getCommandSpec().usageMessage();
            if (name.startsWith(typed) && !help.hidden()) {
                candidates.add(all ? described(name, CommandGroups.of(command.getCommandName()))
                        : described(name, null, help.description()));
            }
        });
    }

    /// Creates a candidate with the first sentence of its help.
    ///
    /// @param group the heading under which it is listed, or null
    private static Candidate described(String word, String group, String... help) {
        String text = help.length == 0 ? null : REST.matcher(help[0]).replaceFirst("");
        return new Candidate(word, word, group, text, null, null, true);
    }

    private void flags(CommandSpec command, String typed, List<Candidate> candidates) {
        int equals = typed.indexOf('=');
        if (equals > 0) {
            OptionSpec flag = command.findOption(typed.substring(0, equals));
            if (flag != null && Position.needsValue(flag)) {
                add(values(flag.paramLabel(), typed.substring(equals + 1)),
                        typed.substring(0, equals + 1), typed, candidates);
            }
            return;
        }
        List<OptionSpec> matching = command.options().stream()
                .filter(flag -> !flag.hidden() && flag.longestName().startsWith(typed)).toList();
        // The many flags of all commands would hide the few of this one.
        List<OptionSpec> own = matching.stream()
                .filter(flag -> commands.findOption(flag.longestName()) == null).toList();
        (typed.matches("--?") && !own.isEmpty() ? own : matching).forEach(flag ->
                candidates.add(described(flag.longestName(), null, flag.description())));
    }

    private Found values(String label, String typed) {
        String kind = label.replaceAll("[\\[\\]]|[,.].*", "");
        return switch (kind) {
            case "KEY", "RANGE_END", "KEY_PREFIX", "FOLDER" -> keys(typed);
            case "PREFIX" -> names.keys(typed);
            case "LEASE" -> names.leases();
            case "MEMBER" -> names.members();
            case "URL" -> names.urls();
            case "USER" -> names.users();
            case "ROLE" -> names.roles();
            case "FILE" -> TypedBytes.isBinary(typed) ? Found.NOTHING : files(typed);
            case "FORMAT" -> words(Formats.NAMES.stream());
            default -> kind.contains("|") ? words(Stream.of(kind.split("\\|"))) : Found.NOTHING;
        };
    }

    /// Finds keys at the shell's place, and writes them as the user began to type them.
    private Found keys(String typed) {
        String key = place.key(typed);
        Found found = names.keys(key);
        UnaryOperator<String> shorten = name -> name.startsWith(key)
                ? typed + name.substring(key.length()) : typed;
        return new Found(found.names().stream().map(name -> new Name(
                shorten.apply(name.text()), name.description(), name.whole())).toList(),
                found.complete(), shorten.apply(found.common()));
    }

    private static Found words(Stream<String> words) {
        return Found.all(words.sorted().map(word -> new Name(word, "", true)).toList());
    }

    private static Found files(String typed) {
        Path folder = Path.of(typed.substring(0, typed.lastIndexOf('/') + 1));
        List<Name> files = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(
                folder.toString().isEmpty() ? Path.of(".") : folder)) {
            for (Path entry : entries) {
                boolean directory = Files.isDirectory(entry);
                files.add(new Name(folder.resolve(entry.getFileName()) + (directory ? "/" : ""),
                        "", !directory));
            }
        } catch (IOException e) {
            return Found.NOTHING;
        }
        return Found.all(files);
    }

    /// Offers names that begin with the typed text. If not all names are known, an additional
    /// candidate prevents JLine from completing a beginning that only the known ones share.
    /// Other people choose names and descriptions, so those with control characters are left out.
    /// Keys have them as bytes, which are written with escapes.
    ///
    /// @param before text that is inserted before each name
    static void add(Found found, String before, String typed, List<Candidate> candidates) {
        for (Name name : found.names()) {
            String word = before + name.text();
            if (word.startsWith(typed) && isPrintable(word)) {
                boolean described =
                        !name.description().isEmpty() && isPrintable(name.description());
                candidates.add(new Candidate(word, shown(name.text()), null,
                        described ? name.description() : null, null, null,
                        name.whole(), candidates.size() + 1));
            }
        }
        if (!found.complete()) {
            candidates.add(new Candidate(before + found.common(), "... and more", null, null, null,
                    null, false, Integer.MAX_VALUE));
        }
    }

    private static boolean isPrintable(String text) {
        return text.chars().noneMatch(Character::isISOControl);
    }

    /// Returns the last part of a path, which shells show in lists of files.
    private static String shown(String name) {
        String last = name.substring(name.lastIndexOf('/', name.length() - 2) + 1);
        return TypedBytes.isBinary(last) ? TypedBytes.quoted(last) : last;
    }
}
