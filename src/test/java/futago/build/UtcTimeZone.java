package futago.build;

import java.time.ZoneOffset;
import java.util.TimeZone;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Makes UTC the default time zone for a test class whose expected text contains local times.
public final class UtcTimeZone implements BeforeAllCallback, AfterAllCallback {
  private final TimeZone original = TimeZone.getDefault();

  @Override
  public void beforeAll(ExtensionContext context) {
    TimeZone.setDefault(TimeZone.getTimeZone(ZoneOffset.UTC));
  }

  @Override
  public void afterAll(ExtensionContext context) {
    TimeZone.setDefault(original);
  }
}
