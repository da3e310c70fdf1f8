package org.gridspace.wire;

import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.vocabulary.RequestLimits;

/** Encodes the inspection queries about queues, and encodes and decodes their results. Stateless. */
final class QueueCodec {
    private QueueCodec() {}

    static void write(Question question, WireWriter out) {
        if (question instanceof Question.Retired retired) {
            out.u8(retired.kind());
            retired.arguments().forEach(out::number);
        } else if (question instanceof Question.Consumption consumption) {
            out.u8(22);
            out.number(consumption.type());
            out.number(consumption.slots());
        } else if (question instanceof Question.Deaths deaths) {
            out.u8(24);
            out.number(deaths.type());
            out.number(deaths.after());
        } else if (question instanceof Question.Accounts accounts) {
            out.u8(27);
            out.number(accounts.after());
        } else if (question instanceof Question.Term) {
            out.u8(28);
        } else if (question instanceof Question.Throttles) {
            out.u8(26);
        }
    }

    static void write(Answer answer, WireWriter out) {
        if (answer instanceof Answer.Consumption consumption) {
            out.u8(InspectionCodec.RESULT + 22);
            write(consumption, out);
        } else if (answer instanceof Answer.Deaths deaths) {
            out.u8(InspectionCodec.RESULT + 24);
            write(deaths, out);
        } else if (answer instanceof Answer.Accounts accounts) {
            out.u8(InspectionCodec.RESULT + 27);
            AccountCodec.write(accounts, out);
        } else if (answer instanceof Answer.Throttles throttles) {
            out.u8(InspectionCodec.RESULT + 26);
            InspectionCodec.list(throttles.all(), AccountCodec::throttle, out);
        }
    }

    private static void write(Answer.Deaths deaths, WireWriter out) {
        InspectionCodec.list(deaths.groups(), QueueCodec::group, out);
        out.number(deaths.reached());
        out.flag(deaths.end());
        InspectionCodec.list(deaths.diedMillis(), (millis, to) -> to.number(millis), out);
    }

    static Answer.Deaths readDeaths(WireReader in) throws WireFormatException {
        return new Answer.Deaths(
                InspectionCodec.list(in, QueueCodec::group),
                in.number(),
                in.flag(),
                InspectionCodec.list(in, WireReader::number));
    }

    private static void write(Answer.Consumption consumption, WireWriter out) {
        out.number(consumption.commitAgeMillis());
        out.number(consumption.retryCommitAgeMillis());
        out.number(consumption.secondFailerAgeMillis());
        out.number(consumption.consumers());
        out.number(consumption.ready());
        out.number(consumption.held());
    }

    static Answer.Consumption readConsumption(WireReader in) throws WireFormatException {
        return new Answer.Consumption(
                in.number(),
                in.number(),
                in.number(),
                in.number(Integer.MAX_VALUE, "consumers"),
                in.number(),
                in.number());
    }

    private static void group(Answer.DeadGroup group, WireWriter out) {
        out.string(group.reason());
        InspectionCodec.list(group.entries(), (entry, to) -> to.number(entry), out);
    }

    private static Answer.DeadGroup group(WireReader in) throws WireFormatException {
        return new Answer.DeadGroup(
                in.string(RequestLimits.REASON_CHARS, "reason"), InspectionCodec.list(in, WireReader::number));
    }
}
