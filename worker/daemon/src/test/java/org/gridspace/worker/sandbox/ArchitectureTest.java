package org.gridspace.worker.sandbox;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import org.gridspace.testkit.ArchitectureRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest extends ArchitectureRules {
    @Test
    void child_always_importsNothingButTheJdkAndItsOwn() {
        classes()
                .that()
                .resideInAnyPackage("org.gridspace.sandbox.runtime", "org.gridspace.sandbox.runtime.protocol")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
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
                        "org.gridspace.sandbox.runtime.protocol")
                .check(product());
    }

    @Test
    void sandbox_always_knowsNothingOfTheGrid() {
        classes()
                .that()
                .resideInAPackage("org.gridspace.worker.sandbox..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java..",
                        "com.google.errorprone.annotations.concurrent",
                        "com.sun.management", // the memory of the machine
                        "org.jspecify..",
                        "org.apache..",
                        "org.gridspace.sandbox.runtime..",
                        "org.gridspace.common",
                        "org.gridspace.failure", // describes why a process died
                        "org.gridspace.disk", // file locks
                        "org.gridspace.debug",
                        "org.gridspace.vocabulary",
                        "org.gridspace.wire",
                        "org.gridspace.policy",
                        "org.gridspace.worker.sandbox..")
                .check(product());
    }
}
