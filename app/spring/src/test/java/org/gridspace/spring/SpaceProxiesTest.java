package org.gridspace.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import org.gridspace.client.TypedSpace;
import org.junit.jupiter.api.Test;

class SpaceProxiesTest {
    /** These calls have an effect that cannot be abandoned, return a future, or outlast the call. */
    private static final String WITHOUT_LIMIT = """
            take takeIfExists takeAny takeAll claim begin
            readAsync readIfExistsAsync takeAsync takeIfExistsAsync takeAnyAsync takeAllAsync beginAsync
            consume schedule contents dead watch publisher standard
            """;

    @Test
    void methodsOfTypedSpace_all_haveATimeLimitOrAreListed() {
        assertThat(Stream.of(TypedSpace.class.getMethods())
                        .filter(method -> !Modifier.isStatic(method.getModifiers()))
                        .map(Method::getName)
                        .filter(name -> !name.startsWith("write") && !SpaceProxies.READS.contains(name))
                        .filter(name -> !SpaceProxies.CHANGES.contains(name))
                        .distinct())
                .as("the methods without a time limit; give a new one a limit in SpaceProxies, or list it here")
                .containsExactlyInAnyOrder(WITHOUT_LIMIT.split("\\s+"));
    }
}
