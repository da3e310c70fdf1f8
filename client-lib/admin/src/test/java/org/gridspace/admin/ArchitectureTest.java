package org.gridspace.admin;

import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import org.gridspace.testkit.ArchitectureRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest extends ArchitectureRules {
    /** The library runs in users' programs, which may have neither a host's code nor a logging library. */
    @Test
    void library_always_needsNoServerAndNoLoggingLibrary() {
        ArchRuleDefinition.noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.gridspace.server..", "io.netty..", "org.apache.logging..", "org.slf4j..")
                .check(classesToCheck());
    }

    @Test
    void sessions_ofTheClient_areUsedOnlyToParseTheirNames() {
        ArchRuleDefinition.noClasses()
                .should()
                .dependOnClassesThat()
                .haveNameMatching("org\\.gridspace\\.client\\.session\\.(?!ClientName\\b).*")
                .check(classesToCheck());
    }

    /** A Spring application may lack Jackson. Its annotations do no harm then. */
    @Test
    void jackson_always_isCalledOnlyByClassesThatTheStarterDoesNotLoad() {
        ArchRuleDefinition.noClasses()
                .that()
                .haveNameNotMatching(".*\\.(JsonText|ChromeTrace|KnownSpaces)")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.fasterxml.jackson.core..", "com.fasterxml.jackson.databind..")
                .check(classesToCheck());
    }
}
