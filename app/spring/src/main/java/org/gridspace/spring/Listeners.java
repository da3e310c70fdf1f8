package org.gridspace.spring;

import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gridspace.client.EntryHandler;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Finds the methods with {@link SpaceListener} once all beans exist, and declares a consumer for each. Confined to the starting thread. */
final class Listeners implements SmartInitializingSingleton {
    private final ConfigurableListableBeanFactory beans;
    private final Declarations declarations;
    private final GridspaceProperties properties;

    Listeners(ConfigurableListableBeanFactory beans, Declarations declarations, GridspaceProperties properties) {
        this.beans = beans;
        this.declarations = declarations;
        this.properties = properties;
    }

    @Override
    public void afterSingletonsInstantiated() {
        List<Class<?>> classes = new ArrayList<>();
        for (String bean : beans.getBeanNamesForType(Object.class)) {
            Class<?> type = ScopedProxyUtils.isScopedTarget(bean) ? null : targetClass(bean);
            if (type != null && AnnotationUtils.isCandidateClass(type, SpaceListener.class)) {
                annotatedMethods(type).forEach((method, annotation) -> {
                    ListenerMethod listener =
                            ListenerMethod.of(bean, type, method, annotation, this::resolve, properties.grace());
                    classes.add(listener.query().type());
                    if (properties.listenersEnabled()) {
                        declare(listener, beans.getBean(bean));
                    }
                });
            }
        }
        beans.getBeanProvider(Observer.class)
                .forEach(observer -> observer.found(classes.stream().distinct().toList()));
    }

    /** A bean that wants to know which classes of entries the listeners consume. */
    interface Observer {
        void found(List<Class<?>> entryClasses);
    }

    private @Nullable Class<?> targetClass(String bean) {
        Object instance = beans.containsSingleton(bean) ? beans.getSingleton(bean) : null;
        Class<?> type = AopUtils.isAopProxy(instance)
                ? AopProxyUtils.ultimateTargetClass(Objects.requireNonNull(instance))
                : AutoProxyUtils.determineTargetClass(beans, bean);
        return type == null ? null : ClassUtils.getUserClass(type);
    }

    /** A class whose methods name a missing library cannot be inspected, and is none of the application's listeners. */
    private static Map<Method, SpaceListener> annotatedMethods(Class<?> type) {
        try {
            return MethodIntrospector.selectMethods(type, (MethodIntrospector.MetadataLookup<SpaceListener>)
                    method -> AnnotatedElementUtils.findMergedAnnotation(method, SpaceListener.class));
        } catch (IllegalStateException e) {
            if (e.getCause() instanceof LinkageError) {
                return Map.of();
            }
            throw e;
        }
    }

    /** Unlike Spring's own resolution of values, this refuses a placeholder that has no value. */
    private String resolve(String text) {
        return beans.getBean(Environment.class).resolveRequiredPlaceholders(text);
    }

    private void declare(ListenerMethod listener, Object bean) {
        ObservationRegistry observations =
                beans.getBeanProvider(ObservationRegistry.class).getIfUnique(() -> ObservationRegistry.NOOP);
        EntryHandler<Object> handler = listener.handler(bean, observations);
        declarations.addConsumer(
                listener.name(), space -> space.consume(listener.query(), listener.options(), handler));
    }
}
