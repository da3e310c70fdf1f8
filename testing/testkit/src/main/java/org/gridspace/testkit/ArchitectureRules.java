package org.gridspace.testkit;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The rules that hold in every module: a module's {@code ArchitectureTest} extends this and adds its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ArchitectureRules {
    private @Nullable JavaClasses own;

    /** Read when it's first wanted, which takes seconds. */
    private static final class Product {
        static final JavaClasses CLASSES = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .withImportOption(location -> !location.contains("/shaded/") && !location.contains("gridspace-river"))
                .withImportOption(location -> !location.contains("org/gridspace/testkit/"))
                .importPackages("org.gridspace");
    }

    /** The product's classes that are on the module's class path, without what is shaded. */
    protected static JavaClasses product() {
        return Product.CLASSES;
    }

    /** What the common rules look at: the module's own classes. The module that has all others on its class path looks at all of them together. */
    protected JavaClasses classesInQuestion() {
        JavaClasses its = own;
        if (its == null) {
            its = ArchConfiguration.withThreadLocalScope(configuration -> {
                // The common rules need only the names of other modules' and libraries' classes.
                configuration.setResolveMissingDependenciesFromClassPath(false);
                return new ClassFileImporter().importPath(Path.of("target", "classes"));
            });
            own = its;
        }
        return its;
    }

    @Test
    void packages_always_areFreeOfCycles() {
        SlicesRuleDefinition.slices()
                .matching("org.gridspace.(**)")
                .should()
                .beFreeOfCycles()
                .check(classesInQuestion());
    }

    @Test
    void engine_fromOutside_isSpaceEngineAndItsCommands() {
        String engine = "org.gridspace.server.engine";
        ArchRuleDefinition.noClasses()
                .that()
                .resideOutsideOfPackage(engine + "..")
                .should()
                .dependOnClassesThat(JavaClass.Predicates.resideInAPackage(engine + "..")
                        .and(DescribedPredicate.not(
                                JavaClass.Predicates.resideInAnyPackage(engine, engine + ".command"))))
                .check(classesInQuestion());
    }
}
