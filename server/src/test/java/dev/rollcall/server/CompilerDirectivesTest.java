package dev.rollcall.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompilerDirectivesTest {
  @Test
  void jvmAcceptsTheShippedDirectivesFromAPathWithASpace(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("two words.json");
    Files.copy(Path.of("../bin/lib/compiler-directives.json"), file);
    assertThat(command("compilerDirectivesPrint")).doesNotContain("BackgroundCompilation:false");

    CompilerDirectives.add(file);
    try {
      assertThat(command("compilerDirectivesPrint")).contains("BackgroundCompilation:false");
    } finally {
      command("compilerDirectivesClear");
    }
  }

  private static String command(String name) throws JMException {
    return (String)
        ManagementFactory.getPlatformMBeanServer()
            .invoke(new ObjectName("com.sun.management:type=DiagnosticCommand"), name, null, null);
  }
}
