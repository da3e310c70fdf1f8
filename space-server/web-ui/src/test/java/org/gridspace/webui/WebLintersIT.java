package org.gridspace.webui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs svelte-check, ESLint and Prettier on a copy of the web console's sources. */
class WebLintersIT {
    @TempDir
    private Path folder;

    private int shell(String script) throws Exception {
        return new ProcessBuilder("sh", "-ec", script, folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start()
                .waitFor();
    }

    @Test
    void sources_passTheTypeCheckerAndTheLinters() throws Exception {
        assumeTrue(
                shell("command -v npm; node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)'") == 0,
                "Node.js 26 or later with npm is not installed");

        int exitCode = shell("""
                tar -c --exclude node_modules web | tar -x -C "$0"
                cd "$0/web"
                npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
                npm run --silent check
                npm run --silent lint
                """);

        assertThat(exitCode).as(Files.readString(folder.resolve("output"))).isZero();
    }
}
