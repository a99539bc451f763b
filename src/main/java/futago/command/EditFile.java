package futago.command;

import java.util.List;

/// Edits a file that belongs to the system or to another package. The edit is idempotent and leaves
/// all other lines untouched.
///
/// @param path the absolute path on the node
/// @param edits the changes, in order
/// @param create whether to create a missing file (empty, mode 0644); otherwise a missing file is
///   an error
/// @param user the account that can write to the file's directory. The file is read and written as
///   this account, so that its symbolic links cannot redirect root
public record EditFile(String path, List<Edit> edits, boolean create, String user)
    implements Action {
  public EditFile {
    if (!path.startsWith("/")) {
      throw new IllegalArgumentException("not an absolute path: " + path);
    }
    edits = List.copyOf(edits);
  }

  /// Creates an edit that runs as root.
  public EditFile(String path, List<Edit> edits, boolean create) {
    this(path, edits, create, "root");
  }

  /// One change to the file.
  public sealed interface Edit {}

  /// A block of lines between the markers `# futago NAME begin` and `# futago NAME end`. It
  /// replaces an existing block of the same name.
  ///
  /// @param name distinguishes the blocks of one file
  /// @param text the lines, without the markers
  /// @param beforeLine an extended regular expression; the block is inserted before the first
  ///   matching line. Empty for the end of the file
  public record Block(String name, String text, String beforeLine) implements Edit {
    public Block {
      if (!name.matches("[a-z0-9-]+")) {
        throw new IllegalArgumentException("not a block name: " + name);
      }
    }
  }

  /// A marked block that is moved to the end of the file, where its settings override all others.
  /// Empty text removes the block.
  public record LastBlock(String name, String text) implements Edit {}

  /// Comments out every line that sets a key, ignoring case.
  public record Unset(String key) implements Edit {
    public Unset {
      if (!key.matches("[A-Za-z0-9_.]+")) {
        throw new IllegalArgumentException("not a setting: " + key);
      }
    }
  }

  /// A setting of the form `KEY SEPARATOR VALUE`. It replaces the first line that sets the key, or
  /// else the first commented-out one, or else is appended. Further lines that set the key are
  /// commented out.
  public record Setting(String key, String separator, String value) implements Edit {
    public Setting {
      if (!key.matches("[A-Za-z0-9_.-]+") || value.contains("\n")) {
        throw new IllegalArgumentException("not a setting: " + key);
      }
    }
  }

  /// Values that a list setting `KEY=WORD WORD …` in an INI section must contain, such as yum's
  /// `exclude`. Existing values are kept, and a missing setting is appended to the section. A file
  /// without the section is left unchanged.
  public record Words(String section, String key, List<String> words) implements Edit {
    public Words {
      words = List.copyOf(words);
      if (!(section + key).matches("[A-Za-z0-9_-]+")
          || !String.join("", words).matches("[A-Za-z0-9_.*?+-]+")) {
        throw new IllegalArgumentException("not a setting of a section: " + section + " " + key);
      }
    }
  }

  /// Creates an edit that puts a marked block at the end of an existing file.
  public static EditFile block(String path, String name, String text) {
    return new EditFile(path, List.of(new Block(name, text, "")), false);
  }

  /// Returns a copy that creates the file if it is missing.
  public EditFile creating() {
    return new EditFile(path, edits, true, user);
  }
}
