package org.gridspace.sandbox.runtime;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.gridspace.code.ClassReferences;
import org.gridspace.testkit.ArchitectureRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest extends ArchitectureRules {
    private static final String[] IMPORTS = {
        "java..",
        "sun.misc",
        "org.jspecify..",
        "org.gridspace.task",
        "org.gridspace.task.file",
        "org.gridspace.task.heap",
        "org.gridspace.graph",
        "org.gridspace.travel",
        "org.gridspace.travel.allow",
        "org.gridspace.travel.batch",
        "org.gridspace.travel.value",
        "org.gridspace.code.stored",
        "org.gridspace.weaving",
        "org.gridspace.sandbox.runtime",
        "org.gridspace.child",
        "org.gridspace.sandbox.runtime.grid",
        "org.gridspace.child.protocol",
        "org.gridspace.sandbox.runtime.protocol"
    };

    @Test
    void runtime_always_importsNothingButTheJdkAndItsOwn() {
        classes()
                .that()
                .resideInAnyPackage("org.gridspace.sandbox.runtime", "org.gridspace.sandbox.runtime.protocol")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(IMPORTS)
                .check(classesToCheck());
    }

    @Test
    void runtime_asBuilt_linksNoLambdaAndNoConcatenation() throws IOException {
        assertThat(referencesOfBuiltClasses())
                .anyMatch(name -> name.contains("$$Function"))
                .doesNotContain("java.lang.invoke.LambdaMetafactory", "java.lang.invoke.StringConcatFactory");
    }

    /** ArchUnit skips the bodies of lambdas that the build has turned into classes. */
    @Test
    void runtime_inItsLambdas_importsNothingElse() throws IOException {
        assertThat(referencesOfBuiltClasses())
                .filteredOn(name -> !name.startsWith("java."))
                .extracting(name -> name.substring(0, name.lastIndexOf('.')))
                .isSubsetOf(IMPORTS);
    }

    private static Set<String> referencesOfBuiltClasses() throws IOException {
        Set<String> names = new TreeSet<>();
        for (String folder : List.of("sandbox/runtime", "sandbox/runtime/protocol")) {
            try (var files = Files.newDirectoryStream(Path.of("target/classes/org/gridspace", folder), "*.class")) {
                for (Path file : files) {
                    ClassReferences.of(Files.readAllBytes(file))
                            .others()
                            .forEach(name -> names.add(name.replace('/', '.')));
                }
            }
        }
        return names;
    }

    @Test
    void grid_always_importsNothingOfTheRuntime() {
        classes()
                .that()
                .resideInAPackage("org.gridspace.sandbox.runtime.grid")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java..",
                        "org.jspecify..",
                        "net.jini.core.entry",
                        "org.gridspace.task",
                        "org.gridspace.task.file",
                        "org.gridspace.task.heap",
                        "org.gridspace.codec",
                        "org.gridspace.common",
                        "org.gridspace.entry",
                        "org.gridspace.job",
                        "org.gridspace.travel",
                        "org.gridspace.travel.value",
                        "org.gridspace.vocabulary",
                        "org.gridspace.vocabulary.heap",
                        "org.gridspace.wire",
                        "org.gridspace.wire.heap",
                        "org.gridspace.sandbox.runtime.grid",
                        "org.gridspace.child.protocol",
                        "org.gridspace.sandbox.runtime.protocol")
                .check(classesToCheck());
    }
}
