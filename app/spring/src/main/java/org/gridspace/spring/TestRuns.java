package org.gridspace.spring;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.concurrent.Semaphore;
import org.gridspace.grid.Grid;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;

/**
 * Moves an application to the grid and the clock of each run of a {@code GridTest}. Only the contexts of such tests have this bean.
 * Thread-safe.
 */
final class TestRuns implements BeanFactoryPostProcessor, BeanPostProcessor {
    /** Tests that share a context take turns, because its beans can use only one grid at a time. */
    private final Semaphore turn = new Semaphore(1, true);

    private volatile Clock current = Clock.systemUTC();

    /** Returns the connection for the time outside runs. A test must not touch the application's real entries. */
    static GridConnection connection() {
        return GridConnection.to("of the test", Grid.inProcess(), true);
    }

    /** Keeps the application from opening a grid that it defines itself. */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        if (beans.getBeanNamesForType(SpaceProxies.class, false, false).length == 0) {
            return; // a slice of the application, without the starter
        }
        for (String name : beans.getBeanNamesForType(Grid.class, false, false)) {
            if (beans.containsBeanDefinition(name)
                    && beans.getBeanDefinition(name) instanceof AbstractBeanDefinition grid) {
                grid.setInstanceSupplier(() -> beans.getBean(SpaceProxies.class).grid());
            }
        }
    }

    /** Starts the declarations on the grid of a run, and returns the action that moves them back after it. */
    Runnable attach(GridConnection connection, Declarations declarations, Grid grid, Clock clock) {
        turn.acquireUninterruptibly();
        Runnable detach = () -> {
            try {
                move(connection, declarations, null, Clock.systemUTC());
            } finally {
                turn.release();
            }
        };
        try {
            declarations.seal();
            move(connection, declarations, grid, clock);
        } catch (RuntimeException e) {
            detach.run();
            throw e;
        }
        return detach;
    }

    private void move(GridConnection connection, Declarations declarations, @Nullable Grid grid, Clock clock) {
        declarations.stop();
        connection.replace(grid);
        current = clock;
        declarations.start();
    }

    /** Replaces a bean that is the system's clock. A fixed clock or a mock is the test's own choice, and stays. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean.getClass() == Clock.systemUTC().getClass() ? new FollowingClock(((Clock) bean).getZone()) : bean;
    }

    private final class FollowingClock extends Clock {
        private final ZoneId zone;

        FollowingClock(ZoneId zone) {
            this.zone = zone;
        }

        @Override
        public Instant instant() {
            return current.instant();
        }

        @Override
        public ZoneId getZone() {
            return zone;
        }

        @Override
        public Clock withZone(ZoneId other) {
            return new FollowingClock(other);
        }
    }
}
