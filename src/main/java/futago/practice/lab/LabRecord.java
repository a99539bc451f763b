package futago.practice.lab;

import futago.text.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// The persistent state of a lab, which is kept as long as the lab has disks.
///
/// @param settings the requested settings
/// @param imageId the image that backs the lab's disks
/// @param machine the machine type that the disks were created for
record LabRecord(LabSettings settings, String imageId, MachineType machine) {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  LabRecord {
    // Older releases did not record the machine type and used KVM whenever it worked.
    machine = machine == null ? MachineType.KVM : machine;
  }

  /// Reads the record of a lab, if it has one.
  ///
  /// @throws LabException if the record cannot be read
  static Optional<LabRecord> read(LabFiles files) throws LabException {
    if (!Files.exists(files.record())) {
      return Optional.empty();
    }
    try {
      return Optional.of(JSON.readValue(Files.readString(files.record()), LabRecord.class));
    } catch (IOException | JacksonException e) {
      throw new LabException(
          Message.of("lab.recordBroken", files.record().toString()),
          Message.of("lab.recordBroken.cure", files.directory().getFileName().toString()),
          e);
    }
  }

  void write(LabFiles files) throws IOException {
    Resources.write(
        files.record(),
        JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n",
        "rw-r--r--");
  }
}
