package org.gridspace.local;

import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import org.gridspace.testkit.ArchitectureRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest extends ArchitectureRules {
    /** A bundled logging library would conflict with that of the user's program, or print warnings if there is none. */
    @Test
    void whatProgramsGet_logsByTheJdkOnly() {
        ArchRuleDefinition.noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache.logging..", "org.slf4j..")
                .check(product());
    }
}
