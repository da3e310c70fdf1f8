package org.gridspace.webui;

import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import org.gridspace.testkit.ArchitectureRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest extends ArchitectureRules {
    /** The console also runs in users' programs, which get neither a logging library nor Ratis from Gridspace. */
    @Test
    void console_always_needsNoLoggingLibraryAndNoRatis() {
        ArchRuleDefinition.noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache.logging..", "org.slf4j..", "org.apache.ratis..")
                .check(classesToCheck());
    }
}
