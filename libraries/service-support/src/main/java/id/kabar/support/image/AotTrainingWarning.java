package id.kabar.support.image;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/** Logs at each start that the image lacks the AOT cache that its build was to create. */
final class AotTrainingWarning
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  private static final Logger log = LoggerFactory.getLogger(AotTrainingWarning.class);

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    if (Boolean.getBoolean("kabar.aot-training-failed")) { // set by docker/train.sh
      log.warn(
          "The AOT training of this image failed or timed out. The service works, but starts more"
              + " slowly. Build with AOT_TRAINING=none, or free 3 GB of memory and repeat the"
              + " training: docs/guides/run-kabar.md#images");
    }
  }
}
