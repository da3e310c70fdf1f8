package org.gridspace.cli.command;

import org.gridspace.server.engine.command.FeatureLevel;
import picocli.CommandLine.IVersionProvider;

/** Supplies the output of {@code gridspace --version}: the release, the Java version and the newest feature level. */
public final class VersionProvider implements IVersionProvider {
    @Override
    public String[] getVersion() {
        String version = VersionProvider.class.getPackage().getImplementationVersion();
        return new String[] {
            "gridspace " + (version == null ? "(not packaged)" : version),
            "Java " + Runtime.version(),
            "Feature level " + FeatureLevel.NEWEST,
        };
    }
}
