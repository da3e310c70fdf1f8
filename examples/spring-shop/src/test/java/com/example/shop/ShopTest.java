package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.jdbc.Sql;
import org.springframework.test.jdbc.JdbcTestUtils;
import org.springframework.web.server.ResponseStatusException;

@SpringBootTest(properties = "spring.datasource.url=jdbc:h2:mem:shop")
@Sql(statements = {"DELETE FROM orders", "DELETE FROM parcels"})
class ShopTest {
    @Autowired
    OrderController orders;

    @Autowired
    JdbcClient database;

    private int parcels() {
        return JdbcTestUtils.countRowsInTable(database, "parcels");
    }

    @GridTest(faultRuns = 30)
    void order_despiteFaults_isShippedOnce(GridClock clock) throws Exception {
        orders.place(new Order("A-1", "Ada", 990));
        clock.awaitIdle();
        assertThat(parcels()).isEqualTo(1);
    }

    @GridTest
    void order_rolledBack_isNotShipped(GridClock clock) throws Exception {
        assertThatThrownBy(() -> orders.place(new Order("A-2", "Ada", 9_000_000)))
                .isInstanceOf(ResponseStatusException.class);
        clock.awaitIdle();
        assertThat(parcels()).isZero();
    }

    @GridTest
    @ExtendWith(OutputCaptureExtension.class)
    void report_afterTwoDaysWithoutAnInstance_isWrittenOnce(GridClock clock, CapturedOutput log) throws Exception {
        clock.advance(Duration.ofDays(2));
        clock.awaitIdle();
        assertThat(log.getOut()).containsOnlyOnce("0 parcels so far");
    }
}
