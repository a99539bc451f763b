package futago.simulator.machine;

import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// The in-memory file system of a simulated host. Paths are absolute; `.`, `..`, repeated slashes
/// and symbolic links are resolved as in the kernel. Thread-safe.
///
/// A mounted file system is a separate tree. Between {@link #mount} and {@link #unmount}, its
/// entries hide those below the mount point.
public final class FileTree {
  private static final Pattern PROCESSES = Pattern.compile("/proc(/[0-9.]|/*$)");

  private final Clock clock;
  private final NavigableMap<String, FileEntry> entries = new TreeMap<>();
  private final Map<String, FileTree> mounts = new TreeMap<>();
  private final Map<String, Supplier<String>> generated = new HashMap<>();
  private final Map<String, Consumer<String>> reactions = new HashMap<>();
  private final DiskTrouble trouble = new DiskTrouble();
  private Runnable processes = () -> {};

  public FileTree(Clock clock) {
    this.clock = clock;
    entries.put("/", directory("root"));
  }

  private FileEntry directory(String owner) {
    return new FileEntry(FileEntry.Kind.DIRECTORY, owner, owner, 0755, clock.instant());
  }

  /// Finds the entry at a path, following symbolic links, like `stat`.
  public Optional<FileEntry> find(String path) {
    return find(path, true);
  }

  /// Finds the entry at a path without following a final symbolic link, like `lstat`.
  public Optional<FileEntry> findLink(String path) {
    return find(path, false);
  }

  private Optional<FileEntry> find(String path, boolean followLast) {
    FileEntry entry;
    Supplier<String> text;
    synchronized (this) {
      String real = resolve(path, followLast);
      entry = lookUp(real);
      text = generated.get(real);
    }
    // Call the supplier outside the lock to avoid a deadlock: it might wait for a thread that needs
    // this tree.
    return Optional.ofNullable(entry)
        .map(there ->
            text == null
                ? there
                : there.with(text.get().getBytes(StandardCharsets.UTF_8), clock.instant()));
  }

  /// Creates a file whose content is generated on each read, like those in `/proc`.
  public synchronized void generate(String path, Supplier<String> text) {
    install(path, "");
    generated.put(resolve(path, true), text);
  }

  /// Registers the callback that refreshes the process directories when they are looked up in
  /// `/proc`.
  ///
  /// @param show creates and deletes the files of the processes; must not block
  synchronized void showProcesses(Runnable show) {
    processes = show;
  }

  /// A fake inode number, derived from the resolved path.
  public int inode(String path) {
    return real(path).hashCode() & Integer.MAX_VALUE;
  }

  /// Registers a callback for writes to an existing file, such as a control file in `/proc`.
  ///
  /// @param heard receives the file's new text; must not block
  public synchronized void react(String path, Consumer<String> heard) {
    reactions.put(resolve(path, true), heard);
  }

  public boolean exists(String path) {
    return find(path).isPresent();
  }

  /// The text of a file, or nothing if there is no file.
  public Optional<String> text(String path) {
    return find(path)
        .filter(FileEntry::isFile)
        .map(entry -> new String(entry.content(), StandardCharsets.UTF_8));
  }

  /// The path with all symbolic links, `.` and `..` resolved, whether or not it exists.
  public synchronized String real(String path) {
    return resolve(path, true);
  }

  /// The names in a directory, sorted.
  public synchronized List<String> list(String path) throws FileSystemException {
    String real = resolve(path, true);
    FileEntry entry = lookUp(real);
    if (entry == null) {
      throw new NoSuchFileException(path);
    }
    if (!entry.isDirectory()) {
      throw new NotDirectoryException(path);
    }
    if (mounts.containsKey(real)) {
      return mounts.get(real).list("/");
    }
    Optional<String> mount = mountOf(real);
    if (mount.isPresent()) {
      return mounts.get(mount.get()).list(real.substring(mount.get().length()));
    }
    String prefix = real.equals("/") ? "/" : real + "/";
    return entries.tailMap(prefix, false).keySet().stream()
        .takeWhile(key -> key.startsWith(prefix))
        .map(key -> key.substring(prefix.length()))
        .filter(key -> !key.contains("/"))
        .toList();
  }

  /// Replaces a file's content. A new file gets mode 0644 and the given owner.
  public synchronized void write(String path, byte[] content, String owner)
      throws FileSystemException {
    String real = resolve(path, true);
    FileEntry there = lookUp(real);
    if (there != null && there.isDirectory()) {
      throw new FileSystemException(path, null, "Is a directory");
    }
    put(
        real,
        there != null
            ? there.with(content, clock.instant())
            : new FileEntry(FileEntry.Kind.FILE, owner, owner, 0644, clock.instant(), content, ""));
    reactions.getOrDefault(real, _ -> {}).accept(new String(content, StandardCharsets.UTF_8));
  }

