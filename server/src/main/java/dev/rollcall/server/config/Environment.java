package dev.rollcall.server.config;

import dev.rollcall.server.config.ServerConfig.Output;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The environment of the process; the only class that reads or changes it. */
public final class Environment {
  private Environment() {}

  /** The variables of the process. */
  public static Map<String, String> variables() {
    return System.getenv();
  }

  /** The file with directives for the JVM's compilers, if the start script names one. */
  public static Optional<Path> compilerDirectives() {
    return Optional.ofNullable(System.getProperty("rollcall.compiler.directives")).map(Path::of);
  }

  /** The home directory of the Java runtime. */
  public static Path javaHome() {
    return Path.of(System.getProperty("java.home"));
  }

  /**
   * Configures logging for the whole process. Must run before the first logger is created. Also
   * redirects the JDK's logging.
   */
  public static void applyOutput(Output output) {
    System.setProperty(LogOutput.LEVEL, output.level().name());
    System.setProperty(LogOutput.FORMAT, output.format().name().toLowerCase(Locale.ROOT));
    JdkLogging.redirect();
  }
}
