package org.gridspace.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectNamesTest {
    @ParameterizedTest
    @CsvSource({
        "my-program, my-program, myprogram, MyProgram",
        "my program_2, my-program-2, myprogram2, MyProgram2",
        "rayTracer, raytracer, raytracer, RayTracer",
        "3d-scenes, 3d-scenes, program3dscenes, Program3dScenes",
        "Größe, grosse, grosse, Grosse",
        "Søren's été, soren-s-ete, sorensete, SorenSEte",
        "下载, program, program, Program",
        "..., program, program, Program",
        "new, new, newprogram, NewProgram",
        "class, class, classprogram, ClassProgram",
        "java, java, javaprogram, JavaProgram",
        "string, string, stringprogram, StringProgram",
        "grid, grid, gridprogram, GridProgram"
    })
    void of_folder_areNamesThatMavenAndJavaTake(String folder, String artifact, String packageName, String type) {
        assertThat(ProjectNames.of(folder, Set.of("Grid"))).isEqualTo(new ProjectNames(artifact, packageName, type));
    }
}
