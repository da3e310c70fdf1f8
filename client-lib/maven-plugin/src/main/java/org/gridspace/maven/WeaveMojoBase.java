package org.gridspace.maven;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;

/** Implements the logic that the {@code weave} and {@code weave-tests} goals share. */
abstract class WeaveMojoBase extends AbstractMojo {
    WeaveMojoBase() {}

    final void weave(File folder, List<String> classPath) throws MojoExecutionException, MojoFailureException {
        ClassDirectoryWeaver.Outcome outcome;
        try {
            outcome = new ClassDirectoryWeaver(folder.toPath()).weave(classPath);
        } catch (IOException | UncheckedIOException e) {
            throw new MojoExecutionException("Cannot weave the classes in " + folder + ": " + e.getMessage(), e);
        }
        outcome.warnings().forEach(getLog()::warn);
        if (!outcome.refusals().isEmpty()) {
            throw new MojoFailureException(
                    "Cannot weave the classes for shared objects:\n" + String.join("\n", outcome.refusals()));
        }
        if (outcome.woven() > 0) {
            getLog().info("Wove " + outcome.woven() + (outcome.woven() == 1 ? " class" : " classes")
                    + " for shared objects in " + folder);
        }
    }
}
