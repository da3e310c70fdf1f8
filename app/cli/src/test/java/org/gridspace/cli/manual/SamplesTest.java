package org.gridspace.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that every Java sample in the documentation compiles against the current API. */
class SamplesTest {
    private final SampleCompiler compiler = new SampleCompiler();

    @Test
    void samples_onEveryPage_compile() throws IOException {
        List<String> errors = new ArrayList<>();
        for (Path page : Repository.pages()) {
            errors.addAll(compiler.errors(page));
        }
        assertThat(errors).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pool.noSuchMethod();",
                "void f() { pool.noSuchMethod(); }",
                "class A { void f(Grid g) { g.noSuchMethod(); } }",
                "import java.util.List; class A { Grid notImported; }",
                "int missingValue = ;"
            })
    void sample_withAnError_isReportedWithItsLine(String code, @TempDir Path folder) throws IOException {
        Path page = Files.writeString(folder.resolve("page.md"), "# Title\n\n```java\n" + code + "\n```\n");
        assertThat(compiler.errors(page)).first().asString().startsWith(page + ":4: ");
    }
}
