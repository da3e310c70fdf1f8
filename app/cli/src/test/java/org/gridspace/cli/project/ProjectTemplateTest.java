package org.gridspace.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProjectTemplateTest {
    @Test
    void takenTypes_always_areThoseOfTheSources() throws IOException {
        assertThat(ProjectTemplate.PLAIN.takenTypes())
                .contains("Grid", "Range", "Count", "Optional", "MasterWorker", "Test")
                .noneMatch(name -> name.startsWith("MyProgram"));
    }

    @Test
    void filled_otherNames_leavesNothingOfTheTemplates() throws IOException {
        Map<String, String> files =
                ProjectTemplate.PLAIN.filled(new ProjectNames("a-myprogram", "amyprogram", "AMyprogram"), "7.5");
        assertThat(files)
                .containsKeys(
                        "src/main/java/amyprogram/AMyprogram.java", "src/test/java/amyprogram/AMyprogramTest.java");
        assertThat(files.get("pom.xml")).contains("<artifactId>a-myprogram</artifactId>", ">7.5<");
        assertThat(files.values()).noneMatch(text -> text.contains("MyProgram") || text.contains("GRIDSPACE_VERSION"));
    }
}
