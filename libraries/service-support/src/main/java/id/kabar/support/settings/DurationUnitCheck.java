package id.kabar.support.settings;

import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.convert.ConversionFailedException;

/**
 * Spring reads a duration without a unit as milliseconds, so "10" meant as seconds times out every
 * call. Such a number is rejected where milliseconds are implausible, and logged otherwise.
 */
final class DurationUnitCheck
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  private static final Logger log = LoggerFactory.getLogger(DurationUnitCheck.class);

  /** A value this many times below the default was meant in a larger unit. */
  private static final int IMPLAUSIBLE_FACTOR = 20;

  private static final Duration MINIMUM_WITHOUT_DEFAULT = Duration.ofMinutes(1);
  private static final Pattern LIBRARY_SETTING =
      Pattern.compile("(spring|server|management|resilience4j)\\..*");

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    ConfigurationPropertiesBindHandlerAdvisor advisor =
        parent ->
            new AbstractBindHandler(parent) {
              @Override
              public @Nullable Object onSuccess(
                  ConfigurationPropertyName name,
                  Bindable<?> target,
                  BindContext binding,
                  Object result) {
                if (result instanceof Duration duration && lacksUnit(target, binding)) {
                  check(name.toString(), duration, target.getAnnotation(DefaultValue.class));
                }
                return super.onSuccess(name, target, binding, result);
              }

              @Override
              public @Nullable Object onFailure(
                  ConfigurationPropertyName name,
                  Bindable<?> target,
                  BindContext binding,
                  Exception error)
                  throws Exception {
                if (error instanceof ConversionFailedException
                    && target.getType().toClass() == Duration.class) {
                  throw new IllegalArgumentException(
                      name + " is not a duration. Give a whole number with ms, s, m, h or d.");
                }
                return super.onFailure(name, target, binding, error);
              }
            };
    context.getBeanFactory().registerSingleton("durationUnitCheck", advisor);
  }

  private static boolean lacksUnit(Bindable<?> target, BindContext binding) {
    ConfigurationProperty property = binding.getConfigurationProperty();
    return property != null
        && target.getAnnotation(DurationUnit.class) == null
        && property.getValue().toString().matches("\\+?0*[1-9]\\d*");
  }

  private static void check(String name, Duration value, @Nullable DefaultValue usual) {
    Duration minimum =
        usual == null || usual.value().length == 0
            ? MINIMUM_WITHOUT_DEFAULT
            : DurationStyle.detectAndParse(usual.value()[0]).dividedBy(IMPLAUSIBLE_FACTOR);
    long number = value.toMillis();
    if (value.compareTo(minimum) < 0 && !LIBRARY_SETTING.matcher(name).matches()) {
      String unit = name.endsWith("retention") ? "d" : "s";
      throw new IllegalArgumentException(
          name + " has no unit. Add ms, s, m, h or d, as in " + number + unit + ".");
    }
    log.warn("{} has no unit and is read as {} milliseconds. Add ms, s, m, h or d.", name, number);
  }
}
