package org.gridspace.server.replication.log;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Properties;
import org.gridspace.server.replication.disk.AtomicPropertiesFile;

/** Stores the offset of a host's wall clock beside a replica's snapshots. A replica also starts without it. Stateless. */
final class ClockOffsetFile {
    private static final Logger LOG = System.getLogger(ClockOffsetFile.class.getName());
    private static final String NAME = "clock";
    private static final String KEY = "offsetMillis";

    private ClockOffsetFile() {}

    static OptionalLong read(Path snapshots) {
        try {
            String text =
                    AtomicPropertiesFile.read(snapshots.resolveSibling(NAME)).getProperty(KEY);
            return text == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text));
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(
                    Level.WARNING,
                    "Cannot read " + snapshots.resolveSibling(NAME) + "; assuming that the replicas' clocks agree: "
                            + e);
            return OptionalLong.empty();
        }
    }

    static void write(Path snapshots, long millis) {
        var content = new Properties();
        content.setProperty(KEY, Long.toString(millis));
        try {
            AtomicPropertiesFile.write(Objects.requireNonNull(snapshots.getParent()), NAME, content);
        } catch (IOException e) { // a failing disk also fails the log, which reports it
            LOG.log(Level.DEBUG, "cannot store the offset of this host's clock", e);
        }
    }
}
