package org.gridspace.console;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;

import com.tngtech.archunit.core.domain.JavaClasses;
import org.apache.logging.log4j.Logger;
import org.gridspace.console.command.GridCommand;
import org.gridspace.testkit.ArchitectureRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest extends ArchitectureRules {
    @Override
    protected JavaClasses classesInQuestion() {
        return product();
    }

    /** A logger that is made with its command knows nothing of {@code --verbose}, which is read after that. */
    @Test
    void commands_makeNoLogger() {
        noFields()
                .that()
                .haveRawType(Logger.class)
                .should()
                .beDeclaredInClassesThat()
                .areAssignableTo(GridCommand.class)
                .check(product());
    }

    @Test
    void output_never_importsTheGrid() {
        noClasses()
                .that()
                .resideInAPackage("org.gridspace.console.output")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.gridspace.client..", "org.gridspace.discovery..", "org.gridspace.grid..")
                .check(product());
    }
}
