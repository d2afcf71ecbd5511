/** Creates the services' AOT caches during the image build. Nothing here is shipped. */
@NullMarked
package id.kabar.aottraining;

import org.jspecify.annotations.NullMarked;