  /// Writes a file as root and creates its parent directories.
  public synchronized void install(String path, String text) {
    try {
      int slash = path.lastIndexOf('/');
      makeDirectories(slash == 0 ? "/" : path.substring(0, slash));
      write(path, text.getBytes(StandardCharsets.UTF_8), "root");
    } catch (FileSystemException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Creates a directory with mode 0755.
  public synchronized void makeDirectory(String path, String owner) throws FileSystemException {
    String real = resolve(path, true);
    if (lookUp(real) != null) {
      throw new FileAlreadyExistsException(path);
    }
    put(real, directory(owner));
  }

  /// Creates a directory and any missing parents as root, like `mkdir -p`.
  public synchronized void makeDirectories(String path) throws FileSystemException {
    String real = resolve(path, true);
    FileEntry there = lookUp(real);
    if (there != null) {
      if (!there.isDirectory()) {
        throw new NotDirectoryException(path);
      }
      return;
    }
    makeDirectories(real.substring(0, Math.max(1, real.lastIndexOf('/'))));
    put(real, directory("root"));
  }

  /// Stores an entry, replacing any existing one; the parent directory must exist. Used for links,
  /// devices, and changes of owner and mode.
  public synchronized void set(String path, FileEntry entry) throws FileSystemException {
    put(resolve(path, false), entry);
  }

  /// Deletes a file, a link or an empty directory.
  public synchronized void delete(String path) throws FileSystemException {
    String real = resolve(path, false);
    FileEntry there = lookUp(real);
    if (there == null) {
      throw new NoSuchFileException(path);
    }
    if (mounts.containsKey(real)) {
      throw new FileSystemException(path, null, "Device or resource busy");
    }
    trouble.refuse(real, false);
    if (there.isDirectory() && !list(real).isEmpty()) {
      throw new DirectoryNotEmptyException(path);
    }
    Optional<String> mount = mountOf(real);
    if (mount.isPresent()) {
      mounts.get(mount.get()).delete(real.substring(mount.get().length()));
    } else {
      entries.remove(real);
      generated.remove(real);
    }
  }

  /// Deletes the entry at a path if it exists.
  public synchronized void uninstall(String path) {
    try {
      if (lookUp(resolve(path, false)) != null) {
        delete(path);
      }
    } catch (FileSystemException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Renames a file or a directory tree, replacing any file at the target.
  public synchronized void move(String from, String to) throws FileSystemException {
    String source = resolve(from, false);
    String target = resolve(to, false);
    FileEntry entry = lookUp(source);
    if (entry == null) {
      throw new NoSuchFileException(from);
    }
    if (source.equals(target)) {
      return;
    }
    if (target.startsWith(source + "/")) {
      throw new FileSystemException(to, null, "Invalid argument");
    }
    if (entry.isDirectory()) {
      if (lookUp(target) != null) {
        delete(target);
      }
      put(target, entry);
      for (String name : list(source)) {
        move(source + "/" + name, target + "/" + name);
      }
      delete(source);
    } else {
      put(target, entry);
      delete(source);
    }
  }

  /// Mounts another tree on a directory.
  public synchronized void mount(String directory, FileTree tree) throws FileSystemException {
    String real = resolve(directory, true);
    FileEntry there = lookUp(real);
    if (there == null) {
      throw new NoSuchFileException(directory);
    }
    if (!there.isDirectory()) {
      throw new NotDirectoryException(directory);
    }
    if (mounts.putIfAbsent(real, tree) != null) {
      throw new FileSystemException(directory, null, "already mounted");
    }
  }

  public synchronized void unmount(String directory) throws FileSystemException {
    if (mounts.remove(resolve(directory, true)) == null) {
      throw new FileSystemException(directory, null, "not mounted");
    }
  }

  /// Copies this tree without its mounts.
  public synchronized FileTree copy() {
    var copy = new FileTree(clock);
    copy.entries.putAll(entries);
    return copy;
  }

  /// The latest modification time of any entry.
  public synchronized Instant lastChange() {
    return entries.values().stream()
        .map(FileEntry::modified)
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  /// The disk faults injected into this tree.
  public DiskTrouble trouble() {
    return trouble;
  }

  private void put(String real, FileEntry entry) throws FileSystemException {
    FileEntry before = lookUp(real);
    trouble.refuse(real, before == null || entry.size() > before.size());
    Optional<String> mount = mountOf(real);
    if (mount.isPresent()) {
      mounts.get(mount.get()).set(real.substring(mount.get().length()), entry);
      return;
    }
    if (!real.equals("/")) {
      String parent = real.substring(0, Math.max(1, real.lastIndexOf('/')));
      FileEntry above = lookUp(parent);
      if (above == null) {
        throw new NoSuchFileException(real);
      }
      if (!above.isDirectory()) {
        throw new NotDirectoryException(real);
      }
    }
    entries.put(real, entry);
  }

  private FileEntry lookUp(String real) {
    if (mounts.isEmpty()) {
      return entries.get(real);
    }
    if (mounts.containsKey(real)) {
      return mounts.get(real).lookUp("/");
    }
    Optional<String> mount = mountOf(real);
    return mount.isPresent()
        ? mounts.get(mount.get()).lookUp(real.substring(mount.get().length()))
        : entries.get(real);
  }

  /// The mount point that contains a path.
  private Optional<String> mountOf(String real) {
    for (String mount : mounts.keySet()) {
      if (real.startsWith(mount) && real.startsWith("/", mount.length())) {
        return Optional.of(mount);
      }
    }
    return Optional.empty();
  }

  private String resolve(String path, boolean followLast) {
    if (PROCESSES.matcher(path).lookingAt()) {
      Runnable show = processes;
      processes = () -> {};
      show.run();
      processes = show;
    }
    return SymbolicLinks.resolve(path, followLast, this::lookUp);
  }
}
