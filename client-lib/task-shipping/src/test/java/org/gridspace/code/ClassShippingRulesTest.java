package org.gridspace.code;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClassShippingRulesTest {
    @ParameterizedTest
    @CsvSource({
        "jar:nested:/app.jar/!BOOT-INF/classes/!/, true",
        "jar:file:/app.jar!/BOOT-INF/classes!/, true",
        "jar:nested:/app.jar/!BOOT-INF/lib/library.jar!/, false",
        "jar:file:/app.jar!/BOOT-INF/lib/library.jar!/, false"
    })
    void isProgram_otherPackageInASpringBootJar_isTrueExceptInLibraries(String location, boolean expected) {
        ClassShippingRules rules = ClassShippingRules.forTaskClass(ClassShippingRulesTest.class);

        assertThat(rules.isProgram("com/acme/Settings", location)).isEqualTo(expected);
    }
}
