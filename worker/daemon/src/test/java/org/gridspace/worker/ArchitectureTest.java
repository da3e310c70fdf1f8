package org.gridspace.worker;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import org.gridspace.testkit.ArchitectureRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest extends ArchitectureRules {
    @Test
    void worker_always_readsNoObjectsOfAJob() {
        noClasses()
                .that()
                .resideInAnyPackage("org.gridspace.worker..")
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.io.ObjectInputStream")
                .orShould()
                .dependOnClassesThat()
                .resideInAnyPackage("org.gridspace.code..", "org.gridspace.grid..")
                .check(classesToCheck());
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
                .check(classesToCheck());
    }
}
