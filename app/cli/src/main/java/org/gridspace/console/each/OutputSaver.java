package org.gridspace.console.each;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gridspace.console.each.OutputWatch.Output;
import org.gridspace.console.each.OutputWatch.State;
import org.gridspace.disk.Os;
import org.gridspace.task.GridFile;
import org.gridspace.task.file.FileSaver;

/**
 * Saves the files of {@code --return}. Only a file that a command has just made on a grid replaces one of the user's; a file
 * from the cache is saved only where there is none. Confined to one thread.
 */
final class OutputSaver {
    private static final int LARGE_FOLDER = 2_000;
    private static final int ADVICE_PERIOD = 500;

    private final Transfers transfers;

    /** The digests of the files that commands have returned from a grid. */
    private final Map<Path, String> saved = new HashMap<>();

    private boolean hasAdvised;

    OutputSaver(Transfers transfers) {
        this.transfers = transfers;
    }

    /** Returns whether each file of a stored output is still as the command has left it, or else can be restored. */
    static boolean canRestore(Output output, Path target, List<Path> inputs) throws IOException {
        for (Map.Entry<String, State> each : output.files().entrySet()) {
            Path place = target.resolve(each.getKey());
            String digest = each.getValue().digest();
            boolean holds = Files.exists(place, LinkOption.NOFOLLOW_LINKS)
                    ? isUntouchedInput(each.getValue(), place, inputs) || digest.equals(OutputWatch.digestOf(place))
                    : output.content() != null || digest.equals(OutputWatch.ABSENT);
            if (!holds) {
                return false;
            }
        }
        return true;
    }

    /** Such a file is only a copy of the user's, which may have changed since it was sent. */
    private static boolean isUntouchedInput(State file, Path place, List<Path> inputs) {
        return !file.isChanged()
                && inputs.stream().anyMatch(place.toAbsolutePath().normalize()::startsWith);
    }

    /** Saves the files of a command that has succeeded, under the declared names. Returns the problems. */
    List<String> save(ShellCommand.Result result, List<String> arguments, long number) throws IOException {
        List<String> problems = new ArrayList<>();
        List<String> names = transfers.returned(arguments, number);
        List<Path> inputs = transfers.sent(arguments, number);
        for (int i = 0; i < names.size(); i++) {
            Output output = i < result.outputs().size() ? result.outputs().get(i) : null;
            GridFile content = output == null ? null : output.content();
            adviseIfLarge(names.get(i), number);
            if (output == null) {
                problems.add("it has not made " + names.get(i));
            } else if (content != null) {
                try {
                    if (result.isReused() || !transfers.isHere()) {
                        problems.addAll(
                                save(content, output.files(), Path.of(names.get(i)), inputs, result.isReused()));
                    }
                } finally {
                    content.release();
                }
            }
        }
        return problems;
    }

    /** Each local command examines its whole folder, so the time grows with the product of commands and files. */
    private void adviseIfLarge(String name, long number) throws IOException {
        if (!hasAdvised
                && number % ADVICE_PERIOD == 1
                && transfers.isHere()
                && transfers.isReturnedByAll(name)
                && Files.isDirectory(Path.of(name))) {
            try (Stream<Path> all = Files.list(Path.of(name))) {
                hasAdvised = all.skip(LARGE_FOLDER).findAny().isPresent();
            }
            if (hasAdvised) {
                Report.say("every command examines all files in " + name
                        + ", which is slow; name each command's own files instead, as in --return " + name
                        + "/{/.}.out");
            }
        }
    }

    /** Several commands may return the same folder, so its files are added. */
    private List<String> save(
            GridFile content, Map<String, State> files, Path target, List<Path> inputs, boolean isReused)
            throws IOException {
        List<String> problems = new ArrayList<>();
        Path root = Files.exists(target) ? target.toRealPath() : target; // as the shell does, write through a link
        for (Map.Entry<String, State> each : files.entrySet()) {
            String name = each.getKey();
            State file = each.getValue();
            if (file.digest().equals(OutputWatch.ABSENT) || isUntouchedInput(file, target.resolve(name), inputs)) {
                continue;
            }
            boolean stays = isReused && Files.exists(root.resolve(name), LinkOption.NOFOLLOW_LINKS);
            Path place = name.isEmpty() || stays ? root.resolve(name) : FileSaver.inside(root, name);
            Files.createDirectories(realParent(place));
            if (file.digest().equals(OutputWatch.FOLDER)) {
                if (!Files.isDirectory(place)) {
                    Files.createDirectory(
                            place, Os.mode(place, "rwx" + file.mode().substring("rwx".length())));
                }
            } else if (!claim(realParent(place).resolve(place.getFileName()), file.digest())) {
                problems.add("its " + target.resolve(name) + " is not saved, because another command has returned"
                        + " other content under that name; give each its own name, such as {}.out");
            } else if (stays && !file.digest().equals(OutputWatch.digestOf(place))) {
                problems.add("its " + target.resolve(name)
                        + " is not restored, because other content has appeared there; run it again");
            } else if (!stays) {
                GridFile source =
                        name.isEmpty() ? content : GridFile.of(content.path().resolve(name));
                FileSaver.saveAs(source.content().withMode(file.mode()), source.name(), place);
            }
        }
        return problems;
    }

    private static Path realParent(Path place) throws IOException {
        Path parent = place.toAbsolutePath().resolveSibling("");
        return Files.exists(parent) ? parent.toRealPath() : parent;
    }

    /** Returns false if another command has returned other content for a file. */
    private boolean claim(Path place, String digest) {
        return transfers.isHere()
                || saved.computeIfAbsent(place, unused -> digest).equals(digest);
    }
}
