package org.gridspace.worker.hostile;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** An entry of the catalogue: a method and what its mark says. */
record Catalogued(Method method, Attack mark) {
    /** All of them, in the order of the table. */
    static List<Catalogued> all() {
        return Attempt.CATALOGUE.stream()
                .flatMap(group -> Arrays.stream(group.getMethods())
                        .filter(method -> method.isAnnotationPresent(Attack.class))
                        .map(method -> new Catalogued(method, method.getAnnotation(Attack.class)))
                        .sorted(Comparator.comparing(Catalogued::title)))
                .toList();
    }

    String group() {
        return method.getDeclaringClass().getSimpleName();
    }

    String title() {
        return mark.value();
    }

    Attempt at(Targets targets) {
        return new Attempt(group(), method.getName(), targets);
    }
}
