package org.gridspace.cli;

import picocli.CommandLine.IVersionProvider;

/** Supplies the output of {@code gridspace --version}: the version in the jar's manifest and the Java version. */
final class VersionProvider implements IVersionProvider {
    @Override
    public String[] getVersion() {
        String version = VersionProvider.class.getPackage().getImplementationVersion();
        return new String[] {
            "gridspace " + (version == null ? "(not packaged)" : version), "Java " + Runtime.version(),
        };
    }
}
