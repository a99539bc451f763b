package futago.engine;

import futago.text.Message;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Suggests a remedy for a failed command, based on its output. The first matching pattern wins, so
/// root causes are listed before their symptoms.
///
/// @param hasText whether a key is in the text bundles
public record Diagnosis(Predicate<String> hasText) {
  private record Symptom(String name, Pattern pattern) {}

  private static final List<Symptom> SYMPTOMS =
      """
      disk-full: No space left on device|You don't have enough free space
      rolled-back: ^PostgreSQL rejected the change, which was rolled back
      peer-name: ^the name of a node is not found:\s
      packets: ^packets of \\d+ bytes do not arrive
      port-blocked: ^the port is blocked on the way:\s
      no-fence-agent: ^the fence agent is not installed:\s
      fence-option: ^fence_\\S+ has no such option:\s
      switch-off: ^\\[switch-off]
      switch-swapped: ^\\[switch-swapped]
      switch-silent: ^\\[switch-silent]
      switch-certificate: ^\\[switch-certificate]
      switch-plug: ^\\[switch-plug]
      switch-login: ^\\[switch-login]
      switch-state: ^\\[switch-state]
      kept-away: "cli-(?:ban|standby)-
      quota: Disk quota exceeded
      read-only: Read-only file system
      memory: Cannot allocate memory|Out of memory|oom-kill
      package-lock: Could not get lock|Unable to acquire the dpkg (?:frontend )?lock\
      |Unable to lock (?:the administration )?directory|is another process using it\
      |is held by process \\d+
      dpkg-interrupted: dpkg was interrupted
      install-media: (?:^|; )E: [^;]*(?:cdrom:|file:/+(?:cdrom|media/|mnt/(?:cdrom|dvd|iso)|run/live/))\
      |^Media change: |file:/+(?:media|run/media|run/install|mnt/(?:cdrom|dvd|iso))\\S*/repomd\\.xml
      name-resolution: Temporary failure (?:in name resolution|resolving)|Could(?: not\
      |n't) resolve|cannot be looked up: |Name or service not known
      proxy-login: \\b407 +Proxy Auth|(?:code|response|Error):? 407\\b
      forbidden: \\b(?:401 +Unauthorized|403 +Forbidden)|(?:code|response|Error):? 40[13]\\b
      intercepted: got 'NOSPLIT'|does the network require authentication
      untrusted-proxy: certificate issuer is unknown|self.signed certificate in certificate chain
      release-file: does not have a Release file|Release file .* is not valid yet
      signature: NO_PUBKEY|signatures? couldn't be verified|is not signed
      fetch: Unable to fetch|Failed to fetch|Could not connect to|Connection timed out
      old-kernel: ^kernel \\S+ < \\S+
      kvm-kernel: Unable to locate package linux-modules-extra-\\S*kvm
      gone-module: Unable to locate package linux-modules-extra-\\d
      no-package: Unable to locate package|has no installation candidate
      yum-repository: Cannot retrieve repository metadata|Cannot find a valid baseurl for repo\
      |No more mirrors to try|Failed to download metadata for repo|All mirrors were tried
      dnf-package: Unable to find a match
      yum-package: No package \\S+ available|Group .* does not exist|Nothing to do
      dependencies: unmet dependencies|held broken packages
      sudo: is not in the sudoers file|sudo: a password is required|may not run sudo
      drbd-metadata: meta ?data block already in place|already (?:has\
      |contains?) (?:valid )?meta-?data|Found (?:some|\\S+ filesystem|\\S+ file system\
      |.* superblock)|might destroy existing data
      device-held: Device is held open|Device or resource busy|target is busy|is mounted;\
      |apparently in use|already claimed
      drbd-module: Module drbd not found|Could not connect to 'drbd' generic
      port-used: Address already in use|could not bind
      refused: Connection refused
      unreachable: No route to host|Network is unreachable|Host is unreachable
      clock: certificate is not yet valid|certificate has expired
      no-service: Unit \\S+ (?:not found|could not be found|is masked)
      user-missing: invalid (?:user|group)|unknown user|su: user \\S+ does not exist
      command-missing: : (?:command )?not found$
      permission: Permission denied|Operation not permitted
      file-missing: No such file or directory|no such file$
      """
          .lines()
          .map(line -> line.split(": ", 2))
          .map(symptom -> new Symptom(symptom[0], Pattern.compile(symptom[1])))
          .toList();

  /// Transient failures, which are worth a retry.
  private static final Set<String> TRANSIENT =
      Set.of("name-resolution", "fetch", "yum-repository", "dnf-package");

  private static final int COMMAND_NOT_FOUND = 127;

  /// Returns the remedy for a command that exited with this status. A known pattern in the output
  /// takes precedence, then the step's own `step.ID.cure` message, then generic advice.
  Message remedy(StepId step, String node, int status, String error, String output) {
    Optional<Message> specific =
        remedyForOutput(node, error)
            .or(() ->
                status == COMMAND_NOT_FOUND
                    ? Optional.of(Message.of("diagnosis.command-missing", node, lastLine(error)))
                    : Optional.empty())
            .or(() -> remedyForOutput(node, output));
    return specific.orElseGet(() -> general(step, node, "diagnosis.other"));
  }

  /// Returns the remedy for a wait that timed out.
  Message remedyForTimeout(StepId step, String node, String lastOutput) {
    return remedyForOutput(node, lastOutput).orElseGet(() -> general(step, node, "diagnosis.wait"));
  }

  /// Returns the output line that indicates a transient failure, such as an unreachable package
  /// repository.
  static Optional<String> transientFailure(String error, String output) {
    return found(error)
        .or(() -> found(output))
        .filter(found -> TRANSIENT.contains(found.symptom().name()))
        .map(Found::line);
  }

  /// Returns the output line that reports a package manager lock held by another process.
  static Optional<String> lockHolder(String lastOutput) {
    return found(lastOutput)
        .filter(found -> found.symptom().name().equals("package-lock"))
        .map(Found::line);
  }

  private Message general(StepId step, String node, String fallback) {
    String own = step.textKey("cure");
    return Message.of(hasText.test(own) ? own : fallback, node);
  }

  /// Returns the remedy for a program's output, if the output matches a known pattern.
  public static Optional<Message> remedyForOutput(String node, String text) {
    return found(text)
        .map(found -> Message.of("diagnosis." + found.symptom().name(), node, found.line()));
  }

  private record Found(Symptom symptom, String line) {}

  private static Optional<Found> found(String text) {
    for (Symptom symptom : SYMPTOMS) {
      Optional<String> line =
          text.lines().filter(each -> symptom.pattern().matcher(each).find()).findFirst();
      if (line.isPresent()) {
        return Optional.of(new Found(symptom, line.get().strip()));
      }
    }
    return Optional.empty();
  }

  private static String lastLine(String text) {
    return text.lines().reduce("", (_, line) -> line).strip();
  }

  /// Returns the names of all patterns, so that a test can check that each has a message.
  static List<String> names() {
    return SYMPTOMS.stream().map(Symptom::name).toList();
  }
}
