package org.gridspace.wire;

import static org.gridspace.wire.InspectionCodec.count;
import static org.gridspace.wire.InspectionCodec.list;

import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FlowFigures;
import org.gridspace.insight.FlowFigures.BlockedGroups;
import org.gridspace.insight.FlowFigures.Failures;
import org.gridspace.insight.FlowFigures.Inflow;
import org.gridspace.insight.FlowFigures.Sample;
import org.gridspace.vocabulary.RequestLimits;

/** Encodes and decodes the result of the inspection query about flows. Stateless. */
final class FlowCodec {
    private FlowCodec() {}

    static void write(Answer.Flows flows, WireWriter out) {
        out.number(flows.sinceMillis());
        list(flows.types(), FlowCodec::figures, out);
        list(flows.throttles(), FlowCodec::throttle, out);
    }

    static Answer.Flows read(WireReader in) throws WireFormatException {
        return new Answer.Flows(in.number(), list(in, FlowCodec::figures), list(in, FlowCodec::throttle));
    }

    private static void figures(FlowFigures flow, WireWriter out) {
        out.number(flow.type());
        out.number(flow.finished());
        out.number(flow.failed());
        out.number(flow.died());
        list(flow.inflows(), FlowCodec::inflow, out);
        out.number(flow.slots());
        out.flag(flow.hasIdleConsumer());
        failures(flow.firstAttempts(), out);
        failures(flow.newestDead(), out);
        blocked(flow.blocked(), out);
        list(flow.samples(), FlowCodec::sample, out);
    }

    private static FlowFigures figures(WireReader in) throws WireFormatException {
        return new FlowFigures(
                count(in),
                in.number(),
                in.number(),
                in.number(),
                list(in, FlowCodec::inflow),
                count(in),
                in.flag(),
                failures(in),
                failures(in),
                blocked(in),
                list(in, FlowCodec::sample));
    }

    private static void sample(Sample sample, WireWriter out) {
        out.number(sample.atMillis());
        out.number(sample.ready());
        out.number(sample.held());
        out.number(sample.entries());
        out.number(sample.written());
    }

    private static Sample sample(WireReader in) throws WireFormatException {
        return new Sample(in.number(), in.number(), in.number(), in.number(), in.number());
    }

    private static void inflow(Inflow inflow, WireWriter out) {
        out.number(inflow.type());
        out.number(inflow.client());
        out.string(inflow.name());
        out.number(inflow.count());
    }

    private static Inflow inflow(WireReader in) throws WireFormatException {
        return new Inflow(count(in), in.number(), InspectionCodec.name(in), in.number());
    }

    static void failures(Failures failures, WireWriter out) {
        out.number(failures.size());
        out.number(failures.count());
        out.number(failures.alike());
        out.string(failures.reason());
    }

    static Failures failures(WireReader in) throws WireFormatException {
        return new Failures(count(in), count(in), count(in), reason(in));
    }

    private static void blocked(BlockedGroups blocked, WireWriter out) {
        out.number(blocked.count());
        out.number(blocked.entries());
        out.number(blocked.deadEntry());
        out.number(blocked.behind());
        out.number(blocked.field());
        InspectionCodec.cell(blocked.value(), out);
        out.string(blocked.reason());
    }

    private static BlockedGroups blocked(WireReader in) throws WireFormatException {
        return new BlockedGroups(
                count(in), in.number(), in.number(), count(in), count(in), InspectionCodec.cell(in), reason(in));
    }

    static void throttle(Answer.Throttle throttle, WireWriter out) {
        out.string(throttle.className());
        out.flag(throttle.isPaused());
        out.number(throttle.claims());
        out.number(throttle.periodMillis());
    }

    static Answer.Throttle throttle(WireReader in) throws WireFormatException {
        return new Answer.Throttle(
                in.string(EntryType.MAX_NAME_LENGTH, "class name"), in.flag(), count(in), in.number());
    }

    static String reason(WireReader in) throws WireFormatException {
        return in.string(RequestLimits.REASON_CHARS, "reason");
    }
}
