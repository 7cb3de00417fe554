package dev.rollcall.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import dev.rollcall.storage.v1.AccessRow;
import dev.rollcall.storage.v1.FeatureLevelRow;
import dev.rollcall.storage.v1.GuardRow;
import dev.rollcall.storage.v1.KeyRow;
import dev.rollcall.storage.v1.LeaseRow;
import dev.rollcall.storage.v1.MetaRow;
import dev.rollcall.storage.v1.OverrideRow;
import dev.rollcall.storage.v1.RoleRow;
import dev.rollcall.storage.v1.ServiceRevisionRow;
import dev.rollcall.storage.v1.SessionRow;
import dev.rollcall.storage.v1.TokenRow;
import dev.rollcall.store.access.AccessMode;
import dev.rollcall.store.access.AccessTable;
import dev.rollcall.store.access.AccessToken;
import dev.rollcall.store.access.Role;
import dev.rollcall.store.base.UnknownFormat;
import dev.rollcall.store.codec.AccessCodec;
import dev.rollcall.store.codec.KeyCodec;
import dev.rollcall.store.codec.ProtoBytes;
import dev.rollcall.store.codec.RegistrationReader;
import dev.rollcall.store.codec.SpecCodec;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceCodec;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.InstanceState;
import dev.rollcall.store.instance.InstanceStateCodec;
import dev.rollcall.store.instance.Interner;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.RegisteredSpec;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.StatusOverride;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.lease.Guard;
import dev.rollcall.store.lease.Lease;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes and decodes rows. The decoding methods throw {@link IllegalArgumentException} when the
 * bytes are not a row of the expected kind.
 */
public final class RowCodec {
  /** The format of all rows. It is increased when older versions cannot read the new rows. */
  static final int FORMAT = 3;

  private RowCodec() {}

  static byte[] encode(Counters counters) {
    return ProtoBytes.of(
        MetaRow.newBuilder()
            .setFormat(FORMAT)
            .setLastApplied(counters.lastApplied)
            .setRevision(counters.revision)
            .setLastLeaseId(counters.lastLeaseId)
            .setLastSessionId(counters.lastSessionId)
            .setWallMillis(counters.wallMillis)
            .setCompactRevision(counters.compactRevision)
            .setAnnouncedCompaction(counters.announcedCompaction)
            .setDigest(ByteString.copyFrom(counters.digest.bytes()))
            .build());
  }

  /**
   * Decodes the counters.
   *
   * @throws UnknownFormat when a later version wrote them, or a version before the first release
   */
  static Counters counters(byte[] row) {
    var message = parse(MetaRow.parser(), row);
    if (message.getFormat() != FORMAT) {
      throw new UnknownFormat("the store", message.getFormat(), FORMAT);
    }
    if (message.getDigest().size() != Digest.BYTES) {
      throw new IllegalArgumentException("a digest of " + message.getDigest().size() + " bytes");
    }
    var counters = new Counters();
    counters.lastApplied = message.getLastApplied();
    counters.revision = message.getRevision();
    counters.compactRevision = message.getCompactRevision();
    counters.announcedCompaction = message.getAnnouncedCompaction();
    counters.lastLeaseId = message.getLastLeaseId();
    counters.lastSessionId = message.getLastSessionId();
    counters.wallMillis = message.getWallMillis();
    counters.digest = new Digest(message.getDigest().toByteArray());
    return counters;
  }

  static byte[] encodeFeatureLevel(int level, int foundingLevel) {
    return ProtoBytes.of(
        FeatureLevelRow.newBuilder().setLevel(level).setFoundingLevel(foundingLevel).build());
  }

  static int foundingLevel(byte[] row) {
    return parse(FeatureLevelRow.parser(), row).getFoundingLevel();
  }

  static int featureLevel(byte[] row) {
    int level = parse(FeatureLevelRow.parser(), row).getLevel();
    if (level < Features.FIRST_LEVEL) {
      throw new IllegalArgumentException("feature level " + level);
    }
    return level;
  }

  static byte[] encode(RegisteredInstance instance) {
    return ProtoBytes.of(instance.message());
  }

  /**
   * Encodes an instance like {@link #encode(RegisteredInstance)}. Copies the encoded instance from
   * the log entry if possible: most entries are registrations, and copying is cheaper than
   * encoding.
   */
  static byte[] encode(RegisteredInstance instance, Optional<RegistrationReader.Slice> registered) {
    if (registered.isEmpty() || !instance.state().equals(InstanceState.NORMAL)) {
      return encode(instance);
    }
    var slice = registered.get();
    return ProtoBytes.of(
        slice.length() + InstanceStateCodec.normalBytes(instance),
        out -> {
          out.writeRawBytes(slice.entry(), slice.from(), slice.length());
          InstanceStateCodec.writeNormal(instance, out);
        });
  }

  static RegisteredInstance instance(byte[] row, Interner interner) {
    return InstanceCodec.registeredFromMessage(
        parse(dev.rollcall.v1.Instance.parser(), row), interner);
  }

  /** Encodes an instance as it was registered, without later updates. */
  static byte[] encode(Instance registered) {
    return ProtoBytes.of(InstanceCodec.toMessage(registered));
  }

  static Instance registered(byte[] row, Interner interner) {
    return InstanceCodec.fromMessage(parse(dev.rollcall.v1.Instance.parser(), row), interner);
  }

