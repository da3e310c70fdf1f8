package org.gridspace.wire;

import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.insight.QueueFigures;
import org.gridspace.vocabulary.RequestLimits;

/** Encodes the inspection queries about queues, and encodes and decodes their results. Stateless. */
final class QueueCodec {
    private QueueCodec() {}

    static void write(Question question, WireWriter out) {
        if (question instanceof Question.Queues) {
            out.u8(20);
        } else if (question instanceof Question.Consumption consumption) {
            out.u8(22);
            out.number(consumption.type());
            out.number(consumption.slots());
        } else if (question instanceof Question.Flows) {
            out.u8(23);
        } else if (question instanceof Question.Deaths deaths) {
            out.u8(24);
            out.number(deaths.type());
            out.number(deaths.after());
        } else if (question instanceof Question.Accounts) {
            out.u8(25);
        } else if (question instanceof Question.Throttles) {
            out.u8(26);
        }
    }

    static void write(Answer answer, WireWriter out) {
        if (answer instanceof Answer.Queues queues) {
            out.u8(InspectionCodec.RESULT + 20);
            write(queues, out);
        } else if (answer instanceof Answer.Consumption consumption) {
            out.u8(InspectionCodec.RESULT + 22);
            write(consumption, out);
        } else if (answer instanceof Answer.Flows flows) {
            out.u8(InspectionCodec.RESULT + 23);
            FlowCodec.write(flows, out);
        } else if (answer instanceof Answer.Deaths deaths) {
            out.u8(InspectionCodec.RESULT + 24);
            write(deaths, out);
        } else if (answer instanceof Answer.Accounts accounts) {
            out.u8(InspectionCodec.RESULT + 25);
            AccountCodec.write(accounts, out);
        } else if (answer instanceof Answer.Throttles throttles) {
            out.u8(InspectionCodec.RESULT + 26);
            InspectionCodec.list(throttles.all(), FlowCodec::throttle, out);
        }
    }

    private static void write(Answer.Queues queues, WireWriter out) {
        out.number(queues.sinceMillis());
        InspectionCodec.list(queues.types(), QueueCodec::queue, out);
    }

    static Answer.Queues readQueues(WireReader in) throws WireFormatException {
        return new Answer.Queues(in.number(), InspectionCodec.list(in, QueueCodec::queue));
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

    private static void queue(QueueFigures queue, WireWriter out) {
        out.number(queue.type());
        out.number(queue.oldestEntry());
        out.number(queue.readySinceMillis());
        out.number(queue.takenMillis());
        out.number(queue.reads());
        InspectionCodec.list(queue.consumers(), (client, to) -> to.number(client), out);
        failure(queue.returning(), out);
        failure(queue.dead(), out);
    }

    private static QueueFigures queue(WireReader in) throws WireFormatException {
        return new QueueFigures(
                in.number(Integer.MAX_VALUE, "type"),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                InspectionCodec.list(in, WireReader::number),
                failure(in),
                failure(in));
    }

    private static void failure(QueueFigures.Failure failure, WireWriter out) {
        out.number(failure.entry());
        out.number(failure.count());
        out.string(failure.reason());
        out.string(failure.client());
    }

    private static QueueFigures.Failure failure(WireReader in) throws WireFormatException {
        return new QueueFigures.Failure(
                in.number(),
                in.number(Integer.MAX_VALUE, "count"),
                in.string(RequestLimits.REASON_CHARS, "reason"),
                InspectionCodec.name(in));
    }
}
