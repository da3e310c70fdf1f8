package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.common.ProgramOutput;

/**
 * The usage of a file system, see statfs(2). Java has no API for inodes, so this class runs {@code stat}. Immutable.
 *
 * @param inodes the number of all inodes, or 0 if the file system has no fixed number
 * @param freeInodes the number of unused inodes
 * @param usedBytes the size of the blocks that are in use
 */
public record FileSystemStatus(long inodes, long freeInodes, long usedBytes) {
    private static final String FORMAT = "%c %d %b %f %S";
    private static final Pattern NUMBERS = Pattern.compile("\\d{1,18}( \\d{1,18}){4}");

    /** Returns the status of the file system that holds a path. */
    public static FileSystemStatus of(Path path) throws IOException {
        return read(List.of(), path);
    }

    /** Like {@link #of}, with the rights of another user and the group of the same number. Requires root. */
    static FileSystemStatus asUser(String user, Path path) throws IOException {
        return read(List.of(tool("setpriv"), "--reuid", user, "--regid", user, "--clear-groups"), path);
    }

    private static FileSystemStatus read(List<String> launcher, Path path) throws IOException {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(List.of(tool("stat"), "-f", "-c", FORMAT, path.toString()));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear(); // the other user could read it
        String output = ProgramOutput.of(builder).strip();
        if (!NUMBERS.matcher(output).matches()) {
            throw new IOException(output.isEmpty() ? "cannot run " + command.getFirst() : output);
        }
        long[] fields = Stream.of(output.split(" ")).mapToLong(Long::parseLong).toArray();
        return new FileSystemStatus(fields[0], fields[1], (fields[2] - fields[3]) * fields[4]);
    }

    private static String tool(String name) throws IOException {
        return SystemTools.find(name)
                .orElseThrow(() -> new NoSuchFileException(name))
                .toString();
    }
}
