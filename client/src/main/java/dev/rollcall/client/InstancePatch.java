package dev.rollcall.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The fields of an instance to change. An empty optional leaves its field unchanged.
 *
 * @param metadata replaces all metadata
 * @param tags replace all tags
 * @param expectedRevision mod revision that the instance must have; 0 means any. With another
 *     revision the update fails with {@link Reason#REVISION_MISMATCH}
 */
public record InstancePatch(
    Optional<InstanceStatus> status,
    OptionalInt weight,
    Optional<Map<String, String>> metadata,
    Optional<List<String>> tags,
    long expectedRevision) {}
