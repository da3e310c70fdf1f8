package org.gridspace.spring;

import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gridspace.client.EntryHandler;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Finds the methods with {@link SpaceListener} once all beans exist, and declares a consumer for each. The class of a lazy bean may be
 * unknown until then, so each bean that is created later is inspected too. Thread-safe.
 */
final class Listeners implements SmartInitializingSingleton, BeanPostProcessor {
    private final ConfigurableListableBeanFactory beans;
    private final Set<String> uninspected = ConcurrentHashMap.newKeySet();
    private final List<ListenerMethod> found = new CopyOnWriteArrayList<>();
    private final AtomicBoolean areDatabasesChecked = new AtomicBoolean();

    /** A post-processor is created early, so it looks up the other beans only when it needs them. */
    Listeners(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void afterSingletonsInstantiated() {
        List<String> names = Stream.of(beans.getBeanNamesForType(Object.class))
                .filter(bean -> !ScopedProxyUtils.isScopedTarget(bean))
                .toList();
        names.stream().map(this::target).forEach(uninspected::add);
        for (String bean : names) {
            if (createsListener(target(bean)) && !hasWebScope(target(bean))) {
                beans.getBean(target(bean)); // its class is then inspected like that of any late bean
            }
            Class<?> type = targetClass(target(bean));
            if (type != null && uninspected.contains(target(bean))) {
                inspect(bean, type, () -> beans.getBean(bean));
            }
        }
        tellObservers();
    }

    @Override
    public Object postProcessAfterInitialization(Object instance, String name) {
        if (uninspected.contains(name) && !(instance instanceof FactoryBean)) {
            boolean isScoped = ScopedProxyUtils.isScopedTarget(name);
            String bean = isScoped ? ScopedProxyUtils.getOriginalBeanName(name) : name;
            if (inspect(
                    bean,
                    AopProxyUtils.ultimateTargetClass(instance),
                    () -> isScoped ? beans.getBean(bean) : instance)) {
                tellObservers();
            }
            uninspected.remove(name);
        }
        return instance;
    }

    /** Declares the listeners of a bean unless that has been done, and returns whether there were new ones. */
    private boolean inspect(String bean, Class<?> beanClass, Supplier<Object> instance) {
        Class<?> type = ClassUtils.getUserClass(beanClass);
        Map<Method, SpaceListener> methods = annotatedMethods(type);
        if (methods.isEmpty() || !uninspected.remove(target(bean))) {
            return false;
        }
        GridspaceProperties properties = beans.getBean(GridspaceProperties.class);
        var signature = new ListenerSignature(type, declaredType(target(bean)));
        methods.forEach((method, annotation) -> {
            var listener = ListenerMethod.of(bean, signature, method, annotation, this::resolve, properties.grace());
            found.forEach(other -> requireOwnEntries(other, listener));
            found.add(listener);
            if (properties.listenersEnabled()) {
                if (hasWebScope(target(bean))) {
                    throw ListenerMethod.invalid(
                            listener.name(), "its bean exists only in a web request or session", null);
                }
                boolean canBeInterrupted = !resolve(annotation.timeout()).isEmpty()
                        || !properties.uri().isEmpty();
                if (canBeInterrupted && !areDatabasesChecked.getAndSet(true)) {
                    InterruptibleDatabases.refuse(listener.name(), beans);
                }
                declare(listener, instance.get());
            }
        });
        return true;
    }

    /** Returns whether a bean does not exist yet, and its {@code @Bean} method instantiates a class with a listener. */
    private boolean createsListener(String bean) {
        RootBeanDefinition definition = beans.containsSingleton(bean) ? null : definition(bean);
        Method factory = definition == null ? null : definition.getResolvedFactoryMethod();
        return factory != null
                && CreatedClasses.of(factory).stream()
                        .anyMatch(type -> !annotatedMethods(type).isEmpty());
    }

    private boolean hasWebScope(String bean) {
        RootBeanDefinition definition = definition(bean);
        return definition != null
                && ("request".equals(definition.getScope()) || "session".equals(definition.getScope()));
    }

    private @Nullable RootBeanDefinition definition(String bean) {
        return beans.containsBeanDefinition(bean)
                        && beans.getMergedBeanDefinition(bean) instanceof RootBeanDefinition root
                ? root
                : null;
    }

    private static void requireOwnEntries(ListenerMethod one, ListenerMethod other) {
        if (one.competesWith(other)) {
            throw ListenerMethod.invalid(
                    other.name(),
                    "it competes with " + one.name()
                            + " for the same entries, and each entry would go to only one of them. Give"
                            + " them conditions that exclude each other, or let one listener return an entry for each step",
                    null);
        }
    }

    /** A bean that wants to know which classes of entries the listeners consume. It is told again when listeners are added. */
    interface Observer {
        void found(List<Class<?>> entryClasses);
    }

    private void tellObservers() {
        List<Class<?>> classes = found.stream()
                .<Class<?>>map(listener -> listener.query().type())
                .distinct()
                .toList();
        beans.getBeanProvider(Observer.class).forEach(observer -> observer.found(classes));
    }

    /** Returns the name of the bean behind a scoped proxy, or else the given name. */
    private String target(String bean) {
        String target = ScopedProxyUtils.getTargetBeanName(bean);
        return beans.containsBeanDefinition(target) ? target : bean;
    }

    private Type declaredType(String bean) {
        RootBeanDefinition definition = definition(bean);
        return definition == null
                ? Object.class
                : definition.getResolvableType().getType();
    }

    private @Nullable Class<?> targetClass(String bean) {
        Object instance = beans.containsSingleton(bean) ? beans.getSingleton(bean) : null;
        return AopUtils.isAopProxy(instance)
                ? AopProxyUtils.ultimateTargetClass(Objects.requireNonNull(instance))
                : AutoProxyUtils.determineTargetClass(beans, bean);
    }

    /** A class whose methods name a missing library cannot be inspected, and is none of the application's listeners. */
    private static Map<Method, SpaceListener> annotatedMethods(Class<?> type) {
        if (!AnnotationUtils.isCandidateClass(type, SpaceListener.class)) {
            return Map.of();
        }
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
        beans.getBean(Declarations.class)
                .addConsumer(listener.name(), space -> space.consume(listener.query(), listener.options(), handler));
    }
}
