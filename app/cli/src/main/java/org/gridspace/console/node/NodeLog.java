package org.gridspace.console.node;

import java.net.URI;
import java.nio.file.Path;
import org.apache.logging.log4j.core.config.Configurator;

/** A node's log: {@code log4j2-node.xml} has what goes where. No state but Log4j's. */
final class NodeLog {
    private static final String FILE = "gridspace.node.log";
    private static final String BYTES = "gridspace.node.log.bytes";

    private NodeLog() {}

    /** From now on the process logs to that file, which makes way for a new one at that size. */
    static void keep(Path file, long bytes) {
        System.setProperty(FILE, file.toString());
        System.setProperty(FILE + ".pattern", file.toString().replace("%", "%%"));
        if (!Long.toString(bytes).equals(System.setProperty(BYTES, Long.toString(bytes)))) {
            Configurator.reconfigure(URI.create("classpath:log4j2-node.xml"));
        }
    }
}
