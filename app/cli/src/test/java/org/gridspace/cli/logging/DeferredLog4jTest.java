package org.gridspace.cli.logging;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.ConfigurationSource;
import org.apache.logging.log4j.core.config.LoggerConfig;
import org.apache.logging.log4j.core.config.xml.XmlConfiguration;
import org.junit.jupiter.api.Test;

class DeferredLog4jTest {
    @Test
    void verboseLoggers_ofTheShippedConfiguration_areAllKnown() {
        var configuration = new XmlConfiguration(
                new LoggerContext("shipped"),
                ConfigurationSource.fromResource("log4j2.xml", DeferredLog4j.class.getClassLoader()));
        configuration.initialize();

        assertThat(configuration.getLoggers().values())
                .filteredOn(logger -> !logger.getLevel().isMoreSpecificThan(Level.WARN))
                .extracting(LoggerConfig::getName)
                // Another test may have set this property, with which nothing is deferred.
                .filteredOn(name -> !name.equals("org.gridspace") || System.getProperty("gridspace.log.level") == null)
                .containsExactlyInAnyOrderElementsOf(DeferredLog4j.VERBOSE);
    }
}
