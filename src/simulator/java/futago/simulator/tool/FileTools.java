package futago.simulator.tool;

import static java.util.Map.entry;

import futago.simulator.machine.Account;
import futago.simulator.machine.Call;
import futago.simulator.machine.FileEntry;
import futago.simulator.machine.NotModelledException;
import futago.simulator.machine.Options;
import futago.simulator.machine.Permissions;
import futago.simulator.machine.Tool;
import futago.simulator.machine.UsageException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/// Tools that create, change, move and delete files.
final class FileTools {
  static final Map<String, Tool> ALL =
      Map.ofEntries(
          entry("mkdir", FileTools::mkdir),
          entry("rmdir", FileTools::rmdir),
          entry("rm", FileTools::rm),
          entry("touch", FileTools::touch),
          entry("mktemp", FileTools::mktemp),
          entry("cp", FileTools::cp),
          entry("mv", FileTools::mv),
          entry("install", FileTools::installDirectories),
          entry("chmod", FileTools::chmod),
          entry("chown", FileTools::chown));

  /// Matches each trailing `X` that `mktemp` replaces with a random character.
  private static final Pattern RANDOM = Pattern.compile("X(?=X*$)");

  private FileTools() {}

  private static int octal(String mode) {
    if (!mode.matches("[0-7]{1,5}")) {
      throw new NotModelledException();
    }
    return Integer.parseInt(mode, 8);
  }

  private static int mkdir(Call call) {
    Options options = Options.of(call, "pm:");
    var disk = new Disk(call);
    int plain = 0777 & ~call.launch().umask();
    int mode = options.value('m').map(FileTools::octal).orElse(plain);
    return disk.each(
        options.words(1),
        "cannot create directory '%s'",
        path -> {
          if (options.has('p')) {
            makeAbove(disk, call.path(path), plain | 0300);
          }
          if (!options.has('p') || !disk.isDirectory(path)) {
            disk.make(path, FileEntry.Kind.DIRECTORY, mode);
          }
        });
  }

  private static void makeAbove(Disk disk, String path, int mode) throws IOException {
    String parent = Permissions.parent(path);
    if (!disk.isDirectory(parent)) {
      makeAbove(disk, parent, mode);
      disk.make(parent, FileEntry.Kind.DIRECTORY, mode);
    }
  }

  private static int rmdir(Call call) {
    Options options = Options.of(call, "I", "ignore-fail-on-non-empty=I");
    var disk = new Disk(call);
    return disk.each(
        options.words(1),
        "failed to remove '%s'",
        path -> {
          if (!disk.get(path).isDirectory()) {
            throw new NotDirectoryException(path);
          }
          try {
            disk.delete(path);
          } catch (DirectoryNotEmptyException e) {
            if (!options.has('I')) {
              throw e;
            }
          }
        });
  }

  private static int rm(Call call) {
    Options options = Options.of(call, "rf");
    var disk = new Disk(call);
    return disk.each(
        options.words(options.has('f') ? 0 : 1),
        "cannot remove '%s'",
        path -> {
          try {
            if (disk.get(path).isDirectory() && !options.has('r')) {
              throw new FileSystemException(path, null, "Is a directory");
            }
            removeAll(disk, path);
          } catch (NoSuchFileException e) {
            if (!options.has('f')) {
              throw e;
            }
          }
        });
  }

  private static void removeAll(Disk disk, String path) throws IOException {
    if (disk.get(path).isDirectory()) {
      for (String name : disk.list(path)) {
        removeAll(disk, path + "/" + name);
      }
    }
    disk.delete(path);
  }

  private static int touch(Call call) {
    var disk = new Disk(call);
    return disk.each(
        Options.of(call, "").words(1),
        "cannot touch '%s'",
        path -> {
          Optional<FileEntry> entry = disk.find(path);
          if (entry.isPresent()) {
            disk.change(path, entry.get().modifiedAt(call.machine().clock().instant()));
          } else {
            disk.make(path, FileEntry.Kind.FILE, 0666 & ~call.launch().umask());
          }
        });
  }

  private static int mktemp(Call call) {
    Options options = Options.of(call, "d");
    boolean directory = options.has('d');
    return new Disk(call)
        .each(
            options.words().isEmpty() ? List.of("/tmp/tmp.XXXXXXXXXX") : options.words(),
            "failed to create file via template '%s'",
            template -> {
              if (!template.endsWith("XXX")) {
                throw new NotModelledException();
              }
              String path = RANDOM.matcher(template).replaceAll(_ -> letter());
              new Disk(call)
                  .make(
                      path,
                      directory ? FileEntry.Kind.DIRECTORY : FileEntry.Kind.FILE,
                      directory ? 0700 : 0600);
              call.out().println(path);
            });
  }

  private static String letter() {
    return Integer.toString(ThreadLocalRandom.current().nextInt(36), 36);
  }

  /// The destination path. If the target is a directory, the source's base name is appended.
  private static String target(Disk disk, List<String> words) {
    if (words.size() != 2) {
      throw new NotModelledException();
    }
    String to = words.getLast();
    return disk.isDirectory(to) ? to + "/" + PathTools.name(words.getFirst()) : to;
  }

