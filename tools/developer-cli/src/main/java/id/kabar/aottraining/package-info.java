/** Creates the services' AOT caches during the image build. It is not part of an image. */
@NullMarked
package id.kabar.aottraining;

import org.jspecify.annotations.NullMarked;
