package org.gridspace.cli.program;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.RoundEnvironment;
import javax.annotation.processing.SupportedAnnotationTypes;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;

/**
 * An annotation processor that collects the top-level types of a source file in declaration order. Confined to one
 * thread.
 */
@SupportedAnnotationTypes("*")
final class TopLevelTypeCollector extends AbstractProcessor {
    private final List<String> names = new ArrayList<>();

    /** Returns the fully qualified names of the types. */
    List<String> names() {
        return List.copyOf(names);
    }

    @Override
    public SourceVersion getSupportedSourceVersion() {
        return SourceVersion.latest();
    }

    @Override
    public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
        round.getRootElements().stream()
                .filter(TypeElement.class::isInstance)
                .map(TypeElement.class::cast)
                .map(type -> type.getQualifiedName().length() == 0 ? type.getSimpleName() : type.getQualifiedName())
                .map(Object::toString)
                .forEach(names::add);
        return false;
    }
}
