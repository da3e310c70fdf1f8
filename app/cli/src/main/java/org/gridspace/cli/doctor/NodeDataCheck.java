package org.gridspace.cli.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.gridspace.admin.finding.Finding;
import org.gridspace.cli.node.Node;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.FailureReport;
import org.gridspace.disk.Os;

/** Checks the disk of the directory in which a node's space keeps its data. Stateless. */
final class NodeDataCheck {
    private static final String SETTING = "change the node's setting 'data'";

    private NodeDataCheck() {}

    /**
     * Checks a data directory.
     *
     * @param isOwn whether the node runs as this user; otherwise this user's rights say nothing about the node's
     */
    static Finding of(Path directory, boolean isOwn) {
        if (isOwn) {
            return MachineChecks.disk(directory, SETTING);
        }
        try {
            return MachineChecks.freeSpace(
                    directory, Os.usableBytes(directory) >> 20, MachineChecks.elsewhere(SETTING));
        } catch (IOException e) {
            return Check.skipped(
                    "disk",
                    "cannot examine the node's data directory " + directory + ": "
                            + FailureReport.of(e).line(),
                    "if the directory exists, run this command as root");
        }
    }

    /** Checks the data directory in the settings of a node that is not running, perhaps because that disk is full. */
    static Optional<Finding> ofSettings(Node.Settings settings, boolean isOwn) {
        if (!Files.isReadable(settings.file())) {
            return Optional.empty();
        }
        try {
            return settings.read().dataDirectory().map(directory -> of(directory, isOwn));
        } catch (CommandFailedException | IOException e) {
            return Optional.of(Check.warning(
                    "node",
                    "cannot use the node's settings: " + FailureReport.of(e).line(),
                    "correct " + settings.file()));
        }
    }
}
