package org.gridspace.cli.command;

import org.gridspace.common.SourceCommit;
import org.gridspace.server.engine.command.FeatureLevel;
import picocli.CommandLine.IVersionProvider;

/** Supplies the output of {@code gridspace --version}: the release, the Java version, the newest feature level and the commit. */
public final class VersionProvider implements IVersionProvider {
    @Override
    public String[] getVersion() {
        String version = VersionProvider.class.getPackage().getImplementationVersion();
        return new String[] {
            "gridspace " + (version == null ? "(not packaged)" : version),
            "Java " + Runtime.version(),
            "Feature level " + FeatureLevel.NEWEST,
            "Commit " + SourceCommit.describe(),
        };
    }
}
