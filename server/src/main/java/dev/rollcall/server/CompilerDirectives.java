package dev.rollcall.server;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;
import org.slf4j.LoggerFactory;

/**
 * Gives the JVM the compiler directives that {@code bin/registryd} names (docs/adr/0014). The JVM's
 * own option for this would print a line at each start, even before the message of a wrong flag.
 */
final class CompilerDirectives {
  private CompilerDirectives() {}

  /** Adds the directives on a new thread, since Java's management classes take a while to load. */
  static void addInBackground(Path file) {
    Thread.ofPlatform().name("directives").daemon().start(() -> add(file));
  }

  /** A failure only makes the node slower at first. */
  static void add(Path file) {
    try {
      ManagementFactory.getPlatformMBeanServer()
          .invoke(
              new ObjectName("com.sun.management:type=DiagnosticCommand"),
              "compilerDirectivesAdd",
              // Without quotes, a space would end the argument.
              new Object[] {new String[] {"\"" + file + "\""}},
              new String[] {String[].class.getName()});
    } catch (JMException | JMRuntimeException e) {
      LoggerFactory.getLogger(CompilerDirectives.class)
          .warn("this JVM does not accept the compiler directives in {}: {}", file, e.toString());
    }
  }
}
