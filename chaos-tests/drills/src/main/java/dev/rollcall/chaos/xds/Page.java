package dev.rollcall.chaos.xds;

import dev.rollcall.chaos.clients.ChaosFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The examples of {@code docs/xds.md}, as they are printed. */
record Page(String frontProxy, String sidecar, String bootstrap, String program) {
  /** The service that all examples call. */
  static final String SERVICE = "orders";

  /** Reads the page from a source tree. */
  static Page read(Path home) throws IOException {
    String text = Files.readString(home.resolve("docs/xds.md"));
    return new Page(
        block(text, "A front proxy", "yaml"),
        block(text, "A sidecar", "yaml"),
        block(text, "gRPC programs", "json"),
        block(text, "gRPC programs", "js"));
  }

  /** Returns the first code block of a language after a heading. */
  private static String block(String text, String heading, String language) {
    String form = "# %s\n.*?```%s\n(.*?)```".formatted(heading, language);
    Matcher found = Pattern.compile(form, Pattern.DOTALL).matcher(text);
    if (!found.find()) {
      throw new ChaosFailure("docs/xds.md has no %s below '%s'".formatted(language, heading));
    }
    return found.group(1);
  }

  /** Replaces a part of an example, which must have it. */
  static String replace(String example, String printed, String replacement) {
    if (!example.contains(printed)) {
      throw new ChaosFailure("an example of docs/xds.md no longer has '%s'".formatted(printed));
    }
    return example.replace(printed, replacement);
  }
}
