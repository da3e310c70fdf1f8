package stranger;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import net.jini.core.discovery.LookupLocator;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import net.jini.core.lease.Lease;
import net.jini.core.lookup.ServiceTemplate;
import net.jini.lookup.entry.Name;
import net.jini.space.JavaSpace05;
import org.gridspace.client.UnreadEntry;

/** Clears a space and fills it again, whatever is in it, without the classes of that. Arguments: tracker URL, space name. */
public final class Mover {
    private Mover() {}

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // tells the test what it has seen
    public static void main(String[] args) throws Exception {
        JavaSpace05 space = (JavaSpace05) new LookupLocator(args[0])
                .getRegistrar()
                .lookup(new ServiceTemplate(null, new Class<?>[] {JavaSpace05.class}, new Entry[] {new Name(args[1])}));
        List<Entry> taken = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            taken.add(space.take(null, null, JavaSpace05.NO_WAIT));
        }
        Collection<?> rest = space.take(Collections.singleton(null), null, JavaSpace05.NO_WAIT, 10);
        rest.forEach(entry -> taken.add((Entry) entry));
        System.out.println(taken + " left " + space.readIfExists(null, null, 0));
        for (Entry entry : taken) {
            space.write(entry, null, Lease.FOREVER);
        }
        try {
            space.take(new Parcel(), null, JavaSpace05.NO_WAIT);
        } catch (UnusableEntryException e) {
            space.write(((UnreadEntry) e).entry(), null, Lease.FOREVER);
        }
        System.exit(0);
    }
}
