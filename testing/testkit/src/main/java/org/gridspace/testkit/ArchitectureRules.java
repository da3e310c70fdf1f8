package org.gridspace.testkit;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.core.importer.Locations;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * The architecture rules that apply to every module. Each module's {@code ArchitectureTest} extends this class and adds
 * its own rules.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ArchitectureRules {
    private @Nullable JavaClasses own;

    /** Imports the classes lazily, because that takes several seconds. */
    private static final class Product {
        static final JavaClasses CLASSES = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .withImportOption(location -> !location.contains("/shaded/") && !location.contains("gridspace-river"))
                .withImportOption(location -> !location.contains("org/gridspace/testkit/"))
                .withImportOption(location -> !location.contains("/gridspace-client-"))
                .importLocations(locations());

        /** Reads the client's modules instead of its jar, in which ArchUnit cannot find the owners of lambdas. */
        private static Set<Location> locations() {
            Set<Location> all = new HashSet<>(Locations.ofPackage("org.gridspace"));
            for (String module :
                    List.of("protocol", "codec", "task-api", "task-shipping", "space-proxy", "discovery", "grid")) {
                all.add(Location.of(SourceCheckout.file("client-lib/" + module + "/target/classes")));
            }
            return all;
        }
    }

    /** Returns the Gridspace classes on the module's class path, excluding shaded libraries. */
    public static JavaClasses product() {
        return Product.CLASSES;
    }

    /**
     * Returns the classes that the common rules check, by default those of the module itself. The module that depends
     * on all others checks all classes together.
     */
    protected JavaClasses classesToCheck() {
        JavaClasses classes = own;
        if (classes == null) {
            classes = ArchConfiguration.withThreadLocalScope(configuration -> {
                // The common rules need only the names of other modules' and libraries' classes.
                configuration.setResolveMissingDependenciesFromClassPath(false);
                return new ClassFileImporter().importPath(Path.of("target", "classes"));
            });
            own = classes;
        }
        return classes;
    }

    @Test
    void packages_always_areFreeOfCycles() {
        SlicesRuleDefinition.slices()
                .matching("org.gridspace.(**)")
                .should()
                .beFreeOfCycles()
                .check(classesToCheck());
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
                .check(classesToCheck());
    }
}