  private static int cp(Call call) {
    Options options = Options.of(call, "pR");
    var disk = new Disk(call);
    String to = target(disk, options.words(2));
    return disk.each(
        options.words().subList(0, 1),
        "cannot copy '%s' to '" + to + "'",
        from -> copy(call, options, from, to));
  }

  private static void copy(Call call, Options options, String from, String to) throws IOException {
    var disk = new Disk(call);
    FileEntry entry = disk.find(from).orElseThrow(() -> new NoSuchFileException(from));
    if (entry.isDirectory() && !options.has('R')) {
      throw new FileSystemException(from, null, "Is a directory");
    }
    if (entry.isDirectory()) {
      if (!disk.isDirectory(to)) {
        disk.make(to, FileEntry.Kind.DIRECTORY, entry.mode());
      }
      for (String name : disk.list(from)) {
        copy(call, options, from + "/" + name, to + "/" + name);
      }
      return;
    }
    boolean isNew = disk.find(to).isEmpty();
    disk.write(to, disk.read(from));
    FileEntry made = disk.find(to).orElseThrow();
    if (options.has('p')) {
      FileEntry kept = made.withMode(entry.mode()).modifiedAt(entry.modified());
      boolean root = call.user().equals("root");
      disk.change(to, root ? kept.ownedBy(entry.owner(), entry.group()) : kept);
    } else if (isNew) {
      disk.change(to, made.withMode(entry.mode() & 0777 & ~call.launch().umask()));
    }
  }

  private static int mv(Call call) {
    Options options = Options.of(call, "fT");
    var disk = new Disk(call);
    List<String> words = options.words(2);
    String to = options.has('T') ? words.getLast() : target(disk, words);
    return disk.each(
        words.subList(0, 1),
        "cannot move '%s' to '" + to + "'",
        from -> {
          if (disk.isDirectory(to) && !disk.get(from).isDirectory()) {
            throw new FileSystemException(to, null, "Is a directory");
          }
          disk.move(from, to);
        });
  }

  /// `install -d -m MODE [-o OWNER -g GROUP] DIRECTORY...`
  private static int installDirectories(Call call) throws InterruptedException {
    Options options = Options.of(call, "dm:o:g:");
    String mode =
        options.value('m').filter(_ -> options.has('d')).orElseThrow(NotModelledException::new);
    String script = "mkdir -p \"$@\" && chmod " + mode + " \"$@\"";
    if (options.has('o')) {
      script +=
          " && chown %s:%s \"$@\""
              .formatted(options.value('o').orElseThrow(), options.value('g').orElse(""));
    }
    var argv = new ArrayList<>(List.of("sh", "-c", script, "install"));
    argv.addAll(options.words(1));
    return call.exec(call.user(), argv);
  }

  private static int chmod(Call call) {
    List<String> words = Options.of(call, "").words(2);
    int mode = octal(words.getFirst());
    return change(call, words, entry -> entry.withMode(mode));
  }

  private static int chown(Call call) throws IOException {
    Options options = Options.of(call, "hR");
    var words = new ArrayList<>(options.words(2));
    for (int i = 1; options.has('R') && i < words.size(); i++) {
      String path = words.get(i);
      if (new Disk(call).isDirectory(path)) {
        call.machine().files().list(call.path(path)).forEach(name -> words.add(path + "/" + name));
      }
    }
    String[] said = words.getFirst().split(":", 2);
    if (said.length == 2 && said[1].isEmpty()) {
      said[1] = Account.of(call.machine(), said[0]).group(call.machine());
    }
    if (!said[0].isEmpty() && Account.find(call.machine(), said[0]).isEmpty()) {
      throw new UsageException(1, "invalid user: '" + words.getFirst() + "'");
    }
    if (said.length == 2 && Account.gidOf(call.machine(), said[1]).isEmpty()) {
      throw new UsageException(1, "invalid group: '" + words.getFirst() + "'");
    }
    return change(
        call,
        words,
        entry -> {
          String owner = said[0].isEmpty() ? entry.owner() : said[0];
          if (!call.user().equals("root") && !owner.equals(entry.owner())) {
            throw new FileSystemException("", null, "Operation not permitted");
          }
          return entry.ownedBy(owner, said.length == 2 ? said[1] : entry.group());
        });
  }

  @FunctionalInterface
  private interface Change {
    FileEntry of(FileEntry entry) throws IOException;
  }

  /// Applies a change to every operand except the first, which is the mode or owner.
  private static int change(Call call, List<String> words, Change change) {
    var disk = new Disk(call);
    return disk.each(
        words.subList(1, words.size()),
        "changing '%s'",
        path -> {
          FileEntry entry = disk.find(path).orElseThrow(() -> new NoSuchFileException(path));
          if (!call.user().equals("root") && !call.user().equals(entry.owner())) {
            throw new AccessDeniedException(path);
          }
          disk.change(path, change.of(entry));
        });
  }
}
