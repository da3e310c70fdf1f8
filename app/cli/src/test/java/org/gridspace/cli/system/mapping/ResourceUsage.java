package org.gridspace.cli.system.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LongSummaryStatistics;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gridspace.cli.system.Launched;
import org.gridspace.testkit.ShortLivedJvm;

/** Measures the heap and the disk use of running processes on Linux. Stateless. */
final class ResourceUsage {
    private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

    private ResourceUsage() {}

    /** Runs a garbage collection in a JVM, and returns the size of the remaining objects. */
    static long liveHeapBytes(Launched jvm) throws IOException {
        var command = ShortLivedJvm.command(
                "-m", "jdk.jcmd/sun.tools.jcmd.JCmd", "" + jvm.process().pid(), "GC.class_histogram");
        Process jcmd = new ProcessBuilder(command).redirectErrorStream(true).start();
        String histogram = new String(jcmd.getInputStream().readAllBytes(), UTF_8);
        Matcher total = HISTOGRAM_TOTAL.matcher(histogram);
        assertThat(total.find()).as("a total in %s", histogram).isTrue();
        return Long.parseLong(total.group(1));
    }

    /**
     * Returns the sizes of everything in a directory tree, and of the deleted files in it that a descendant of this
     * process holds open. A directory counts as an empty file, except for the 256 directories with names of two
     * characters over which a host spreads its chunks. The hard links of a file share its size.
     */
    static LongSummaryStatistics fileSizes(Path folder) {
        LongStream deleted = ProcessHandle.current()
                .descendants()
                .flatMap(process -> children(new File("/proc/" + process.pid() + "/fd")))
                .filter(descriptor -> isDeletedFrom(folder, descriptor))
                .mapToLong(File::length);
        return LongStream.concat(sizes(folder.toFile()), deleted).summaryStatistics();
    }

    private static LongStream sizes(File file) {
        if (!file.isDirectory() || Files.isSymbolicLink(file.toPath())) {
            return LongStream.of(file.length() / links(file));
        }
        if (!file.canRead()) {
            file.setReadable(true); // only root can list a worker's inputs otherwise
        }
        LongStream own = file.getName().length() == 2 ? LongStream.empty() : LongStream.of(0);
        return LongStream.concat(own, children(file).flatMapToLong(ResourceUsage::sizes));
    }

    private static int links(File file) {
        try {
            return Math.max(1, (Integer) Files.getAttribute(file.toPath(), "unix:nlink"));
        } catch (IOException e) {
            return 1; // the file has just been deleted
        }
    }

    private static Stream<File> children(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }

    private static boolean isDeletedFrom(Path folder, File descriptor) {
        try {
            Path target = Files.readSymbolicLink(descriptor.toPath());
            return target.startsWith(folder) && target.toString().endsWith(" (deleted)");
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }
}
