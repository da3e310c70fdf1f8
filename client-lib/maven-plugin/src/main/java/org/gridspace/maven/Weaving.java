package org.gridspace.maven;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;

/** What both goals do. */
abstract class Weaving extends AbstractMojo {
    /** For the goals. */
    Weaving() {}

    final void weave(File folder, List<String> classPath) throws MojoExecutionException, MojoFailureException {
        CompiledFolder.Outcome outcome;
        try {
            outcome = new CompiledFolder(folder.toPath()).weave(classPath);
        } catch (IOException | UncheckedIOException e) {
            throw new MojoExecutionException("the classes in " + folder + " can't be woven: " + e.getMessage(), e);
        }
        outcome.warnings().forEach(getLog()::warn);
        if (!outcome.refusals().isEmpty()) {
            throw new MojoFailureException("the program can't share its objects with other processes:\n"
                    + String.join("\n", outcome.refusals()));
        }
        if (outcome.woven() > 0) {
            getLog().info("Woven for shared objects: " + outcome.woven()
                    + (outcome.woven() == 1 ? " class" : " classes") + " in " + folder);
        }
    }
}
