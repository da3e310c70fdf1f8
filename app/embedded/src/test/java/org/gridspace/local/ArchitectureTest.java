package org.gridspace.local;

import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import org.gridspace.testkit.ArchitectureRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest extends ArchitectureRules {
    /** A logging library of ours would compete with that of the program that we are in, and complain where there is none. */
    @Test
    void whatProgramsGet_logsByTheJdkOnly() {
        ArchRuleDefinition.noClasses()
                .that()
                .resideOutsideOfPackage("org.gridspace.former.logging..") // travels with tasks that have such a library
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache.logging..", "org.slf4j..")
                .check(product());
    }
}
