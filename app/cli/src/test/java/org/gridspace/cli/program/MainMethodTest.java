package org.gridspace.cli.program;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MainMethodTest {
    static class WithoutParameters {
        void main() {}
    }

    static class Inherited extends WithoutParameters {}

    interface Default {
        default void main() {}
    }

    static class FromInterface implements Default {}

    static class NotPublic {
        static void main() {}
    }

    static class Both extends WithoutParameters {
        protected void main(String[] args) {}
    }

    abstract static class Abstract extends WithoutParameters {}

    @ParameterizedTest
    @ValueSource(classes = {WithoutParameters.class, Inherited.class, FromInterface.class, NotPublic.class})
    void select_formsOfJava25_areFoundOnlyByItsRules(Class<?> type) {
        assertThat(MainMethod.select(type)).isNotNull();
    }

    @Test
    void select_bothForms_prefersTheOneWithParameters() {
        assertThat(MainMethod.select(Both.class).getParameterCount()).isOne();
    }

    @Test
    void select_instanceMethodOfAnAbstractClass_findsNone() {
        assertThat(MainMethod.select(Abstract.class)).isNull();
    }
}
