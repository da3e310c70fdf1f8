package org.gridspace.cli.node;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.ConfigurationFactory;
import org.apache.logging.log4j.core.config.Configurator;
import org.gridspace.common.MachineName;

/** Directs the process's log to a node's rolling log file, using {@code log4j2-node.xml}. Has no state of its own. */
final class NodeLog {
    private static final String FILE = "gridspace.node.log";
    private static final String BYTES = "gridspace.node.log.bytes";

    private NodeLog() {}

    /** Logs to {@code file} from now on, rolling over to a new file at the given size. */
    static void configure(Path file, long bytes) {
        System.setProperty(FILE, file.toString());
        System.setProperty(FILE + ".pattern", file.toString().replace("%", "%%"));
        if (!Long.toString(bytes).equals(System.setProperty(BYTES, Long.toString(bytes)))) {
            Configuration configuration = ConfigurationFactory.getInstance()
                    .getConfiguration(LoggerContext.getContext(false), "node", URI.create("classpath:log4j2-node.xml"));
            // Log4j would otherwise resolve the host name, and print a stack trace if that fails.
            configuration
                    .<Map<String, String>>getComponent(Configuration.CONTEXT_PROPERTIES)
                    .put("hostName", MachineName.read());
            Configurator.reconfigure(configuration);
        }
    }
}
