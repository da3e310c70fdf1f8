package org.gridspace.maven;

import java.io.File;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Rewrites (weaves) the project's test classes so that they can share objects between processes. Runs right after the
 * test classes are compiled.
 */
@Mojo(
        name = "weave-tests",
        defaultPhase = LifecyclePhase.TEST_COMPILE,
        requiresDependencyResolution = ResolutionScope.TEST,
        threadSafe = true)
@SuppressWarnings("NullAway.Init") // Maven sets the fields
public final class WeaveTestsMojo extends WeaveMojoBase {
    @Parameter(defaultValue = "${project.build.testOutputDirectory}", readonly = true, required = true)
    private File classes;

    @Parameter(defaultValue = "${project.testClasspathElements}", readonly = true, required = true)
    private List<String> classPath;

    /** Called by Maven. */
    public WeaveTestsMojo() {}

    @Override
    public void execute() throws MojoExecutionException, MojoFailureException {
        weave(classes, classPath);
    }
}
