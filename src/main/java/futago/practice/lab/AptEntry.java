package futago.practice.lab;

import java.util.List;
import java.util.Optional;

/// An apt source: one repository URL with one suite.
///
/// @param uri the repository URL, without a trailing slash
/// @param suite such as `bookworm-security`
/// @param components such as `main`
/// @param signedBy the keyring that must have signed the repository, if specified
record AptEntry(String uri, String suite, List<String> components, Optional<String> signedBy) {
  AptEntry {
    components = List.copyOf(components);
  }
}
