package id.kabar.notification.provider.plugin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.io.Resource;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.stereotype.Component;

/**
 * Registers every {@code @Component} in the jars of the plugin folder, whatever its package. The
 * jars get a class loader of their own instead of a place on the class path, so that the launch
 * command and the AOT cache stay the same.
 */
class PluginRegistrar implements ImportBeanDefinitionRegistrar {

  private static final Logger log = LoggerFactory.getLogger(PluginRegistrar.class);

  /** As a class file writes it in the signature of a method or field. */
  private static final Pattern KABARS_TYPE = Pattern.compile("L(id/kabar/[\\w/$]+);");

  private final Environment environment;
  private final ConfigurableBeanFactory beans;
  private final Path directory;

  PluginRegistrar(Environment environment, BeanFactory beans) {
    this.environment = environment;
    this.beans = (ConfigurableBeanFactory) beans;
    String configured =
        Binder.get(environment).bindOrCreate("email.plugins", PluginSettings.class).directory();
    this.directory = Path.of(configured.isBlank() ? "plugins" : configured.strip());
  }

  @Override
  public void registerBeanDefinitions(
      AnnotationMetadata importer, BeanDefinitionRegistry registry) {
    List<Path> jars = jars();
    if (jars.isEmpty()) {
      return;
    }
    ClassLoader loader =
        new URLClassLoader(
            "plugins",
            jars.stream().map(this::url).toArray(URL[]::new),
            beans.getBeanClassLoader());
    beans.setBeanClassLoader(loader);
    var definitions = new AnnotatedBeanDefinitionReader(registry, environment);
    definitions.setBeanNameGenerator(new PluginBeanNames());
    for (Path jar : jars) {
      try {
        List<String> components = components(jar, loader);
        for (String component : components) {
          definitions.register(loader.loadClass(component));
        }
        log.info("Loaded plugin {} with the components {}", jar.getFileName(), components);
      } catch (IOException | ClassNotFoundException | LinkageError e) {
        throw invalid("Cannot load " + jar.getFileName() + ": " + e + ". Rebuild or remove it.");
      }
    }
  }

  private List<Path> jars() {
    if (!Files.exists(directory) && directory.equals(Path.of("plugins"))) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      // Hidden files, such as macOS's ._name.jar, are not jars.
      return files
          .filter(file -> file.getFileName().toString().matches("(?i)[^.].*\\.jar"))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw invalid("It must be a readable folder: " + e);
    }
  }

  private static List<String> components(Path jar, ClassLoader loader)
      throws IOException, ClassNotFoundException {
    MetadataReaderFactory metadata = MetadataReaderFactory.create(loader);
    List<String> components = new ArrayList<>();
    try (JarFile file = new JarFile(jar.toFile())) {
      for (JarEntry entry : Collections.list(file.entries())) {
        String path = entry.getName();
        // A hyphen marks module-info, package-info and the versioned copies under META-INF.
        if (path.endsWith(".class") && !path.contains("-")) {
          String name = path.replaceFirst("\\.class$", "").replace('/', '.');
          MetadataReader reader = metadata.getMetadataReader(name);
          requireKabarsTypes(reader.getResource(), loader);
          AnnotationMetadata type = reader.getAnnotationMetadata();
          if (type.isConcrete()
              && type.isIndependent()
              && type.isAnnotated(Component.class.getName())) {
            components.add(name);
          }
        }
      }
    }
    return components;
  }

  /** Java would notice a missing type only in {@code send}, after the mark "may be sent". */
  private static void requireKabarsTypes(Resource classFile, ClassLoader loader)
      throws IOException, ClassNotFoundException {
    Matcher type = KABARS_TYPE.matcher(classFile.getContentAsString(ISO_8859_1));
    while (type.find()) {
      loader.loadClass(type.group(1).replace('/', '.'));
    }
  }

  private URL url(Path jar) {
    try {
      return jar.toUri().toURL();
    } catch (MalformedURLException e) {
      throw invalid("Cannot load " + jar + ": " + e);
    }
  }

  private RuntimeException invalid(String reason) {
    return new InvalidConfigurationPropertyValueException(
        "email.plugins.directory", directory, reason);
  }
}
