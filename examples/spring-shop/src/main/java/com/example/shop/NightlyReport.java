package com.example.shop;

import java.time.Instant;
import java.time.ZoneId;
import org.gridspace.client.Schedule;
import org.gridspace.client.TypedSpace;
import org.gridspace.spring.SpaceListener;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Logs the shop's total once per night, however many instances run. */
@Component
class NightlyReport {
    private final JdbcClient database;

    record Due(Instant time) {}

    NightlyReport(JdbcClient database, TypedSpace space) {
        this.database = database;
        space.schedule("nightly", Schedule.cron("0 2 * * *", ZoneId.of("Europe/Berlin")), Due::new);
    }

    @SpaceListener(retryFor = "6h")
    void report(Due due) {
        long parcels =
                database.sql("SELECT COUNT(*) FROM parcels").query(Long.class).single();
        LoggerFactory.getLogger(NightlyReport.class).info("Report of {}: {} parcels so far", due.time(), parcels);
    }
}
