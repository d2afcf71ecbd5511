package id.kabar.support.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.Resource;

/** Reads properties files as UTF-8. Spring's default, ISO 8859-1, garbles text and never fails. */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class Utf8PropertiesLoader extends PropertiesPropertySourceLoader {

  @Override
  public String[] getFileExtensions() {
    return new String[] {"properties"};
  }

  @Override
  public List<PropertySource<?>> load(String name, Resource resource, @Nullable Charset encoding)
      throws IOException {
    Charset charset = Objects.requireNonNullElse(encoding, UTF_8);
    try {
      // Spring's reader would replace malformed bytes.
      charset.newDecoder().decode(ByteBuffer.wrap(resource.getContentAsByteArray()));
    } catch (CharacterCodingException e) {
      throw new IllegalStateException(
          "%s is not valid %s. Save it as %2$s.".formatted(resource, charset), e);
    }
    return super.load(name, resource, charset);
  }
}
