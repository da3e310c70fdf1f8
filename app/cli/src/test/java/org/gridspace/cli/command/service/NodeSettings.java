package org.gridspace.cli.command.service;

import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Gives tests in other packages the options that a node's settings file accepts. */
public final class NodeSettings {
    private NodeSettings() {}

    public static List<OptionSpec> options() {
        return CommandSpec.forAnnotatedObject(new NodeOptions()).options();
    }
}