  /** Encodes the revision of a service's last change. */
  static byte[] encodeRevision(ServiceKey service, long revision) {
    return ProtoBytes.of(
        ServiceRevisionRow.newBuilder()
            .setNamespace(service.namespace())
            .setService(service.name())
            .setRevision(revision)
            .build());
  }

  /** Decodes a service and the revision of its last change. */
  static Map.Entry<ServiceKey, Long> revision(byte[] row) {
    var message = parse(ServiceRevisionRow.parser(), row);
    return Map.entry(
        new ServiceKey(message.getNamespace(), message.getService()), message.getRevision());
  }

  static byte[] encode(RegisteredSpec spec) {
    return ProtoBytes.of(SpecCodec.toMessage(spec));
  }

  static RegisteredSpec spec(byte[] row) {
    return SpecCodec.registeredFromMessage(parse(dev.rollcall.v1.ServiceSpec.parser(), row));
  }

  static byte[] encode(KeyEntry entry) {
    return ProtoBytes.of(message(entry));
  }

  /** The row of a key as a message that shares the value. */
  static KeyRow message(KeyEntry entry) {
    return KeyRow.newBuilder()
        .setNamespace(entry.foldedNamespace())
        .setKey(KeyCodec.toMessage(entry))
        .build();
  }

  static KeyEntry key(byte[] row) {
    var message = parse(KeyRow.parser(), row);
    return KeyCodec.fromMessage(message.getNamespace(), message.getKey());
  }

  static byte[] encode(InstanceKey key, StatusOverride override) {
    return ProtoBytes.of(
        OverrideRow.newBuilder()
            .setKey(InstanceCodec.toMessage(key))
            .setOverride(InstanceStateCodec.toMessage(override))
            .build());
  }

  /** Decodes an override and the key of its instance. */
  static Map.Entry<InstanceKey, StatusOverride> override(byte[] row) {
    var message = parse(OverrideRow.parser(), row);
    return Map.entry(
        InstanceCodec.fromMessage(message.getKey()),
        InstanceStateCodec.fromMessage(message.getOverride()));
  }

  static byte[] encode(Lease lease) {
    return ProtoBytes.of(
        LeaseRow.newBuilder()
            .setTtlMillis(lease.ttlMillis())
            .setNamespace(lease.foldedNamespace())
            .setEndsWithLastInstance(lease.endsWithLastInstance())
            .setSuspect(lease.isSuspect())
            .setOwner(lease.owner())
            .build());
  }

  /** Decodes a lease. Its row does not contain its instances; their own rows have the lease id. */
  static Lease lease(long id, byte[] row, List<InstanceKey> instances, Interner interner) {
    var message = parse(LeaseRow.parser(), row);
    return new Lease(
        id,
        message.getTtlMillis(),
        message.getNamespace(),
        message.getEndsWithLastInstance(),
        message.getSuspect(),
        instances,
        interner.text(message.getOwner()));
  }

  static byte[] encode(Guard guard) {
    return ProtoBytes.of(
        GuardRow.newBuilder()
            .setEngaged(guard.isEngaged())
            .setSinceWallMillis(guard.sinceWallMillis())
            .setLeases(guard.leases())
            .setReleasedBy(guard.releasedBy())
            .build());
  }

  static Guard guard(String foldedNamespace, byte[] row) {
    var message = parse(GuardRow.parser(), row);
    return new Guard(
        foldedNamespace,
        message.getEngaged(),
        message.getSinceWallMillis(),
        message.getLeases(),
        message.getReleasedBy());
  }

  static byte[] encode(Session session) {
    return ProtoBytes.of(
        SessionRow.newBuilder()
            .setLastWriteWallMillis(session.lastWriteWallMillis())
            .setLowestUnacknowledged(session.lowestUnacknowledged())
            .setOwner(session.owner())
            .build());
  }

  /** Decodes a session without its outcomes, which are in other rows. */
  static Session session(long id, byte[] row) {
    var message = parse(SessionRow.parser(), row);
    return new Session(
        id,
        message.getLastWriteWallMillis(),
        message.getLowestUnacknowledged(),
        message.getOwner());
  }

  static byte[] encode(AccessMode mode, long epoch) {
    return ProtoBytes.of(
        AccessRow.newBuilder().setMode(AccessCodec.toMessage(mode)).setEpoch(epoch).build());
  }

  /** Copies the access mode and the epoch of a row to the table. */
  static void restoreAccess(byte[] row, AccessTable table) {
    var message = parse(AccessRow.parser(), row);
    table.restore(AccessCodec.fromMessage(message.getMode()), message.getEpoch());
  }

  static byte[] encode(Role role) {
    return ProtoBytes.of(AccessCodec.toMessage(role));
  }

  static Role role(byte[] row) {
    return AccessCodec.fromMessage(parse(RoleRow.parser(), row));
  }

  static byte[] encode(AccessToken token) {
    return ProtoBytes.of(AccessCodec.toMessage(token));
  }

  static AccessToken token(byte[] row) {
    return AccessCodec.fromMessage(parse(TokenRow.parser(), row));
  }

  private static <T> T parse(Parser<T> parser, byte[] row) {
    try {
      return parser.parseFrom(row);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }
}
