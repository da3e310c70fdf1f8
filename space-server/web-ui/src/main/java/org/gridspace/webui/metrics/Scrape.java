package org.gridspace.webui.metrics;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects the values of one scrape, and writes them in the text format of Prometheus. Confined to one thread. */
public final class Scrape {
    /** The media type of {@link #text}. */
    public static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

    private static final String COUNTER_SUFFIX = "_total";

    /** Not the library's default registry, which belongs to the program if the console runs inside one. */
    private static final PrometheusRegistry PROCESS = processMetrics();

    private final Map<Metric, Map<Labels, Double>> values = new EnumMap<>(Metric.class);

    private static PrometheusRegistry processMetrics() {
        var registry = new PrometheusRegistry();
        ProcessMetrics.builder().register(registry);
        JvmMemoryMetrics.builder().register(registry);
        JvmGarbageCollectorMetrics.builder().register(registry);
        return registry;
    }

    /** Sets the value of one series. The label values are in the order in which the metric names its labels. */
    public void set(Metric metric, double value, String... labelValues) {
        values.computeIfAbsent(metric, absent -> new HashMap<>())
                .put(Labels.of(metric.labels(), List.of(labelValues)), value);
    }

    /** Returns the values that were set, and the standard metrics of this process and its JVM, in UTF-8. */
    public byte[] text() throws IOException {
        MetricSnapshots.Builder all = MetricSnapshots.builder();
        values.forEach((metric, series) -> all.metricSnapshot(
                metric.seriesName().endsWith(COUNTER_SUFFIX) ? counter(metric, series) : gauge(metric, series)));
        PROCESS.scrape().forEach(all::metricSnapshot);
        var out = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(out, all.build());
        return out.toByteArray();
    }

    private static MetricSnapshot counter(Metric metric, Map<Labels, Double> series) {
        String name = metric.seriesName();
        CounterSnapshot.Builder counter = CounterSnapshot.builder()
                .name(name.substring(0, name.length() - COUNTER_SUFFIX.length()))
                .help(metric.help());
        series.forEach((labels, value) -> counter.dataPoint(
                CounterDataPointSnapshot.builder().labels(labels).value(value).build()));
        return counter.build();
    }

    private static MetricSnapshot gauge(Metric metric, Map<Labels, Double> series) {
        GaugeSnapshot.Builder gauge =
                GaugeSnapshot.builder().name(metric.seriesName()).help(metric.help());
        series.forEach((labels, value) -> gauge.dataPoint(
                GaugeDataPointSnapshot.builder().labels(labels).value(value).build()));
        return gauge.build();
    }
}
