package org.gridspace.console.each;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.task.GridFile;
import org.jspecify.annotations.Nullable;

/**
 * The files that are sent with the commands on a grid. Each command has a working directory of its own there. An argument that
 * names a transferred file outside this process's working directory is replaced with a name inside that one. Immutable.
 */
public final class Transfers {
    /** For commands that use this machine's files, and keep nothing. */
    public static final Transfers NONE = here(List.of(), List.of(), List.of());

    private final List<Template> sent;
    private final List<GridFile> shared;
    private final List<String> sharedNames;
    private final List<Template> returned;
    private final boolean isHere;

    private Transfers(List<String> sent, List<String> shared, List<String> returned, boolean isHere) {
        this.sent = sent.stream().map(Template::ofName).toList();
        this.shared = isHere
                ? List.of()
                : shared.stream()
                        .map(name -> GridFile.of(Path.of(name)).named(inside(name)))
                        .toList();
        this.sharedNames = List.copyOf(shared);
        this.returned = returned.stream().map(Template::ofName).toList();
        this.isHere = isHere;
    }

    /** Takes the values of {@code --transferfile}, {@code --basefile} and {@code --return}. */
    public static Transfers onGrid(List<String> sent, List<String> shared, List<String> returned) {
        return new Transfers(sent, shared, returned, false);
    }

    /** Like {@link #onGrid}, for commands that use this machine's files. Only the cache needs to know these. */
    public static Transfers here(List<String> sent, List<String> shared, List<String> returned) {
        return new Transfers(sent, shared, returned, true);
    }

    boolean isHere() {
        return isHere;
    }

    /** Returns the declared inputs of a command that are not sent with it. */
    List<String> inputsHere(List<String> arguments, long number) {
        return isHere ? inputs(arguments, number) : List.of();
    }

    private List<String> inputs(List<String> arguments, long number) {
        return Stream.concat(sharedNames.stream(), expand(sent, arguments, number).stream())
                .toList();
    }

    private static List<String> expand(List<Template> names, List<String> arguments, long number) {
        return names.stream().flatMap(name -> name.words(arguments, number)).toList();
    }

    /** Returns the files of a command that are sent with it, or that are only its output. */
    List<String> declared(List<String> arguments, long number) {
        List<String> inputs = inputs(arguments, number);
        return Stream.concat(
                        isHere ? Stream.empty() : inputs.stream(),
                        returned(arguments, number).stream()
                                .filter(name -> !inputs.contains(name) && !arguments.contains(name)))
                .toList();
    }

    private boolean isEmpty() {
        return sent.isEmpty() && shared.isEmpty() && returned.isEmpty();
    }

    private static boolean leavesFolder(String name) {
        return name.startsWith("/") || List.of(name.split("/")).contains("..");
    }

    private static String inside(String name) {
        int mark = name.indexOf("/./"); // as in GNU parallel and rsync, the name on the other machine starts here
        String rest = mark < 0 ? name : name.substring(mark + "/./".length());
        if (leavesFolder(rest) || Path.of(rest).normalize().toString().isEmpty()) {
            throw new IllegalArgumentException("cannot transfer '" + name
                    + "': use a path below the working directory, or put /./ before the part that the command uses");
        }
        return Path.of(rest).normalize().toString();
    }

    /** Returns the arguments as the command gets them. */
    List<String> rename(List<String> arguments) {
        List<String> renamed = new ArrayList<>(arguments);
        for (int i = 0; i < arguments.size() && !isEmpty() && !isHere; i++) {
            String given = arguments.get(i);
            if (leavesFolder(given)) {
                List<String> before = namesFor(renamed);
                renamed.set(
                        i,
                        given.replaceFirst("^/+", "_root/")
                                .replaceAll("(?<![^/])\\.\\.(?![^/])", "_up")
                                .replace("/./", "/"));
                if (namesFor(renamed).equals(before)) {
                    renamed.set(i, given); // it names no transferred file
                }
            }
        }
        return renamed;
    }

    private List<String> namesFor(List<String> arguments) {
        return Stream.concat(sent.stream(), returned.stream())
                .flatMap(name -> name.words(arguments, 0))
                .toList();
    }

    /** Returns the names under which the outputs of a command are saved. */
    List<String> returned(List<String> arguments, long number) {
        return expand(returned, arguments, number);
    }

    /** Returns whether all commands have an output with this name. */
    boolean isReturnedByAll(String name) {
        return returned.stream().anyMatch(each -> each.isConstant(name));
    }

    /** Returns whether commands have outputs among this machine's files, which the cache needs to know. */
    boolean returnsHere() {
        return isHere && !returned.isEmpty();
    }

    /** Returns the absolute paths of the files that are sent with a command. */
    List<Path> sent(List<String> arguments, long number) {
        return isHere
                ? List.of()
                : inputs(arguments, number).stream()
                        .map(name -> Path.of(name).toAbsolutePath().normalize())
                        .toList();
    }

    /** Returns the files of one command, or null if it has none. */
    ShellCommand.@Nullable Folder folderOf(List<String> arguments, long number, String line) {
        if (returnsHere()) {
            List<String> outputs = returned(arguments, number);
            List<Path> roots = outputs.stream()
                    .map(name -> Path.of(name).toAbsolutePath().normalize())
                    .toList();
            List<String> named = CommandKeys.pathsIn(line)
                    .filter(path ->
                            roots.stream().anyMatch(path.toAbsolutePath().normalize()::startsWith))
                    .map(Path::toString)
                    .toList();
            return new ShellCommand.Folder(List.of(), outputs, named, false);
        }
        List<String> renamed = rename(arguments);
        if (isEmpty() || isHere) {
            return null;
        }
        List<GridFile> files = new ArrayList<>(shared);
        Iterator<String> names = expand(sent, renamed, number).iterator();
        for (String name : expand(sent, arguments, number)) {
            files.add(GridFile.of(Path.of(name)).named(inside(names.next())));
        }
        return new ShellCommand.Folder(
                List.copyOf(files),
                returned(renamed, number).stream().map(Transfers::inside).toList(),
                List.of(),
                true);
    }
}
