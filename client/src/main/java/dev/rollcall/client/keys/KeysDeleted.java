package dev.rollcall.client.keys;

/**
 * The outcome of deleting keys.
 *
 * @param count number of deleted keys
 * @param revision revision of the deletion; when no key was deleted, the revision of the registry's
 *     last change
 */
public record KeysDeleted(int count, long revision) {}
