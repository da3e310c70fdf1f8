package org.gridspace.child;

import java.security.Permission;
import java.security.Permissions;
import org.gridspace.child.protocol.ChildSettings;
import org.gridspace.child.protocol.ChildSettings.Permit;

/** What a job's classes may do, made from what the worker says. No state. */
final class JobRights {
    private JobRights() {}

    static Permissions of(ChildSettings settings) throws ReflectiveOperationException {
        Permissions rights = new Permissions();
        for (Permit permit : settings.permissions()) {
            rights.add(Class.forName(permit.className())
                    .asSubclass(Permission.class)
                    .getConstructor(String.class, String.class)
                    .newInstance(permit.target(), permit.actions().isEmpty() ? null : permit.actions()));
        }
        rights.setReadOnly();
        return rights;
    }
}
