package stranger;

/** A class that not everybody has who knows parcels. */
public class UrgentParcel extends Parcel {
    private static final long serialVersionUID = 1L;

    public String until;

    public UrgentParcel() {}
}
