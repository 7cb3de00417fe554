package dev.rollcall.spring.config;

import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.keys.KeyEntry;
import dev.rollcall.client.keys.KeyQuery;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The keys with a prefix. They are read once, when first needed. A failed read is not repeated:
 * otherwise the application's start would wait for the timeout again for each profile. Not
 * thread-safe.
 */
final class Keys {
  private final String prefix;
  private final Supplier<RegistryClient> connect;
  private @Nullable List<KeyEntry> entries;
  private @Nullable RegistryException failure;

  /**
   * Creates the object. Reads nothing yet.
   *
   * @param prefix ends with a slash
   */
  Keys(String prefix, Supplier<RegistryClient> connect) {
    this.prefix = prefix;
    this.connect = connect;
  }

  String prefix() {
    return prefix;
  }

  /**
   * Returns the keys. Blocks for at most the call timeout.
   *
   * @throws RegistryException when the keys cannot be read
   */
  List<KeyEntry> entries() {
    if (failure != null) {
      throw failure;
    }
    List<KeyEntry> result = entries;
    if (result == null) {
      try (RegistryClient client = connect.get()) {
        result = client.keys().rangeAll(KeyQuery.prefix(prefix));
      } catch (RegistryException e) {
        failure = e;
        throw e;
      }
      entries = result;
    }
    return result;
  }
}
