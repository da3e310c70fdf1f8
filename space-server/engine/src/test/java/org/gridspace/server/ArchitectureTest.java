package org.gridspace.server;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.Architectures;
import org.gridspace.common.EditDistance;
import org.gridspace.testkit.ArchitectureRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest extends ArchitectureRules {
    private static final String ENGINE = "org.gridspace.server.engine..";
    private static final String ROOM = "org.gridspace.server.engine.";

    @Test
    void engine_dependsOnCollectionsEntriesAndVocabularyOnly() {
        classes()
                .that()
                .resideInAPackage(ENGINE)
                .should()
                .onlyDependOnClassesThat(JavaClass.Predicates.resideInAnyPackage(
                                ENGINE,
                                "org.gridspace.entry..",
                                "org.gridspace.insight",
                                "org.gridspace.vocabulary..",
                                "org.gridspace.wire",
                                "org.gridspace.server.bytes..",
                                "java.io",
                                "java.lang",
                                "java.lang.invoke",
                                "java.lang.runtime",
                                "java.nio",
                                "java.util",
                                "java.util.function",
                                "java.util.stream",
                                "it.unimi.dsi.fastutil..",
                                "org.jspecify..")
                        .or(JavaClass.Predicates.equivalentTo(EditDistance.class)))
                .check(classesToCheck());
    }

    @Test
    void engineRooms_importOnlyThoseBeforeThem() {
        Architectures.layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .layer("command")
                .definedBy(ROOM + "command")
                .layer("entries")
                .definedBy(ROOM + "entries")
                .layer("heap")
                .definedBy(ROOM + "heap")
                .layer("session")
                .definedBy(ROOM + "session")
                .layer("work")
                .definedBy(ROOM + "work")
                .layer("snapshot")
                .definedBy(ROOM + "snapshot")
                .layer("insight")
                .definedBy(ROOM + "insight")
                .layer("engine")
                .definedBy("org.gridspace.server.engine")
                .whereLayer("entries")
                .mayOnlyBeAccessedByLayers("session", "work", "snapshot", "insight", "engine")
                .whereLayer("heap")
                .mayOnlyBeAccessedByLayers("session", "work", "snapshot", "insight", "engine")
                .whereLayer("session")
                .mayOnlyBeAccessedByLayers("work", "snapshot", "insight", "engine")
                .whereLayer("work")
                .mayOnlyBeAccessedByLayers("snapshot", "insight", "engine")
                .whereLayer("snapshot")
                .mayOnlyBeAccessedByLayers("engine")
                .whereLayer("insight")
                .mayOnlyBeAccessedByLayers("engine")
                .whereLayer("engine")
                .mayNotBeAccessedByAnyLayer()
                .check(classesToCheck());
    }

    @Test
    void engine_hasNoThreadClockOrRandomSource() {
        noClasses()
                .that()
                .resideInAPackage(ENGINE)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(Thread.class, java.util.Random.class, java.util.Timer.class, java.util.Date.class)
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.util.UUID")
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching("java\\.io\\.(.*File.*|Console)")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "identityHashCode", Object.class)
                .orShould()
                .accessClassesThat(JavaClass.Predicates.belongToAnyOf(ThreadLocal.class, Runtime.class))
                .check(classesToCheck());
    }
}
