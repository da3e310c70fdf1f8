package org.gridspace.child;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import org.gridspace.testkit.ArchitectureRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest extends ArchitectureRules {
    @Test
    void child_always_importsNothingButTheJdkAndItsOwn() {
        classes()
                .that()
                .resideInAnyPackage("org.gridspace.child", "org.gridspace.child.protocol")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java..",
                        "sun.misc",
                        "org.jspecify..",
                        "org.gridspace.task",
                        "org.gridspace.task.heap",
                        "org.gridspace.graph",
                        "org.gridspace.travel",
                        "org.gridspace.travel.allow",
                        "org.gridspace.travel.batch",
                        "org.gridspace.travel.value",
                        "org.gridspace.code.stored",
                        "org.gridspace.weaving",
                        "org.gridspace.child",
                        "org.gridspace.child.grid",
                        "org.gridspace.child.protocol")
                .check(classesToCheck());
    }

    @Test
    void grid_always_importsNothingOfTheRuntime() {
        classes()
                .that()
                .resideInAPackage("org.gridspace.child.grid")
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
                        "org.gridspace.child.grid",
                        "org.gridspace.child.protocol")
                .check(classesToCheck());
    }
}
