package org.gridspace.spring;

import org.gridspace.grid.Grid;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** Starts applications that consist of the starter and a few beans. */
final class Applications {
    private Applications() {}

    static SpringApplicationBuilder of(Class<?>... beans) {
        return new SpringApplicationBuilder(beans)
                .sources(Starter.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false);
    }

    /** Starts an application on a grid in memory. */
    static ConfigurableApplicationContext inMemory(Class<?> bean, String... properties) {
        return of(InMemory.class, bean).properties(properties).run();
    }

    @ImportAutoConfiguration(GridspaceAutoConfiguration.class)
    static class Starter {}

    static class InMemory {
        @Bean
        Grid grid() {
            return Grid.inProcess();
        }
    }
}
