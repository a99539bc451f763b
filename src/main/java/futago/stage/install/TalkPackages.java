package futago.stage.install;

import futago.command.Action;
import futago.command.EditFile;
import futago.command.FileScripts;
import futago.command.OnlyIf;
import futago.command.Probe;
import futago.command.Run;
import futago.engine.Step;
import futago.platform.Yum;
import futago.spec.Source;
import futago.spec.SourcesSpec;
import futago.stage.CommonProbes;
import futago.stage.Inspections;
import futago.stage.PlanInput;
import futago.stage.StepBuilder;
import futago.text.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Installs packages on RHEL and CentOS as in the 2014 talk, slide by slide from the first `yum`.
public final class TalkPackages {
  static final String CENTOS = "/etc/yum.repos.d/CentOS-Base.repo";
  static final String ALL = "/etc/yum.conf";

  private final PlanInput input;
  private final RequiredPackages packages;
  private final SourcesSpec sources;

  public TalkPackages(PlanInput input) {
    this.input = input;
    this.packages = new RequiredPackages(input);
    this.sources = input.spec().el6().sources();
  }

  public List<Step> inOrder() {
    return StepBuilder.inOrder(
        new SourceCheck(input).step(),
        repository("pgdg", sources.pgdg(), List.of("yum", "-y", "install"), packages.postgresql()),
        postgresqlGroup(),
        InstallSteps.samePostgresUser(input),
        unpackLinuxHa(),
        keepBasePackagesOut(),
        heartbeat(),
        elrepoKey(),
        repository("elrepo", sources.elrepo(), List.of("rpm", "-ivh"), packages.drbd()),
        // This includes the DRBD module, which the RHEL and CentOS kernels lack.
        packages.install("install.drbd-packages", packages.drbd()),
        keepDrbdFromBoot(),
        // The slides assume these: logging, log rotation, and the programs that the resource agents
        // call.
        packages.install("install.helpers", input.platform().systemPackages()));
  }

  /// Installs a package that adds a yum repository (slides "リポジトリのパッケージをインストール"): PGDG's with yum
  /// and ELRepo's with rpm, as on the slides. The source can also be a `.repo` file, for example
  /// for a mirror.
  ///
  /// @param name the prefix of the repository's files in `/etc/yum.repos.d`
  /// @param command the install command, without the package
  /// @param needed the packages that come from the repository
  private StepBuilder repository(
      String name, Source source, List<String> command, List<String> needed) {
    Probe isKnown = Probe.yesOrNo("yum-repository-" + name, ElSources.hasRepoFile(name));
    return StepBuilder.of("install." + name)
        .probing(isKnown, packages.installed())
        .doneWhen(context -> context.yes(isKnown))
        .rule(context -> packages.state(needed, context))
        .runs(_ -> install(name, source, command));
  }

  private static List<Action> install(String name, Source source, List<String> command) {
    boolean isDescription = source.fileName().endsWith(".repo");
    FetchedSource fetched = isDescription ? FetchedSource.asFile(source) : FetchedSource.of(source);
    List<String> argv = new ArrayList<>(isDescription ? List.of("cp") : command);
    argv.add(fetched.argument());
    if (isDescription) {
      argv.add("/etc/yum.repos.d/" + name + ".repo");
    }
    List<Action> actions = new ArrayList<>(fetched.actions());
    Run run = Run.asRoot(argv.toArray(String[]::new)).within(Duration.ofMinutes(15));
    actions.addAll(
        argv.getFirst().equals("yum") ? Yum.runWhenUnlocked(run) : List.of(run.withRetries()));
    return actions;
  }

  /// Installs PostgreSQL as a package group (slide "PostgreSQLのパッケージをインストール"). yum imports the key
  /// from PGDG's repository package, so its fingerprint is verified first. The check is skipped if
  /// the user supplied a `.repo` file or a checksum.
  private StepBuilder postgresqlGroup() {
    var other = new OtherDatabases(input);
    List<Action> actions = new ArrayList<>();
    if (sources.pgdg().sha256().isEmpty() && !sources.pgdg().fileName().endsWith(".repo")) {
      actions.add(KeyFingerprint.PGDG.verifyKeysIn("/etc/yum.repos.d/pgdg*.repo"));
    }
    actions.addAll(Yum.installGroup(sources.postgresqlGroup()));
    return StepBuilder.of("install.postgresql-group")
        .probing(packages.installed(), other.probe())
        .rule(other::conflict)
        .rule(context -> packages.state(packages.postgresql(), context))
        .runs(actions);
  }

