package org.gridspace.server.engine;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.ValueLoad;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.session.SessionScope;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/** Finds the entries on disk that a request would bring back into the heap, before the request has been validated. */
record LoadEstimator(SpaceState state) {
    ValueLoad of(Command.OfSession command) {
        for (EncodedTemplate asked : templatesOf(command.request().asked())) {
            if (typeOf(asked, command) == null) { // a command in flight may define it
                return new ValueLoad("an unknown class", state.store().table().bytesOnDisk());
            }
        }
        ValueLoad sum = ValueLoad.NONE;
        for (Map.Entry<TypeNode, BitSet> each : comparedBy(command).entrySet()) {
            ValueLoad load = state.store().largeValues().loadFor(each.getKey(), each.getValue());
            sum = load.bytes() == 0 ? sum : new ValueLoad(load.field(), sum.bytes() + load.bytes());
        }
        return sum;
    }

    void load(Command.OfSession command) {
        comparedBy(command).forEach(state.store().largeValues()::use);
    }

    private @Nullable TypeNode typeOf(EncodedTemplate asked, Command.OfSession command) {
        SessionState session = state.sessions().get(command.session());
        SessionScope scope = session == null ? null : session.scope();
        return scope == null
                ? state.types().node(asked.typeIdWithoutFlags())
                : scope.types().node(asked.typeId());
    }

    private Map<TypeNode, BitSet> comparedBy(Command.OfSession command) {
        Request request = command.request().asked();
        var compared = new LinkedHashMap<TypeNode, BitSet>();
        for (EncodedTemplate asked : templatesOf(request)) {
            TypeNode type = typeOf(asked, command);
            if (type != null
                    && state.validator().refusalOf(new EncodedTemplate(type.id(), asked.fields(), asked.conditions()))
                            == null) {
                BitSet fields = compared.computeIfAbsent(type, ignored -> new BitSet());
                fields.or(state.store().largeValues().comparedBy(asked));
                if (request instanceof ClaimRequest.Claim claim
                        && claim.groupField() >= 0
                        && claim.groupField() < type.fieldCount()) {
                    fields.set(claim.groupField());
                }
            }
        }
        return compared;
    }

    private static List<EncodedTemplate> templatesOf(Request request) {
        if (request instanceof Operation.Selecting selecting) {
            return selecting.templates();
        } else if (request instanceof ClaimRequest.WriteIf write) {
            return write.entries().stream()
                    .flatMap(entry -> entry.unless().stream())
                    .map(ConditionalEntry.Unless::template)
                    .toList();
        } else if (request instanceof ClaimRequest.Claim claim) {
            return List.of(claim.template());
        } else if (request instanceof ClaimRequest.Remove remove) {
            return List.of(remove.template());
        } else if (request instanceof ClaimRequest.Count count) {
            return List.of(count.template());
        } else if (request instanceof ClaimRequest.ListDead list) {
            return List.of(list.template());
        } else if (request instanceof ClaimRequest.EndDelay end) {
            return List.of(end.template());
        }
        return request instanceof ClaimRequest.Revive revive ? List.of(revive.template()) : List.of();
    }
}
