package futago.simulator.host.software;

import futago.simulator.host.Request;
import futago.simulator.machine.Machine;
import java.util.List;

/// Simulates Debian's package tools: `apt-get`, `apt-cache` and `dpkg`.
///
/// @param software the available and installed packages
/// @param mirrors the reachability of package repositories
record Debian(Software software, Mirrors mirrors) {
  private static final int ERROR = 100;

  void install(Machine machine) {
    Request.install(
        machine, "apt-get", "qo:yc:ns no-install-recommends=n simulate=s", this::aptGet);
    Request.install(machine, "apt-cache", "qc:o:n no-all-versions=n", this::show);
    Request.install(
        machine, "dpkg", "acf audit=c configure=f force-confdef=f force-confold=f", this::dpkg);
  }

  private int aptGet(Request request) throws InterruptedException {
    List<String> names = request.words().subList(1, request.words().size());
    return switch (request.word(0)) {
      case "update" -> update(request);
      case "install" -> install(request, names);
      default -> request.refuse();
    };
  }

  private int update(Request request) throws InterruptedException {
    int status = 0;
    int number = 0;
    for (Repository each : repositories(request)) {
      number++;
      request.pause(700);
      if (!mirrors.reaches(each.address())) {
        request.say("Err:%d %s InRelease", number, each.id());
        String host = Mirrors.hostOf(each.address());
        status =
            request.complain(
                ERROR, "E: Failed to fetch %s InRelease  Could not resolve '%s'", each.id(), host);
      } else if (request.files().exists(list(request, each))) {
        request.say("Hit:%d %s InRelease", number, each.id());
      } else {
        request.files().install(list(request, each), "");
        request.say("Get:%d %s InRelease [151 kB]", number, each.id());
      }
    }
    request.say("Reading package lists...");
    return status;
  }

  /// An apt setting, which `-o` can override.
  private static String setting(Request request, String name, String otherwise) {
    return request.options().values('o').stream()
        .filter(each -> each.startsWith(name + "="))
        .map(each -> each.substring(name.length() + 1))
        .findFirst()
        .orElse(otherwise);
  }

  private static List<Repository> repositories(Request request) {
    return Repository.ofApt(
        request.files(), setting(request, "Dir::Etc::sourceparts", "/etc/apt/sources.list.d/"));
  }

  private static String list(Request request, Repository repository) {
    return setting(request, "Dir::State::lists", "/var/lib/apt/lists/") + repository.list();
  }

  /// Whether a package is in the downloaded package lists.
  private static boolean isListed(Request request, SoftwarePackage unit) {
    return repositories(request).stream()
        .anyMatch(each -> each.has(unit) && request.files().exists(list(request, each)));
  }

  private int install(Request request, List<String> names) throws InterruptedException {
    // apt detects an interrupted dpkg while taking the lock, which --simulate does not do.
    if (!request.has('s') && !software.unconfigured().isEmpty()) {
      return request.complain(
          ERROR,
          "E: dpkg was interrupted, you must manually run 'dpkg --configure -a' to correct the"
              + " problem. ");
    }
    int status =
        Installation.install(software, request, "apt-get", names, unit -> isListed(request, unit));
    return status == 0 ? 0 : ERROR;
  }

  private int show(Request request) {
    int status = 0;
    for (String name : request.words().subList(1, request.words().size())) {
      status =
          software
              .available(name, unit -> isListed(request, unit))
              .map(unit ->
                  request.say(
                      "Package: %s\nVersion: %s\nInstalled-Size: %d\n",
                      unit.name(), unit.version(), unit.installedKilobytes()))
              .orElseGet(() -> request.complain(ERROR, "E: No packages found"));
    }
    return status;
  }

  /// `dpkg --audit` and `dpkg --configure -a`.
  private int dpkg(Request request) throws InterruptedException {
    List<SoftwarePackage> all = software.unconfigured();
    if (all.isEmpty()) {
      return 0;
    }
    if (request.has('f') && request.has('a')) {
      return Installation.finish(software, request);
    }
    request.say("The following packages have been unpacked but not yet configured.");
    all.forEach(unit -> request.say(" %-20s %s", unit.shown(), unit.summary()));
    return 0;
  }
}