  /// Prints the checksum of Linux-HA Japan's local repository, unpacks it, and points its `.repo`
  /// file to the new location (slides "ローカルリポジトリをダウンロード" and "ローカルリポジトリを/tmpディレクトリに展開").
  private StepBuilder unpackLinuxHa() {
    String directory = sources.linuxHaDirectory();
    var repository =
        new EditFile(
            directory + "/pacemaker.repo",
            List.of(new EditFile.Setting("baseurl", "=", "file://" + directory + "/")),
            false);
    FetchedSource archive = FetchedSource.asFile(sources.linuxHa());
    List<Action> actions = new ArrayList<>(archive.actions());
    actions.add(Run.asRoot("sha256sum", archive.argument()));
    if (!sources.unpackTo().equals("/tmp")) {
      actions.add(Run.asRoot("mkdir", "-p", sources.unpackTo()));
    }
    actions.add(
        Run.script("cd %s && tar -xzf %s".formatted(sources.unpackTo(), archive.argument())));
    actions.add(repository);
    return StepBuilder.of("install.linux-ha")
        .probing(packages.installed())
        // /tmp is cleaned periodically, and the unpacked files are not needed once the packages are
        // installed.
        .doneWhen(
            context -> packages.missing(input.platform().clusterPackages(), context).isEmpty())
        .rule(context -> Optional.of(context.files(List.of(repository))))
        .runs(actions);
  }

  /// Excludes the distribution's Pacemaker, which is a different version without Heartbeat support
  /// (slide "OS標準のリポジトリからPacemaker関連のパッケージがインストールされないように"). RHEL has no CentOS-Base.repo and ships
  /// Pacemaker in an add-on, so there the exclusion goes into yum.conf.
  private StepBuilder keepBasePackagesOut() {
    EditFile onCentos = excluding(CENTOS, "base", "updates");
    EditFile elsewhere = excluding(ALL, "main");
    return StepBuilder.of("install.exclude")
        .rule(context -> {
          boolean isCentos = !context.text(FileScripts.stateOf(onCentos)).equals("absent");
          return Optional.of(context.files(List.of(isCentos ? onCentos : elsewhere)));
        })
        .runs(
            new OnlyIf(
                Message.of("stage.condition.centos", CENTOS),
                Run.script("[ -e %s ]".formatted(CENTOS)),
                List.of(onCentos)),
            new OnlyIf(
                Message.of("stage.condition.no-centos", CENTOS),
                Run.script("[ ! -e %s ]".formatted(CENTOS)),
                List.of(elsewhere)));
  }

  private static EditFile excluding(String file, String... sections) {
    var packages = List.of("cluster-glue*", "corosync*", "pacemaker*", "resource-agents*");
    return new EditFile(
        file,
        Stream.of(sections)
            .<EditFile.Edit>map(section -> new EditFile.Words(section, "exclude", packages))
            .toList(),
        false);
  }

  /// Installs Pacemaker and Heartbeat from the local repository (slide
  /// "PacemakerとHeartbeatのパッケージをインストール").
  private StepBuilder heartbeat() {
    List<String> wanted = input.platform().clusterPackages();
    return packages
        .step("install.heartbeat", wanted)
        .runs(Yum.installFrom(sources.linuxHaDirectory(), "pacemaker.repo", wanted));
  }

  /// Imports ELRepo's signing key after verifying its fingerprint (slide "公開キーをインポート"). The check
  /// is skipped if the user supplied a checksum for the key.
  private StepBuilder elrepoKey() {
    Probe isKnown =
        Probe.yesOrNo(
            "elrepo-key",
            """
            seen=$(rpm -q gpg-pubkey --qf '%{SUMMARY}\\n')
            case $?:$seen in [01]:*[Ee][Ll][Rr][Ee][Pp][Oo]*) ;; [01]:gpg* | 1:package*) exit 1 ;; *) exit 2 ;; esac
            """);
    FetchedSource key = FetchedSource.asFile(sources.elrepoKey());
    List<Action> actions = new ArrayList<>(key.actions());
    if (sources.elrepoKey().sha256().isEmpty()) {
      actions.add(KeyFingerprint.ELREPO.verify(key.argument()));
    }
    actions.add(Run.asRoot("rpm", "--import", key.argument()));
    return StepBuilder.of("install.elrepo-key")
        .probing(isKnown, packages.installed())
        .doneWhen(context -> context.yes(isKnown))
        .rule(context -> packages.state(packages.drbd(), context))
        .runs(actions);
  }

  /// Disables DRBD at boot, because Pacemaker starts it (slide
  /// "DRBDはPacemakerによって起動されるので、OSの起動時に自動的に起動されないように設定を変更").
  private StepBuilder keepDrbdFromBoot() {
    return StepBuilder.of("install.drbd-off")
        .shows(Inspections.drbdAtBoot(input))
        .probing(CommonProbes.services(input))
        .doneWhen(
            context -> CommonProbes.stateOf(input, context.facts(), "drbd").endsWith(" disabled"))
        .orMissing("stage.missing.services-on", "drbd")
        .runs(Run.asRoot("chkconfig", "drbd", "off"));
  }
}
