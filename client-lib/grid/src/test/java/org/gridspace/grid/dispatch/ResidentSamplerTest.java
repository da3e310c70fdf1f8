package org.gridspace.grid.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.gridspace.grid.dispatch.ResidentProcess.Tenant;
import org.gridspace.grid.resident.ResidentState;
import org.gridspace.job.ResidentReport;
import org.gridspace.job.ResidentReport.Row;
import org.gridspace.travel.ResidentStep.Kind;
import org.junit.jupiter.api.Test;

class ResidentSamplerTest {
    private final ResidentSampler sampler = new ResidentSampler(1_000);

    private static List<Tenant> idle(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Tenant(new ResidentState<>("resident " + i, request(), () -> 1, () -> 1)))
                .toList();
    }

    private static ResidentCall request() {
        return new ResidentCall(Kind.SAVE, 0);
    }

    private ResidentReport after(int seconds, List<Tenant> tenants) {
        IntStream.range(1, seconds).forEach(_ -> sampler.sample(tenants));
        return sampler.sample(tenants);
    }

    @Test
    void sample_thousandResidents_listsTheBusyOnesInOrderAndCountsAll() {
        List<Tenant> tenants = idle(1_000);
        List.of(999, 999, 700).forEach(i -> tenants.get(i).state.add(request()));
        tenants.get(0).state.lose("it has been closed");

        ResidentReport report = sampler.sample(tenants);

        assertThat(report.total()).isEqualTo(999);
        assertThat(report.waitingCalls()).isEqualTo(3);
        assertThat(report.listed())
                .hasSize(ResidentReport.MAX_LISTED)
                .extracting(Row::name)
                .startsWith("resident 1")
                .endsWith("resident 700", "resident 999");
    }

    @Test
    void sample_oneResidentWithCalls_isAloneUntilTheWindowHasPassed() {
        List<Tenant> tenants = idle(2);
        tenants.get(1).state.add(request());
        assertThat(after(40, tenants).listed()).extracting(Row::aloneMillis).containsExactly(0L, 30_000L);

        tenants.get(0).state.add(request());
        assertThat(after(20, tenants).listed()).extracting(Row::aloneMillis).containsExactly(0L, 10_000L);
        assertThat(after(10, tenants).listed()).extracting(Row::aloneMillis).containsExactly(0L, 0L);
    }

    @Test
    void sample_singleResident_keepsNobodyWaiting() {
        List<Tenant> tenants = idle(1);
        tenants.get(0).state.add(request());

        assertThat(after(10, tenants).listed()).extracting(Row::aloneMillis).containsExactly(0L);
    }
}
